// @quick
/** Commands as people type them: values are read, and what has no effect is said. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { samples } from '../kernel/testing/effort';
import { lab } from '../labs/load-balancing/lab';
import { part, systemOf } from '../labs/testing/own-system';
import { labCalled, labOf, lessonOf, wholeCatalogue } from '../library/at-hand';
import { readComparison } from '../library/compare';
import { readCurves } from '../library/curves';
import type { Host } from '../library/host';
import { readSweep } from '../library/sweep';
import { UsageError } from '../library/usage-error';
import type { RunSummary } from '../run/metrics/view';
import { fileOf, sim } from './testing/sim';

vi.setConfig({ testTimeout: 60_000 });

const host: Host = { catalogue: wholeCatalogue, note: vi.fn(), thread: new URL(import.meta.url) };
const RUN = ['run', 'load-balancing', '--until', '1s'];
const each = (option: string, ...values: string[]): string[] => values.flatMap((value) => [option, value]);

describe('values', () => {
  it('give the same run, however they are typed @slow', async () => {
    const typed = await sim(
      ...['run', 'load-balancing', '--json', '--until', '1sec500MS'],
      ...each('--set', 'servers.failureRatio=50%', 'lb.strategy=POWER-OF-TWO', 'links.latencyMs=10ms'),
      ...each('--set', 'lb.probes=Off', 'clients.ratePerSec = 1 000 /s'),
      ...each(
        '--input',
        '.5 s Crash s1',
        '0,6s .. 1 s loss lb->s2 20 %',
        '1S set servers.serviceTimeMs 0,1s',
      ),
    );
    const plain = await sim(
      ...['run', 'load-balancing', '--json', '--until', '1500ms'],
      ...each('--set', 'servers.failureRatio=0.5', 'lb.strategy=powerOfTwo', 'links.latencyMs=10'),
      ...each('--set', 'lb.probes=false', 'clients.ratePerSec=1000'),
      ...each('--input', '500ms crash s1', '600ms..1s loss lb->s2 0.2', '1s set servers.serviceTimeMs 100'),
    );
    expect([typed.err, plain.err]).toEqual(['', '']);
    const [one, other] = [typed, plain].map(({ out }) => JSON.parse(out) as RunSummary);
    expect([one.knobs, one.traceHash]).toEqual([other.knobs, other.traceHash]);
  });

  it('of a sweep may have units', async () => {
    const vary = each('--vary', 'servers.failureRatio=0%..10%:5%', 'servers.serviceTimeMs=0,5ms;1s');
    const { out } = await sim(
      'sweep',
      'load-balancing',
      ...vary,
      '--seeds',
      '1..1',
      '--until',
      '1ms',
      '--workers',
      '1',
      '--json',
    );
    const knobs = out
      .trim()
      .split('\n')
      .map((line) => Object.values((JSON.parse(line) as RunSummary).knobs));
    expect(knobs).toEqual(
      [0, 0.05, 0.1].flatMap((ratio) => [
        [ratio, 0.5],
        [ratio, 1000],
      ]),
    );
  });
});

describe('a number', () => {
  it.each([
    ['2k/s', 2000],
    ['1.5k req/s', 1500],
    ['1e3/s', 1000],
    ['90/min', 1.5],
  ])('%s is the same rate in a setting and in an input', (text, rate) => {
    const words = { set: [`clients.ratePerSec=${text}`], input: [`0s set clients.ratePerSec ${text}`] };
    const { knobs, inputs } = readSweep(host, labCalled('retries'), words).plan;
    expect([knobs, inputs[0].args]).toEqual([{ 'clients.ratePerSec': rate }, [rate]]);
  });

  it('of a comparison may have a factor and a unit', () => {
    const numberOf = (id: string, text: string): unknown => {
      const { numbers } = readComparison(host, id, labOf(id), lessonOf(id), { with: [text] }).comparison;
      return Object.values(numbers)[0];
    };
    expect(numberOf('cache-stampede', 'traffic=2k/s')).toBe(2000);
    expect(['30', '30min', '1.5h'].map((text) => numberOf('job-scheduler', `outage=${text}`))).toEqual([
      30, 30, 90,
    ]);
  });

  it('that its setting cannot take exactly is named with the value that runs', () => {
    const id = 'zero-trust';
    const { notes } = readComparison(host, id, labOf(id), lessonOf(id), { with: ['lifetime=2.2s'] });
    expect(notes[0]).toContain('2.2 s, which runs as 2 s');
  });

  it.each([
    ['run retries --set clients.ratePerSec=2kb/s', 'not "2kb/s": “kb/s” is no unit for it.'],
    ['run retries --set clients.ratePerSec=0x10', 'must be a number from '],
    ['compare cache-stampede --with traffic=100ms/s', '“ms/s” is no unit for it.'],
    ['sweep retries --seeds 1..1.000', '--seeds must be a range'],
    ['report retries --slo 99%,1,5s', 'a comma could be part of a number'],
  ])('is refused in %s', async (command, cause) => {
    const { code, err } = await sim(...command.split(' '));
    expect([code, err]).toEqual([2, expect.stringContaining(cause)]);
  });
});

describe('a list', () => {
  /** The values, or the sentence that refuses them. */
  function outcomeOf(read: () => unknown): unknown {
    try {
      return read();
    } catch (error) {
      if (error instanceof UsageError) return error.message;
      throw error;
    }
  }

  function inCompare(id: string, situation: string, varied: string): unknown {
    const plan = readComparison(host, id, labOf(id), lessonOf(id), { situation });
    return outcomeOf(() => readCurves(host, plan, [varied])[0].onlyValues);
  }

  it.each([
    ['retries', 'overload', 'load=0,2;0,4', [0.2, 0.4]],
    ['retries', 'overload', 'timeout=1,5s;2,5s', [1500, 2500]],
    ['retries', 'overload', 'load=0.2..0.6:0.2', [0.2, 0.4, 0.6]],
    ['retries', 'overload', 'load=10%..12%:1%', [0.1, 0.11, 0.12]],
    ['retries', 'overload', 'api.workers=1..4', [1, 2, 3, 4]],
    [
      'cache-patterns',
      'cache-crash',
      'keys=1,500,2,500',
      expect.stringMatching(/500 twice\. Put semicolons/),
    ],
    ['cqrs', 'lag-freshness', 'lag=1,5,2,5', expect.stringMatching(/5 twice\. Put semicolons/)],
    ['zero-trust', 'theft', 'lifetime=2s,2.2s', expect.stringContaining('2 s and 2.2 s give the same run')],
    ['cqrs', 'lag-freshness', 'lag=1,2,5s', expect.stringContaining('2 could mean 2s')],
  ])('of %s in %s: %s', (id, situation, varied, expected: unknown) => {
    expect(inCompare(id, situation, varied)).toEqual(expected);
  });

  it.each(['servers.present', 'servers.workers'])('of whole numbers for %s may have any order', (target) => {
    const { plan } = readSweep(host, labCalled('load-balancing'), { vary: [`${target}=4,2,8`] });
    expect(plan.axes[0].values).toEqual([4, 2, 8]);
  });

  it('gives the same values, or the same refusal, in sweep and compare', async () => {
    const word = fc.constantFrom(
      '1',
      '2',
      '5',
      '10',
      '40',
      '500',
      '1,5',
      '2.5',
      '3ms',
      '1s',
      '0,5 s',
      '1k',
      '7..9',
    );
    const lists = fc
      .tuple(fc.array(word, { minLength: 2, maxLength: 4 }), fc.constantFrom(',', ', ', ';'))
      .map(([words, separator]) => `links.latencyMs=${words.join(separator)}`);
    const plan = readComparison(host, 'retries', labOf('retries'), lessonOf('retries'), {
      situation: 'overload',
    });
    await fc.assert(
      fc.property(lists, (varied) => {
        const swept = outcomeOf(
          () => readSweep(host, labCalled('retries'), { vary: [varied] }).plan.axes[0].values,
        );
        expect(outcomeOf(() => readCurves(host, plan, [varied])[0].onlyValues)).toEqual(swept);
      }),
      { seed: 1, numRuns: samples(600) },
    );
  });
});

describe('what has no effect is said, and the command goes on', () => {
  it('in options, knobs and inputs', async () => {
    const { code, out, err } = await sim(
      ...RUN,
      ...['--workers', '2', '--seed', '1', '--seed', '2', '--input', '40s crash s1'],
      ...each(
        '--set',
        'clients.ratePerSec=5',
        'clients.ratePerSec=1.000',
        'lb.probes=false',
        'lb.probeIntervalMs=100',
      ),
    );
    expect([code, out.includes('seed 2')]).toEqual([0, true]);
    expect(err.trim().split('\n')).toEqual([
      '--workers has no effect on run.',
      '--seed is given more than once; the last value counts.',
      '1.000 was read as 1.',
      'clients.ratePerSec is set more than once; the last value counts.',
      'The input "40s crash s1" has no effect: the run ends at 1 s. Give a later --until.',
      'lb.probeIntervalMs has no effect while lb.probes is false.',
    ]);
    expect(await sim('list', '--seed', '3')).toMatchObject({
      code: 0,
      err: '--seed has no effect on list.\n',
    });
  });

  it('in a run that ends within its warm-up', async () => {
    const file = fileOf('warm.json', JSON.stringify({ ...lab.scenario, warmUpSec: 60 }));
    const { code, out, err } = await sim('run', file, '--until', '1s');
    expect([code, out.includes('NaN')]).toEqual([0, false]);
    expect(err).toContain(
      'Nothing is measured: the run ends at 1 s, within its warm-up of 60 s. Give a later --until.\n',
    );
  });
});

it('check --json has the verdict of each experiment', async () => {
  const { code, out } = await sim('check', 'leader-lease', '--json');
  const { experiments } = JSON.parse(out) as { experiments: { held: boolean }[] };
  expect([code, experiments.length > 2, experiments.every(({ held }) => held)]).toEqual([0, true, true]);
  expect(Object.keys(experiments[0])).toEqual(['id', 'title', 'held', 'says']);
});

it('check --json has the verdict of each lesson step, with its figures', async () => {
  const { beats: lesson } = JSON.parse((await sim('check', 'retries', '--json')).out) as { beats: unknown };
  const says = expect.stringMatching(/: \d+ \D+, \d+ now\.$/) as string;
  expect(lesson).toMatchObject(['break', 'cure', 'price'].map((id) => ({ id, held: true, says })));
});

it('--version is that of the package', async () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
  expect(await sim('--version')).toEqual({ code: 0, out: `${version}\n`, err: '' });
});

it('merge refuses a file without line ends before it has read it all', async () => {
  const file = fileOf('one-line.jsonl', Buffer.alloc(20 << 20, 'x'));
  const err = `Line 1 of ${file} is longer than 16 MiB: merge needs the lines of sweep --json.\n`;
  expect(await sim('merge', file)).toEqual({ code: 2, out: '', err });
});

it('a part of an own file that cannot work is named on standard error', async () => {
  const system = systemOf(part('clients', 'traffic-source', { to: 'jobs' }), part('jobs', 'queue'));
  const { out, err } = await sim(
    'run',
    fileOf('alone.json', JSON.stringify(system)),
    '--until',
    '1s',
    '--json',
  );
  expect(err).toBe('Nothing consumes the messages of jobs. Name it in takesFrom of a service.\n');
  expect((JSON.parse(out) as RunSummary).events).toBeGreaterThan(0);
});
