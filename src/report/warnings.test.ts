/** A report says which settings hold its system back and what its names mean, and lists no idle setting. */
import { expect, it } from 'vitest';
import { part, systemOf, team } from '../labs/testing/own-system';
import { builtIn } from '../scenario/model/parts';
import { formatComponentTable } from './shared/markdown/assumptions';
import { reportMarkdown } from './shared/markdown/report-markdown';
import { ownReplaySource } from './shared/replay';
import { makeReport } from './shared/report';
import { reportText } from './shared/report-text';
import { describeRouterNames } from './shared/report-words';
import { buildScenario, inThreadRunner, planOf, resultOf } from './testing/breaking';

it('has the warnings of caps, and what the name of a router covers, in its text and Markdown', async () => {
  const scenario = systemOf(
    part('users', 'traffic-source', { to: 'router', ratePerSec: 10, writeRatio: 0.9 }),
    { ...part('router', 'replica-router', { replicas: 'pg' }), part: 'replica-router' },
    team('pg', 2, 'replica', { witness: 'witness', applyTimeMs: 100 }),
    part('witness', 'failover-witness', { replicas: 'pg' }),
  );
  const plan = planOf(scenario);
  const report = resultOf(await makeReport(plan, inThreadRunner(plan), { budgetEvents: 20_000 }));
  expect(report.warnings).toEqual([
    expect.stringMatching(/^Here, router means the whole database .* the replicas in pg\.$/),
    expect.stringMatching(/^pg applies at most 10 writes a second.* Lower pg\.applyTimeMs\.$/),
  ]);
  const replay = { source: ownReplaySource(scenario), address: null, command: null };
  for (const text of [reportText(report), await reportMarkdown(builtIn, { scenario, report, replay })])
    expect(text).toMatch(/means the whole database.*applies at most 10 writes/s);
}, 60_000);

it('does not explain the names that the builder gives', () => {
  expect(describeRouterNames(buildScenario('clients replica shard'))).toEqual([]);
});

it('lists only the settings that have an effect among its assumptions', () => {
  const scenario = buildScenario('clients balancer service*2 partner clients>lb lb>api api>partner');
  const rows = formatComponentTable(builtIn, scenario).split('\n');
  const rowOf = (name: string): string | undefined => rows.find((row) => row.startsWith(`| ${name} `));
  expect(rowOf('lb')).not.toContain('second group');
  expect(rowOf('api')).toContain('Call timeout');
  expect(rowOf('partner')).not.toContain('Call timeout');
});
