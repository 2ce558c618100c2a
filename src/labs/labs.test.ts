/**
 * Tests of all labs together. They check that every lab has its own tests; `testing/every-lab.ts` holds the tests for
 * each lab.
 */
import { expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { nodeOf } from '../kernel/world';
import type { RaftNodeState } from '../nodes/raft/raft-server/index';
import { chartData } from '../run/metrics/charts';
import { signalsNow } from '../run/metrics/signals';
import { PLAIN_GRID, scopeOf } from '../scenario/lab/signals';
import { labEntries, loadLab } from './index';
import { openLab } from './testing/open-lab';
import { runFor, sessionOf } from './testing/runs';

const tests = import.meta.glob<string>('./*/lab.test.ts', { query: '?raw', import: 'default', eager: true });

it.each(labEntries)('$id has a lab, and tests that begin with those of every lab', async ({ id }) => {
  expect(await loadLab(id)).not.toBeNull();
  expect(tests[`./${id}/lab.test.ts`]).toContain(`await testLab('${id}'`);
});

it('Raft shows the terms that its servers are in, at every moment and in every part of the run', async () => {
  const { lab } = await openLab('raft');
  const terms = lab.charts.filter(({ id }) => id === 'terms');
  const session = sessionOf(lab, { inputs: ['3s crash s1', '5s restart s1'] });
  const seen = new Set<number>();
  while (session.playheadUs < 9 * US_PER_S) {
    session.advance(session.playheadUs + 70_000);
    const { model, sim, playheadUs } = session;
    const [{ lines }] = terms.map((chart) =>
      chartData(model, sim.world.metrics, chart, 0, playheadUs, US_PER_S),
    );
    for (const { label, points } of lines) {
      const server = nodeOf(sim.world, label);
      const state = server?.state as RaftNodeState;
      if (server?.up === true) expect(points.at(-1), label).toBe(state.durable.currentTerm);
      for (let i = 1; i < points.length; i += 2) seen.add(points[i]);
    }
  }
  expect(seen.size).toBeGreaterThan(1);
  expect([...seen].filter((term) => !Number.isInteger(term))).toEqual([]);
});

it.each([
  ['cache-eviction', 'db'],
  ['cache-invalidation', 'db'],
  ['cache-patterns', 'db'],
  ['multi-level-cache', 'cdn'],
])('%s shows on a chart that reads go without an answer while %s is down', async (id, node) => {
  const { lab } = await openLab(id);
  const session = runFor(lab, 12, { inputs: [`2s crash ${node}`] });
  expect(signalsNow(session, scopeOf(lab, lab.opening?.cards), PLAIN_GRID).errors).toBeGreaterThan(0);
});
