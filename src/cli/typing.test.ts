// @quick
/** Commands as people type them: values are read, and what has no effect is said. */
import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { lab } from '../labs/load-balancing/lab';
import { part, systemOf } from '../labs/testing/own-system';
import type { RunSummary } from '../run/metrics/view';
import { fileOf, sim } from './testing/sim';

vi.setConfig({ testTimeout: 60_000 });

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
    const vary = each('--vary', 'servers.failureRatio=0%..10%:5%', 'servers.serviceTimeMs=0,5;1s');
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
