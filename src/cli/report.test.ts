// @quick
/** Tests the command `report` from outside. A browser test compares its numbers with those of the page. */
import { expect, it, vi } from 'vitest';
import { part, systemOf, team } from '../labs/testing/own-system';
import type { Report } from '../report/shared/findings';
import type { FixSearch } from '../report/shared/fixes/types';
import { fileOf, sim, simInterrupted, simUnread } from './testing/sim';

vi.setConfig({ testTimeout: 120_000 });

const api = part('api', 'service', { workers: 1, serviceTimeMs: 100 });

it('prints the weakest part, and a command for its run', async () => {
  const system = systemOf(part('clients', 'traffic-source', { to: 'api', ratePerSec: 3 }), {
    ...api,
    guessed: ['serviceTimeMs'],
  });
  const file = fileOf('weak.scenario.json', JSON.stringify(system));
  const { code, out } = await sim('report', file, '--limit', '2s', '--seed', '4', '--workers', '2');
  expect(code).toBe(0);
  expect(out).toMatch(/^The weakest component is api: .*within 2,000 ms.*Capacity: .*Bottleneck: api\./s);
  expect(out).toMatch(/^ {2}Fault +Failed or slow.*\n {2}api crashes silently +100 % +no recovery/m);
  expect(out).toContain('--seed 4 --until 41s --input "11s crash api"');
  expect(out).toMatch(/Fix it for me.*\n- Run 2 instances of api.* 100 % → \d+.*\+40 € a month\./);
  // The guesses take many runs, so they come after the fixes.
  expect(out).toMatch(/Fix it for me.*Sensitivity to guessed values/s);
});

it('gives fixes whose scenarios run, with new kinds and in any thread @slow', async () => {
  const system = systemOf(
    part('clients', 'traffic-source', { to: 'db', ratePerSec: 5 }),
    part('db', 'database', { serviceTimeMs: 20 }),
  );
  const file = fileOf('store.scenario.json', JSON.stringify(system));
  const [one, two] = await Promise.all(
    ['1', '2'].map(async (workers) => (await sim('report', file, '--json', '--workers', workers)).out),
  );
  expect(two).toBe(one);
  const [fix] = (JSON.parse(one) as FixSearch).mends;
  expect(fix.says).toMatch(/^Give db \d replicas, one of them the primary$/);
  expect(fix).toMatchObject({ part: 'db', before: [1, 1] });
  expect(
    (await sim('run', fileOf('mended.scenario.json', JSON.stringify(fix.scenario)), '--until', '2s')).code,
  ).toBe(0);
});

it('says why there is no report, and refuses a wrong limit', async () => {
  const file = fileOf('lonely.scenario.json', JSON.stringify(systemOf(api)));
  const { code, out } = await sim('report', file, '--json', '--workers', '1');
  expect(code).toBe(1);
  expect((JSON.parse(out) as { says: string }).says).toMatch(/has no clients/);
  expect(await sim('report', file, '--limit', 'soon')).toMatchObject({
    code: 2,
    err: '--limit must be a duration from 1ms to 60s, such as 500ms, not "soon".\n',
  });
});

it('checks the SLO of the file or of the option, in any format', async () => {
  const clients = part('clients', 'traffic-source', { to: 'api', ratePerSec: 2 });
  const slo = { successPercent: 90, latencyMs: 2000 };
  const file = fileOf('slo.scenario.json', JSON.stringify({ ...systemOf(clients, api), slo }));
  const missed = await sim('report', file, '--check', '--markdown', '--workers', '1');
  expect(missed.code).toBe(1);
  expect(missed.err).toMatch(/^Check failed\. The SLO \(90 % within 2,000 ms\)[^\n]*\n$/);
  expect(missed.out).toMatch(/^## Resilience: Own system\n/);
  const unchecked = await sim('report', file, '--workers', '1');
  expect(unchecked).toMatchObject({ code: 0, err: '' });
  expect(unchecked.out).toMatch(/api crashes silently .* FAIL\n/);
  const pair = systemOf(
    part('clients', 'traffic-source', { to: 'api', ratePerSec: 2, triesOthers: true, skipsDead: true }),
    team('api', 2, 'service', { serviceTimeMs: 10 }),
  );
  const spare = fileOf('pair.scenario.json', JSON.stringify(pair));
  const passed = await sim('report', spare, '--slo', '60%,2s,5s', '--check', '--json', '--workers', '1');
  expect(passed).toMatchObject({ code: 0, err: '' });
  expect((JSON.parse(passed.out) as Report).slo).toMatchObject({
    passes: true,
    target: { successPercent: 60, latencyMs: 2000, recoverySec: 5 },
  });
});

it('fails the check when there is no report, and when nobody reads the report to its end', async () => {
  const check = ['--slo', '90%,2s', '--check', '--workers', '1'];
  expect(
    (await sim('report', fileOf('none.scenario.json', JSON.stringify(systemOf(api))), ...check)).code,
  ).toBe(1);
  const system = systemOf(part('clients', 'traffic-source', { to: 'api', ratePerSec: 2 }), api);
  expect(await simUnread('report', fileOf('unread.scenario.json', JSON.stringify(system)), ...check)).toBe(1);
});

it.each([
  [['--check'], /^--check needs an SLO.*--slo 99.9%,200ms/],
  [['--json', '--markdown'], /choose one/],
  [['--slo', '99,9%,200ms'], /^--slo must be/],
  [['--slo', '99%,fast'], /^--slo: The latency limit must be .*not "fast"/],
])('refuses %j before any run', async (words, sentence) => {
  const { code, out, err } = await sim('report', 'load-balancing', ...words);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatch(sentence);
});

// On Windows, a signal from a program ends the child without running its handler.
it.skipIf(process.platform === 'win32')(
  'shows rows on a terminal as they come, and after Ctrl-C prints them without a verdict',
  async () => {
    const words = ['report', 'docs/systems/shop.scenario.json', '--json', '--workers', '1'];
    const { code, out, err } = await simInterrupted('[1/', ...words, '--slo', '99%,1s', '--check');
    const { says, weakest, coverage, failures, slo } = JSON.parse(out) as Report;
    expect(code).toBe(130);
    expect([weakest, coverage.isComplete, slo?.passes]).toEqual([null, false, false]);
    expect(says).toContain(`${failures.length} of ${coverage.planned}`);
    for (const { title } of failures) expect(err).toContain(`/${coverage.planned}] ${title}: `);
  },
);
