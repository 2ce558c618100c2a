// @quick
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compare, run, UsageError, type CompareResult } from '../library/main';
import { sim } from './testing/sim';

const FEW = ['--seeds=3..4', '--workers=1'];

it('prints the cells that the library returns, and they equal plain runs', { timeout: 60_000 }, async () => {
  const { out, err } = await sim('compare', 'retries', ...FEW, '--set=clients.ratePerSec=10', '--json');
  const result = JSON.parse(out) as CompareResult;
  const set = { 'clients.ratePerSec': 10 };
  expect(err).toBe('');
  expect(await compare('retries', { seeds: '3..4', workers: 1, set })).toEqual({ ...result, notes: [] });
  const outage = result.situations.find(({ id }) => id === 'short-outage');
  expect(outage).toMatchObject({ figure: 'failed requests', better: 'lower' });
  const inputs = ['11s..12.2s set api.failureRatio 1'];
  const failed = [3, 4].map(
    (seed) => run('retries', { variant: 'no-retries', seed, set, inputs }).metrics.errorsPerSec.count ?? 0,
  );
  expect(outage?.cells.find(({ variant }) => variant === 'no-retries')).toMatchObject({
    ...{ values: failed, mean: (failed[0] + failed[1]) / 2 },
    ...{ least: Math.min(...failed), most: Math.max(...failed), violations: [] },
  });
});

it('prints the matrix that the README shows', { timeout: 60_000 }, async () => {
  const [, matrix] = (await sim('compare', 'retries', '--workers=1')).out.split('\n\n');
  expect(/```text\n(.*?)\n```/s.exec(readFileSync('README.md', 'utf8'))?.[1]).toBe(matrix);
});

it('writes Markdown that can be understood alone, with a link to its settings', async () => {
  const { out } = await sim('compare', 'circuit-breaker', ...FEW, '--markdown', '--set=caller.workers=8');
  expect(out).toMatch(/^\| Breaker \| .*\((fewer|lower) is better\)/m);
  expect(out).toMatch(/\*\*[\d.]+\*\*.* best/);
  expect(out).toContain('Changed settings: Workers 8 (caller). Mean and range of 2 seeds.');
  const link =
    /\((http:\/\/127\S+#\/circuit-breaker\/compare\/m\/\S+)\)\n$/.exec(out)?.[1] ?? expect.fail(out);
  const linked = JSON.parse((await sim('run', link, '--until=1s', '--json')).out) as { knobs: object };
  expect(linked).toMatchObject({ seed: 3, knobs: { 'caller.workers': 8 } });
});

it('takes numbers, which equal their settings and go into the link', { timeout: 60_000 }, async () => {
  const words = [
    'retries',
    ...FEW,
    '--situation=occasional-errors',
    '--with=load=35%',
    '--with=error-rate=0.02',
  ];
  const result = JSON.parse((await sim('compare', ...words, '--json')).out) as CompareResult;
  const options = { seeds: '3..4', workers: 1, situation: 'occasional-errors' };
  expect(await compare('retries', { ...options, with: { load: 0.35, 'error-rate': '2 %' } })).toEqual({
    ...result,
    notes: [],
  });
  expect(result.situations).toMatchObject([
    {
      ...{ summary: '35 % busy; 2 % of calls fail; deadline 1 s', notice: null, distances: 'slowed' },
      numbers: [
        { id: 'error-rate', value: 0.02 },
        { id: 'load', name: 'load', unit: 'ratio', value: 0.35, from: 0.05, to: 1 },
        { value: 1000 },
      ],
    },
  ]);
  const set = await compare('retries', {
    ...options,
    set: { 'clients.ratePerSec': 17.5 },
    with: { 'error-rate': 0.02 },
  });
  expect(set.situations).toEqual(result.situations);
  const { out } = await sim('compare', ...words, '--markdown', '--base=https://example.org/a)b/');
  expect(out).toContain('Your numbers: load 35 %; error rate 2 % (Random errors).');
  expect(out).toMatch(/\(https:\/\/example\.org\/a%29b\/#\/retries\/compare\/m\/[^\s()]+\)\n$/);
});

it('prints a curve whose points are the cells at their values', { timeout: 60_000 }, async () => {
  const words = ['retries', ...FEW, '--situation=overload', '--vary=load=60%,0.1'];
  const [{ curve, cells }] = (JSON.parse((await sim('compare', ...words, '--json')).out) as CompareResult)
    .situations;
  const options = { seeds: '3..4', workers: 1, situation: 'overload' };
  const [low] = (
    await compare('retries', { ...options, with: { load: 0.1 }, vary: { 'clients.ratePerSec': [5, 30] } })
  ).situations;
  const lines = cells.map(({ variant, mean }, row) => ({ variant, means: [low.cells[row].mean, mean] }));
  expect(curve).toMatchObject({ over: 'load', values: [0.1, 0.6], notices: [null, null], lines });
  expect(low.curve?.lines).toEqual(lines);
  expect(curve?.changes).toMatchObject([{ from: 0.1, to: 0.6, after: ['no-retries'] }]);
  const [text, markdown] = [
    await sim('compare', ...words),
    await sim('compare', ...words, '--markdown', '--with=stall=2s'),
  ];
  for (const { out } of [text, markdown]) expect(out).toContain(curve?.sentence);
  const link = /\((\S+#\/retries\/compare\/curve\/overload\/over\/load\/m\/\S+)\)\n$/.exec(markdown.out)?.[1];
  expect((await sim('run', link ?? expect.fail(markdown.out), '--until=1s')).code).toBe(0);
});

it('chooses the values of a curve, in the situations that have its number', { timeout: 60_000 }, async () => {
  const { situations, notes } = await compare('retries', { seeds: '1..1', workers: 1, vary: 'spike' });
  expect(situations.map(({ curve }) => curve?.values.includes(20))).toEqual([
    undefined,
    undefined,
    true,
    undefined,
  ]);
  expect(notes).toContain('overload has no curve over spike.');
});

it('says which of two values for one setting counts', async () => {
  const { err } = await sim(
    'compare',
    'idempotency',
    ...FEW,
    '--situation=crash',
    '--with=timeout=2s',
    '--set=clients.timeoutMs=50',
  );
  expect(err).toBe('clients.timeoutMs is left out, because a number after --with sets it.\n');
});

it.each([
  ['--with=load=35', 'The load must be from 5 % to 100 %, not 3,500 %: for 35 %, write 35%.'],
  ['--with=load=3s', 'The load must be from 5 % to 100 %, not “3s”: “s” is no unit for it.'],
  ['--with=timeout=20%', 'The timeout must be from 50 ms to 60 s, not “20%”: “%” is no unit for it.'],
  ['--with=queue=1.5', 'The queue capacity must be a whole number from 0 to 10,000, not 1.5.'],
  ['--with=stall=', 'The stall must be from 100 ms to 60 s, not “”.'],
  ['--with=load', '--with must look like load=35%, not "load".'],
  [
    '--with=__proto__=1',
    'There is no number called “__proto__”; this lab has error-rate, load, deadline, outage,',
  ],
  [
    '--situation=storm',
    'There is no situation called “storm”; this system has occasional-errors, short-outage, thundering-herd, overload.',
  ],
  ['--vary=lode', 'There is no number or setting called “lode”; this system has error-rate, load, deadline,'],
  ['--vary=load=10%', 'A curve takes 2 to 50 values, not 1.'],
  ['--vary=load=10%,200%', 'The load must be from 5 % to 100 %, not 200 %.'],
  ['--vary=api.workers=1,2.5', 'must be a whole number from 1 to '],
  ['--vary=clients.retry', 'clients.retry is no number, so it has no curve.'],
  ['--set=clients.ratePerSec=1000000', 'million events, and the limit is 20 million: lower the load.'],
])('refuses %s in one sentence', async (word, sentence) => {
  const { code, out, err } = await sim('compare', 'retries', '--workers=1', word);
  expect([code, out, err.split('\n').length]).toEqual([2, '', 2]);
  expect(err).toContain(sentence);
});

it.each([
  ['nothing', {}, /^There is no lab called nothing; /],
  ['raft@7cfecfcb', {}, /^There is no lab called raft@7cfecfcb; /],
  ['gossip', {}, /^gossip has no variants to compare; /],
  ['slack-2022', {}, /^slack-2022 has no variants to compare; /],
  ['retries', { set: { 'api.nothing': 1 } }, /nothing/],
  ['retries', { set: { 'api.workers': -1 } }, /workers/i],
  ['retries', { set: { 'clients.retry': true } }, /^clients.retry=true would turn one variant into another/],
  ['raft', { set: { 's1.reads': 'lease' } }, /would turn one variant into another/],
  ['retries', { seeds: '1..1001' }, /at most 1000 seeds/],
  ['retries', { seeds: '5' }, /^--seeds must be a range/],
])('refuses %s with %j in one sentence', async (lab, options: { set?: object; seeds?: string }, sentence) => {
  const words = Object.entries(options.set ?? {}).map(
    ([target, value]) => `--set=${target}=${String(value)}`,
  );
  const { code, out, err } = await sim(
    'compare',
    lab,
    ...words,
    ...(options.seeds ? [`--seeds=${options.seeds}`] : []),
  );
  expect([code, out, err.split('\n').length]).toEqual([2, '', 2]);
  expect(err).toMatch(sentence);
  await expect(compare(lab, options as never)).rejects.toEqual(new UsageError(err.trimEnd()));
});
