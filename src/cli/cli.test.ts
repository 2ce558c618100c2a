// @quick
/** Tests the command line from outside, as users run it. */
import { describe, expect, it, vi } from 'vitest';
import { labEntries } from '../labs/index';
import { wordsOf } from '../labs/keywords';
import { lab } from '../labs/load-balancing/lab';
import type { RunSummary } from '../run/metrics/view';
import { recordingText } from '../scenario/formats/links/write-moment';
import { ENGINE_REVISION, labRevision } from '../scenario/formats/revision';
import { smallMoment } from '../scenario/testing/moments';
import { fileOf, sim } from './testing/sim';

vi.setConfig({ testTimeout: 60_000 });

async function summary(...words: string[]): Promise<RunSummary> {
  return JSON.parse(
    (await sim('run', 'load-balancing', '--until', '3s', '--json', ...words)).out,
  ) as RunSummary;
}

describe('list', () => {
  it('names every lab, for people and for programs', async () => {
    const { out } = await sim('list');
    for (const { id, summary: says } of labEntries) expect(out).toMatch(new RegExp(`${id} +${says}`));
    expect(JSON.parse((await sim('list', '--json')).out)).toEqual(
      labEntries.map((lab) => ({ ...lab, ...wordsOf(lab.id), variants: expect.any(Array) as unknown })),
    );
  });
});

describe('run', () => {
  it('gives the same hash for the same words, and another for another seed, knob or input', async () => {
    const plain = await summary();
    expect(plain).toMatchObject({ lab: 'load-balancing', untilUs: 3_000_000 });
    expect(plain.traceHash).toMatch(/^[0-9a-f]{16}$/);
    expect(await summary()).toEqual(plain);
    const others = [
      await summary('--seed', '8'),
      await summary('--set', 'lb.strategy=powerOfTwo'),
      await summary('--input', '1s crash s1'),
    ];
    expect(new Set([plain, ...others].map(({ traceHash }) => traceHash)).size).toBe(4);
  });

  it('ends with the line that the page shows, and has no line without an input', async () => {
    const words = [
      'run',
      'outbox',
      '--until',
      '9s',
      '--input',
      '4s crash database',
      '--input',
      '6s crash relay',
    ];
    const { told: sentence, traceHash } = JSON.parse((await sim(...words, '--json')).out) as RunSummary & {
      told: string;
    };
    expect(sentence).toMatch(
      /^relay crashed\. database is still down\. Still no request succeeds: \d+ requests failed since the crash of relay/,
    );
    const { out } = await sim(...words);
    expect(out).toContain(`hash ${traceHash}`);
    expect(out.split('\n').slice(-3)).toEqual(['', sentence, '']);
    expect(await summary()).toHaveProperty('told', null);
  });

  it('says the same in words', async () => {
    const { out } = await sim('run', 'load-balancing', '--until', '3s');
    expect(out).toContain(`hash ${(await summary()).traceHash}`);
    expect(out).toMatch(/responseTimeMs +mean .* p99 /);
    expect(out).toMatch(/held +no-request-to-removed/);
  });

  it('goes on after an input that could do nothing, and says so', async () => {
    const { code, out, err } = await sim('run', 'load-balancing', '--until', '1s', '--input', '500ms heal');
    expect([code, err]).toEqual([0, 'There is nothing to heal.\n']);
    expect(out).toContain('hash ');
  });

  it('takes a scenario from a file, whoever has saved it', async () => {
    const nodes = [
      { id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'only' } },
      { id: 'only', kind: 'service', at: [300, 0] },
    ];
    const links = [{ between: ['clients', 'only'], latencyMs: 5 }];
    const text = JSON.stringify({ version: 1, title: 'Mine', seed: 3, pace: 1, nodes, links }, null, 2);
    const plain = await sim('run', fileOf('mine.json', text), '--until', '1s', '--json');
    expect(plain.out).toContain('"seed": 3');
    const { traceHash } = JSON.parse(plain.out) as RunSummary;
    const saved = fileOf('my shop', Buffer.from(`\uFEFF// Mine\r\n${text}`, 'utf16le'));
    expect((await sim('run', saved, '--until', '1s')).out).toContain(`hash ${traceHash}`);
    const cut = fileOf('cut.json', '{ "version": 1,');
    const problem = 'line 1, column 16: it is cut off: the { of line 1, column 1 is still open';
    expect(await sim('run', cut)).toEqual({
      code: 2,
      out: '',
      err: `${cut} was not opened: it is not JSON (${problem}).\n`,
    });
  });

  it('says which file makes no sense, and where', async () => {
    const nodes = [{ id: 'clients', kind: 'traffic-source', at: [0, 0], params: { to: 'api' } }];
    const lost = fileOf(
      'lost.json',
      JSON.stringify({ version: 1, title: '', seed: 1, pace: 1, nodes, links: [] }),
    );
    const err = `${lost} was not opened: clients.to names api, which is no node or group (line 1, column 113). Add a node with this id.\n`;
    expect(await sim('run', lost)).toEqual({ code: 2, out: '', err });
  });

  it('takes a recording: its knobs, seed and inputs, up to its moment', async () => {
    const [trunk, fork] = smallMoment.log.branches;
    const { knobs, seed } = smallMoment;
    const until = ['--until', '4123456us', '--json'];
    const words = ['--seed', String(seed), '--set', 'lb.strategy=powerOfTwo', '--input', '2s crash s1'];
    const typed = JSON.parse((await sim('run', 'load-balancing', ...words, ...until)).out) as RunSummary;
    const moment = {
      ...smallMoment,
      events: typed.events,
      revision: labRevision(lab),
      hash: typed.traceHash,
    };
    const file = fileOf('run.faultline.json', recordingText({ ...moment, engine: ENGINE_REVISION }));
    const recorded = await sim('run', file, '--json');
    expect([recorded.code, recorded.err]).toEqual([0, '']);
    // The spike of this branch is muted, and the other branch is not on screen.
    expect([trunk.inputs.length, fork.inputs.at(-1)?.muted]).toEqual([1, true]);
    expect(JSON.parse(recorded.out)).toEqual(typed);
    expect(typed.knobs).toEqual(knobs);
    const longer = JSON.parse(
      (await sim('run', file, '--until', '5s', '--input', '4500ms crash s2', '--json')).out,
    ) as RunSummary;
    expect([longer.untilUs, longer.inputs, longer.nodes.s2.up]).toEqual([
      5_000_000,
      ['2s crash s1', '4500ms crash s2'],
      false,
    ]);
    const other = fileOf('other.faultline.json', recordingText({ ...moment, revision: '0123abcd' }));
    expect((await sim('run', other)).err).toBe('Made by another version; this run may differ.\n');
  });

  it('knows the words of a choice, also when they look like numbers @slow', async () => {
    const run = async (...words: string[]): Promise<RunSummary> =>
      JSON.parse(
        (
          await sim(
            'run',
            'consistent-hashing',
            '--set',
            'router.scheme=maglev',
            '--until',
            '2s',
            '--json',
            ...words,
          )
        ).out,
      ) as RunSummary;
    const small = await run('--set', 'router.tableSize=251');
    expect(small.traceHash).not.toBe((await run()).traceHash);
    expect((await run('--input', '1s set router.tableSize 251')).traceHash).not.toBe((await run()).traceHash);
  });

  it('says in one sentence when and why a run cannot go on', async () => {
    const nodes = [
      {
        id: 'clients',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: 'only', mode: 'closed', thinkTimeMs: 0 },
      },
      { id: 'only', kind: 'service', at: [300, 0], params: { serviceTimeMs: 0 } },
    ];
    // Nothing takes any time.
    const file = fileOf(
      'no-delay.json',
      JSON.stringify({ title: 'No delay', seed: 3, nodes, defaultDelays: false }),
    );
    const { code, out, err } = await sim('run', file, '--until', '5s');
    expect([code, out]).toEqual([1, '']);
    expect(err).toMatch(/^The run stopped at its start: Time stands still, .* latency\.\n$/);
  });

  it('--help lists nodes, links, knobs with unit, range and default, and actions', async () => {
    const { out } = await sim('run', 'load-balancing', '--help');
    expect(out).toMatch(/s1 +service/);
    expect(out).toContain('lb->s1');
    expect(out).toMatch(/timeoutMs +0 to \d+ ms, default \d+/);
    expect(out).toMatch(/strategy +roundRobin \| /);
    expect(out).toMatch(/crash +/);
    expect(out).toMatch(/drain/);
  });
});

describe('check', () => {
  it('runs every experiment of a lab and tells whether its sentence held', async () => {
    const { code, out } = await sim('check', 'load-balancing');
    expect(code).toBe(0);
    expect(out.trim().split('\n').length).toBeGreaterThan(4);
    for (const line of out.trim().split('\n')) expect(line).toMatch(/^held +.+: .+/);
  });
});

describe('what is wrong with the words is said in one sentence', () => {
  it.each([
    [['dance'], /^There is no command called dance; /],
    [['run'], /^run needs the name of a lab/],
    [['run', 'nothing'], /^There is no lab called nothing; there are .*load-balancing/],
    [['run', 'nothing.json'], /^The file nothing\.json cannot be read\.$/],
    [['run', 'load-balancing', '--seed', '-1'], /--seed/],
    [['run', 'load-balancing', '--seed', 'x'], /^The seed must be a whole number/],
    [['run', 'load-balancing', '--until', 'soon'], /^--until must be a duration/],
    [['run', 'load-balancing', '--set', 'strategy'], /^--set must look like/],
    [['run', 'load-balancing', '--set', 'lb.strategy=best'], /strategy.*best/],
    [['run', 'load-balancing', '--set', 'lb.nothing=1'], /nothing/],
    [['run', 'load-balancing', '--set', 'clients.ratePerSec=NaN'], /ratePerSec/],
    [['run', 'load-balancing', '--input', '10s explode s1'], /has no known action: "explode"/],
    [['run', 'load-balancing', '--wings'], /--wings/],
    [['run', 'load-balancing', 'extra'], /^"extra" is one argument too many: run takes one lab or file\. /],
    [
      ['run', 'load-balancing', '--input', '10s', 'crash', 's1'],
      /^"crash" is one argument too many: .* needs quotes\.$/,
    ],
    [['run', 'load-balancing', '--vary', 'lb.probes=true'], /^run has no option --vary; it has --seed, /],
    [['run', 'load-balancing', '--input', '10s crash nobody'], /There is no node called nobody\.$/],
    [['run', 'load-balancing', '--input', '10s set lb.strategy best'], /lb\.strategy must be one of/],
    [['run', 'raft', '--input', '1s do s1 compact now'], /compact takes no argument such as now\.$/],
    [['list', 'raft'], /^"raft" is one argument too many: list takes nothing\. /],
    [['check', 'raft', '--seed', '3'], /^check has no option --seed; it has --json\.$/],
    [['check', 'raft', 'saga'], /^"saga" is one argument too many/],
    [['merge', 'a.jsonl', '--port', '1'], /^merge has no option --port/],
    [['run', 'raft', '--until', '2000000h'], /^--until must be at most 720h, not "2000000h"\.$/],
    [
      ['run', 'load-balancing', '--set', 'clients.ratePerSec=10ms'],
      /ratePerSec .* not "10ms": “ms” is no unit for it\.$/,
    ],
  ])('%j', async (words, sentence) => {
    const { code, out, err } = await sim(...words);
    expect([code, out]).toEqual([2, '']);
    expect(err.trim()).toMatch(sentence);
    expect(err.trim().split('\n')).toHaveLength(1);
  });
});
