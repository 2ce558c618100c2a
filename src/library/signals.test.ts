// @quick
import { expect, it } from 'vitest';
import { sim } from '../cli/testing/sim';
import { US_PER_S } from '../kernel/shared/time';
import { lab as rateLimiting } from '../labs/rate-limiting/lab';
import { sessionOf } from '../labs/testing/runs';
import { lastWindow, signalsIn } from '../run/metrics/signals';
import { PLAIN_GRID, scopeOf } from '../scenario/lab/signals';
import { run } from './main';

it('gives each whole second as the charts had it, also where the run has merged its windows since', () => {
  const inputs = ['3s..9s crash api', '59.5s..62s crash api'];
  const { signals } = run('rate-limiting', { until: '140.5s', inputs, signals: true });
  const session = sessionOf(rateLimiting, { inputs });
  const shown = Array.from({ length: 140 }, (_, i) => {
    session.advance((i + 1) * US_PER_S);
    return signalsIn(session, scopeOf(rateLimiting), [lastWindow(session, PLAIN_GRID)])[0];
  });
  const column = (name: 'offered' | 'throughput' | 'errorRate' | 'p50Ms' | 'p99Ms' | 'hitRatio') =>
    shown.map((one) => (Number.isNaN(one[name]) ? null : one[name]));
  expect(signals).toEqual({
    atSec: shown.map((_, i) => i + 1),
    offered: column('offered'),
    throughput: column('throughput'),
    errorRate: column('errorRate'),
    p50Ms: column('p50Ms'),
    p99Ms: column('p99Ms'),
    hitRatio: column('hitRatio'),
  });
  expect(signals?.errorRate).toContain(1);
});

it('adds one field to the JSON of the command line, and needs --json', async () => {
  const words = ['run', 'cache-stampede', '--until', '3s'];
  const { signals, ...rest } = JSON.parse((await sim(...words, '--json', '--signals')).out) as ReturnType<
    typeof run
  >;
  expect(`${JSON.stringify(rest, null, 2)}\n`).toBe((await sim(...words, '--json')).out);
  expect(signals?.atSec).toEqual([1, 2, 3]);
  expect(signals?.hitRatio.at(-1)).toBeGreaterThan(0);
  expect(await sim(...words, '--signals')).toEqual({
    code: 2,
    out: '',
    err: '--signals needs --json: it adds the field signals.\n',
  });
});
