// @slow
/** `--link`: whatever a command links to, `run` opens as the same run. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { part, systemOf } from '../labs/testing/own-system';
import type { RunResult, SearchResult } from '../library/types';
import type { Way } from '../library/way-to';
import type { Fix } from '../report/shared/fixes/types';
import type { Sample } from '../report/shared/findings';
import { fileOf, folder, sim, simApart } from './testing/sim';

vi.setConfig({ testTimeout: 120_000 });

async function jsonOf<T>(...words: string[]): Promise<T> {
  const { out, err } = await simApart(...words, '--json');
  expect(err).toBe('');
  return JSON.parse(out) as T;
}

const runOf = ({ seed, untilUs, events, traceHash }: RunResult) => ({ seed, untilUs, events, traceHash });
/** A run that differs from its link would get a warning. */
const opened = async ({ link, recording }: Way) => runOf(await jsonOf('run', link ?? recording ?? ''));

const store = systemOf(
  part('clients', 'traffic-source', { to: 'db', ratePerSec: 5 }),
  part('db', 'database', { serviceTimeMs: 20 }),
);
const storeFile = fileOf('linked.scenario.json', JSON.stringify(store));
/** Notes that cannot be compressed. */
const noise = (i: number): string =>
  [0, 1, 2].map((k) => createHash('sha256').update(`${i} ${k}`).digest('base64')).join('');
const spares = Array.from({ length: 80 }, (_, i) => ({
  ...part(`db${i}`, 'database'),
  group: 'stores',
  note: noise(i).slice(0, 120),
}));
const large = { title: 'Large', nodes: [part('clients', 'traffic-source', { to: 'stores' }), ...spares] };

it.each([
  [
    'a lab',
    ['load-balancing', '--seed', '9', '--set', 'lb.strategy=powerOfTwo', '--input', '1s..2s crash s1'],
    's2',
  ],
  ['a released revision', ['raft@7cfecfcb'], 's1'],
  ['an outage', ['twilio-2013', '--input', '1s slow redis 200'], 'billing'],
  ['a file', [storeFile, '--set', 'db.workers=2', '--input', '1s kill db'], 'clients'],
])('links the run of %s, and that of the link with one more input', async (_, words, node) => {
  const first = await jsonOf<RunResult & Way>('run', ...words, '--until', '3s', '--link');
  expect(first).toMatchObject({ link: expect.stringMatching(/^http:\/\/127.0.0.1:4170\/#\//) as string });
  expect(await opened(first)).toEqual(runOf(first));
  const more = ['--until', '4s', '--input', `3500ms crash ${node}`, '--link', '--json'];
  const second = JSON.parse((await sim('run', first.link ?? '', ...more)).out) as RunResult & Way;
  expect(await opened(second)).toEqual({ ...runOf(second), untilUs: 4_000_000 });
});

it('keeps the code of an exercise in the link', async () => {
  const code = fileOf('ids.js', (await sim('exercises', 'ids', '--starter')).out);
  const failed = await jsonOf<Way & { traceHash: string }>('test', 'ids', code, '--workers', '1');
  const again = await jsonOf<Way>('run', failed.link ?? '', '--link');
  expect(await opened(again)).toMatchObject({ traceHash: failed.traceHash });
});

it('takes the address of --base, refuses a wrong one, and adds nothing unasked', async () => {
  const words = ['run', 'raft', '--until', '1s'];
  expect((await sim(...words, '--base', 'https://example.org/f/')).out).toMatch(
    /\n\nSee it in the playground:\n {2}https:\/\/example.org\/f\/#\/raft\/m\/1\.[\w-]+\.e\n$/,
  );
  expect(await sim(...words, '--base', 'example.org')).toMatchObject({
    code: 2,
    out: '',
    err: '--base must be an address without #, such as https://example.org/faultline/, not "example.org".\n',
  });
  expect(JSON.parse((await sim(...words, '--json')).out)).not.toHaveProperty('link');
});

it('saves what is too long for a link, and says where', async () => {
  const words = ['run', fileOf('large.json', JSON.stringify(large)), '--until', '1s', '--link'];
  const { out, err } = await simApart(...words, '--json');
  expect(err).toContain('stores is 80 separate databases');
  const result = JSON.parse(out) as RunResult & Way;
  expect(result).toMatchObject({ link: null, recording: 'large-1.000s.faultline.json' });
  const replayed = await simApart('run', join(folder, result.recording ?? ''), '--json');
  expect([runOf(JSON.parse(replayed.out) as RunResult), replayed.err]).toEqual([runOf(result), err]);
  expect((await simApart(...words)).out).toMatch(
    /drop this recording .*\n {2}large-1.000s-2.faultline.json\n$/,
  );
});

it('links what a search has found to the run of its command', async () => {
  const search = ['search', 'distributed-lock', '--outcome', 'kept-out', '--workers', '1', '--link'];
  const hit = await jsonOf<SearchResult & Way>(...search);
  const [, command = ''] = /sim\.mjs (run .*)\n/.exec((await sim(...search)).out) ?? [];
  const words = (command.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
  expect(await opened(hit)).toEqual(runOf(await jsonOf(...words)));
  const none = await jsonOf<SearchResult & Way>(
    ...search,
    '--seeds',
    '1..1',
    '--faults',
    '0',
    '--until',
    '1ms',
  );
  expect(none).toMatchObject({ seed: null, link: null });
});

it('links every run of a report, and each fix to its changed system', async () => {
  type Row = Way & { run: Sample } & Partial<Pick<Fix, 'scenario'>>;
  const knob = ['--set', 'db.serviceTimeMs=40'];
  const report = await jsonOf<Record<'failures' | 'slowness' | 'mends', Row[]> & { load: Row }>(
    'report',
    storeFile,
    ...knob,
    '--link',
  );
  const rows = [...report.failures, ...report.slowness, report.load, ...report.mends];
  expect(report.mends).not.toEqual([]);
  expect(rows.length).toBe(JSON.stringify(report).split('"run":').length - 1);
  for (const { run, scenario, ...way } of rows) {
    const system = scenario ? [fileOf('mend.json', JSON.stringify(scenario))] : [storeFile, ...knob];
    const inputs = run.inputs.flatMap((input) => ['--input', input]);
    const direct = await sim(
      'run',
      ...system,
      '--seed',
      `${run.seed}`,
      '--until',
      `${run.toUs}us`,
      ...inputs,
      '--json',
    );
    const linked = await sim('run', way.link ?? '', '--json');
    expect(linked.err).not.toMatch(/another version/);
    expect(runOf(JSON.parse(linked.out) as RunResult)).toEqual(runOf(JSON.parse(direct.out) as RunResult));
  }
});
