import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { linkedCode } from '../app/features/share/linked-code';
import { exercises } from '../exercises/shared/list';
import { codeResultPath } from '../exercises/shared/result';
import { scenarioOf } from '../exercises/shared/scenario';
import { js, rightSolution, solutionPath, temptingSolution } from '../exercises/testing/solutions';
import { STUCK, SULKS, TANGLED } from '../exercises/testing/troubles';
import type { SimulateResult } from '../library/types';
import { KEPT_BUSY, PROCESSOR_MS } from '../nodes/own-code/shared/watchdog';
import type { ClassTable } from '../scenario/formats/results/class-table';
import { fileOf, folder, sim, simApart } from './testing/sim';

vi.setConfig({ testTimeout: 120_000 });

const resultIn = ({ out }: { out: string }) => JSON.parse(out) as SimulateResult;
const tested = async (...words: string[]) => resultIn(await sim('test', ...words, '--json'));
const TYPO = "node.on('echo', () => {\n  return ehco;\n});\n";

/** It has no disk, and gossips at 6 s, 12 s, … */
const SLOW_COUNTER = `const counts = {};
let me, all;
const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  if (body.type === 'init') [me, all] = [body.node_id, body.node_ids];
  if (body.type === 'add') counts[me] = (counts[me] ?? 0) + body.delta;
  for (const id in body.counts) counts[id] = Math.max(counts[id] ?? 0, body.counts[id]);
  const value = Object.values(counts).reduce((a, b) => a + b, 0);
  if (body.msg_id) send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, value });
});
setInterval(() => all.forEach((id) => send(id, { type: 'gossip', counts })), 6000);`;

/** It gossips its whole set. In a burst it also searches a long list, so that no processor is fast enough. */
const WHOLE_SET = `const seen = new Set();
const list = Array(100_000).fill(1);
node.on('topology', () => ({}));
node.on('broadcast', ({ message }) => {
  if (seen.add(message).size > 500) for (let i = 0; i < 100; i++) list.indexOf(2);
  return {};
});
node.on('read', () => ({ messages: [...seen] }));
node.on('all', ({ values }) => values.forEach((value) => seen.add(value)));
setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'all', values: [...seen] })), 400);`;

const STRINGS_ONLY = `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body: { echo, msg_id } } = JSON.parse(line);
  const body = { type: 'echo_ok', echo, in_reply_to: msg_id };
  if (typeof echo === 'string') console.log(JSON.stringify({ src: dest, dest: src, body }));
});`;

async function expectReplay({ link, recording, traceHash, atUs }: SimulateResult): Promise<void> {
  const { out, err } = await sim('run', link ?? `${folder}/${recording ?? ''}`, '--json');
  expect(err).toBe('');
  expect(JSON.parse(out)).toMatchObject({ traceHash, untilUs: atUs });
}

const PASS_OF_THREE = /No failure in 3 runs\.\nTried \d+ requests; .* took 10 s of simulated time, .*\n/;

describe('test', () => {
  it('passes a right solution', async () => {
    expect(await sim('test', '1', solutionPath('echo'), '--seeds', '3')).toEqual({
      code: 0,
      out: expect.stringMatching(new RegExp(`^${PASS_OF_THREE.source}$`)) as string,
      err: '',
    });
  });

  it('warns once of a value that JSON changes, with a pass and with a failure', async () => {
    const reply = (echo: string) =>
      `node.on('echo', ({ echo }) => ({ echo: ${echo}, why: new Error('no') }));`;
    const warning =
      'The message "echo_ok" from the handler in line 1 has an Error in the field "why". JSON drops its message: use error.message and error.code.';
    expect(await sim('test', 'echo', fileOf('error.js', reply('echo')), '--seeds', '3')).toEqual({
      code: 0,
      out: expect.stringMatching(new RegExp(`^${PASS_OF_THREE.source}\nWarning: ${warning}\n$`)) as string,
      err: '',
    });
    expect(await tested('echo', fileOf('wrong-error.js', reply('1')))).toMatchObject({
      verdict: 'failed',
      warnings: [warning],
    });
  });

  it('tells a failure, the same for any number of threads, with a link that repeats it', async () => {
    const file = solutionPath('ids.tempting');
    const result = await tested('ids', file, '--workers=1');
    const { code, out } = await sim('test', 'ids', file, '--workers=2');
    expect(code).toBe(1);
    expect(result.faults).toEqual([expect.stringContaining('crash')]);
    for (const part of [result.says, `Seed ${String(result.seed)}`, ...result.faults, result.link])
      expect(out).toContain(part);
    await expectReplay(result);
    expect(await linkedCode(new URL(result.link ?? '').hash, 'ids')).toMatchObject({
      value: { program: temptingSolution('ids') },
    });
  });

  it('passes a right broadcast whose burst uses up the processor time', async () => {
    const usual = { ...PROCESSOR_MS };
    onTestFinished(() => void Object.assign(PROCESSOR_MS, usual));
    Object.assign(PROCESSOR_MS, { ofRun: 2_000, ofEachEvent: 0 });
    const result = await tested(
      'broadcast',
      fileOf('whole-set.js', WHOLE_SET),
      '--seeds=10..11',
      '--workers=1',
    );
    expect(result).toMatchObject({
      verdict: 'passed',
      says: 'No failure in 2 runs.',
      extent: { cutShort: 1 },
    });
  });

  it('repeats a failure at the very start', async () => {
    await expectReplay(await tested('echo', fileOf('broken.js', 'const = 1;')));
  });

  it('writes a recording for long code, and overwrites none', async () => {
    const noise = createHash('shake256', { outputLength: 7_000 }).digest('hex');
    const words = ['test', 'echo', fileOf('long.js', `${TYPO}// ${noise}`), '--json'];
    const [one, two] = (await Promise.all([simApart(...words), simApart(...words)])).map(resultIn);
    expect(one.link).toBeNull();
    expect(one.recording).not.toBe(two.recording);
    expect(readFileSync(`${folder}/${two.recording ?? ''}`, 'utf8')).toContain(noise);
    await expectReplay(one);
  });

  it('shows what the code prints, and lets it steer no terminal', async () => {
    const { out } = await sim(
      'test',
      'echo',
      fileOf('loud.js', String.raw`console.log('\x1b[2Jhello'); throw '\x9b31m\rred';`),
    );
    expect(out).toMatch(/red[^]*n1: .*hello/);
    expect(out).not.toMatch(/(?!\n)\p{Cc}/u);
  });

  it('needs no bundler for types and exports, however the file was saved', async () => {
    const text = `\uFEFF#!/usr/bin/env node\nimport { A } from './a';\nexport const a: A = "import 'b'"; // from 'c'\n${TYPO}`;
    const file = fileOf('saved.ts', Buffer.from(text.replaceAll('\n', '\r\n'), 'utf16le'));
    expect((await simApart('test', 'echo', file)).out).toContain('n1 stopped in line 5: ReferenceError');
  });

  it('links imports without a bundler, and names the file and line of the author', async () => {
    const part = fileOf(
      'part.ts',
      'interface A {\n  a: 1;\n}\n\nexport function answer(): A {\n  return ehco;\n}\n',
    );
    const file = fileOf('whole.ts', "import { answer } from './part';\nnode.on('echo', answer);\n");
    const { out, err } = await sim('test', 'echo', file);
    expect(err).toBe('');
    expect(out).toContain(`in line 6 of ${part}: ReferenceError`);
    expect((await simApart('test', 'echo', file)).out).toBe(out);
  });

  it('repeats a run whose code has nearly 1 MB @slow', async () => {
    const file = fileOf('large.js', `${TYPO}// ${'"'.repeat(990_000)}`);
    const result = resultIn(await simApart('test', 'echo', file, '--json'));
    expect(result.link).toBeNull();
    await expectReplay(result);
  });

  it('names the options that a program for Maelstrom needs, obeys them, and repeats them @slow', async () => {
    const file = fileOf('slow.js', SLOW_COUNTER);
    const late = await tested('counter', file, '--workers=1');
    expect(late.hints).toEqual([expect.stringMatching(/--wait 10s$/)]);
    const forgetful = await tested('counter', file, '--workers=1', '--wait=10s', '--without=loss');
    expect(forgetful).toMatchObject({ waitSec: 10, without: ['loss'] });
    await expectReplay(forgetful);
    const without = /--without \S+$/.exec(forgetful.hints[0])?.[0].split(' ') ?? [];
    const { code, out } = await sim(
      'test',
      'counter',
      file,
      '--workers=1',
      '--seeds=3',
      '--wait=10s',
      ...without,
    );
    expect(out).toMatch(/^No failure in 3 runs\. Left out: crashes.* had 10 s to converge/);
    expect(code).toBe(0);
  });

  it('names --limits where only a limit of ours fails, and obeys it', async () => {
    const file = fileOf('strings.js', STRINGS_ONLY);
    const ours = await tested('echo', file, '--workers=1', '--seeds=1');
    expect(ours).toMatchObject({ limits: null, hints: [expect.stringMatching(/--limits glomers$/)] });
    expect(await tested('echo', file, '--workers=1', '--seeds=1', '--limits=glomers')).toMatchObject({
      verdict: 'passed',
      limits: 'glomers',
      warnings: [expect.stringContaining('does not answer "init"')],
    });
  });

  it.each([
    [['raft', solutionPath('raft'), '--limits=glomers'], 'no challenge for raft'],
    [['echo', solutionPath('echo'), '--limits=glomers-3d'], 'is the exercise thrift'],
    [['echo', solutionPath('echo'), '--limits=3d'], '--limits takes glomers'],
    [['echo', solutionPath('echo'), '--wait=2s'], '--wait must be a duration from 3s to 50s'],
    [['echo', solutionPath('echo'), '--without=crash,fire'], 'no kind of fault called "fire"'],
    [['echo'], 'needs an exercise and a file'],
    [['echo', 'a.js', '--seeds', '-1'], '--seeds needs a value'],
    [['13', 'a.js'], 'no exercise called 13'],
    [['echo', solutionPath('echo'), '--seeds=0'], '--seeds must be'],
    [['echo', fileOf('net.js', "import 'node:net';")], 'needs node:net'],
    [['echo', fileOf('big.js', ';'.repeat(1_100_000))], 'at most 1 MB'],
  ])('refuses wrong usage %#', async (words, says) => {
    expect(await sim('test', ...words)).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(says) as string,
    });
  });
});

describe('no verdict', () => {
  it('is told of a run with hardly any answer, with a link to that run @slow', async () => {
    const words = ['test', 'echo', fileOf('sulks.js', SULKS), '--workers=1'];
    const [text, json] = [await sim(...words), await sim(...words, '--json')];
    const { verdict, says, seed, doubted } = resultIn(json);
    expect([text.code, json.code, verdict, seed]).toEqual([1, 1, 'unsure', null]);
    expect(says).toContain(`Inconclusive after 10 runs. Seed ${String(doubted?.seed)}: n1 served only`);
    for (const part of [says, doubted?.link]) expect(text.out).toContain(part);
    const again = await sim('run', doubted?.link ?? '', '--json');
    expect([again.err, JSON.parse(again.out)]).toMatchObject(['', { seed: doubted?.seed }]);
  });

  it('is told of a check that gave up @slow', async () => {
    // The program has a fixed leader, which a crash would show.
    const options = ['--seeds=1', '--workers=1', '--without=crash'];
    const { code, out } = await sim('test', 'raft', fileOf('tangled.js', TANGLED), ...options);
    expect(out).toMatch(/^Inconclusive .* their check gave up[^]*#\/code\/raft\/m\//);
    expect(code).toBe(1);
  });
});

it('the watchdog ends a loop that counts few steps in every command, and a class goes on @slow', async () => {
  const scenario = fileOf('busy.json', JSON.stringify(scenarioOf(exercises[0], js(STUCK))));
  const handed = [
    ['=1+1', STUCK],
    ['@Bob', String.raw`throw '",=2+2;=3+3\n=4+4';`],
    ['-Eve', rightSolution('echo').source],
  ].map(
    async ([name, source]) =>
      `https://example.org/#${await codeResultPath({ exercise: 'echo', program: js(source), name, atSec: 1 })}`,
  );
  const [table, check, ...others] = await Promise.all([
    simApart('results', fileOf('busy.txt', (await Promise.all(handed)).join('\n')), '--csv'),
    simApart('test', 'echo', fileOf('busy.js', STUCK), '--workers=1'),
    simApart('run', scenario),
    simApart('report', scenario, '--workers=1'),
    simApart('sweep', scenario, '--json', '--workers=1'),
    simApart('search', scenario, '--outcome=invariant:own-verdict', '--workers=2'),
  ]);
  expect(check).toEqual({ code: 1, out: `${KEPT_BUSY}\n\nSeed 1.\n`, err: '' });
  for (const told of others) expect(told).toEqual({ code: 1, out: '', err: `${KEPT_BUSY}\n` });
  expect(table.out.trim().split(/\r?\n/).slice(1).sort()).toEqual([
    expect.stringMatching(/^"'-Eve",.*"passed: /),
    expect.stringMatching(/^"'=1\+1",.*"not passed: Your code kept/),
    expect.stringMatching(/^"'@Bob",.*"not passed .*"",=2\+2;'=3\+3/),
  ]);
});

it('exercises lists them, and prints a task and a starter', async () => {
  expect((await sim('exercises')).out.trim().split('\n')).toHaveLength(12);
  expect((await sim('exercises', '2')).out).toContain(exercises[1].task);
  expect((await sim('exercises', 'ids', '--starter')).out).toBe(exercises[1].starter);
});

it('results checks the code of a class again @slow', async () => {
  const link = async (name: string, program = rightSolution('ids')) =>
    `https://example.org/#${await codeResultPath({ exercise: 'ids', program, name, atSec: 1 })}`;
  const [ada, bob] = [await link('Ada'), await link('Bob', temptingSolution('ids'))];
  const mails = [ada, bob.replace(/.{60}/g, '$&\n> '), ada, bob.slice(0, -30)].join('\n');
  const { tables, unread } = JSON.parse((await sim('results', fileOf('code.txt', mails), '--json')).out) as {
    tables: ClassTable[];
    unread: string[];
  };
  expect(tables).toMatchObject([
    {
      title: 'Exercise 2, Unique ids',
      rows: [
        { name: 'Ada', points: 1 },
        { name: 'Bob', points: 0 },
      ],
    },
  ]);
  expect(tables[0].rows[1].cells[0].says).toContain('gave the id');
  expect(unread).toEqual([expect.stringContaining('cut off')]);
});
