// @slow
/** The faults of each exercise reach its lesson, and the search needs no help from the code. */
import { expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { Simulation } from '../kernel/simulation';
import { ClusterObserver } from '../run/search/cluster-observer';
import { buildModel } from '../scenario/model/build';
import { builtIn } from '../scenario/model/parts';
import { aimOf } from './shared/faults';
import { INVARIANTS, scenarioOf } from './shared/scenario';
import { checked, exerciseNamed, firstFailure, runnerFor } from './testing/checks';
import { UNUSUAL, withoutHelp, WRONG } from './testing/others';
import { js, rightSolution } from './testing/solutions';

const timeout = isLong ? 600_000 : 120_000;

it.each(WRONG.filter(([id]) => isLong || id !== 'raft'))(
  'fails %s that %s',
  { timeout },
  async (id, _does, source) => {
    const failure = await firstFailure(id, js(source));
    expect(failure?.kind).toBe('answer');
    expect(failure?.inputs).not.toEqual([]);
  },
);

it.each(UNUSUAL)('passes %s that %s', { timeout }, async (id, _does, source) => {
  const seeds = isLong ? 3 * exerciseNamed(id).seeds : 6;
  expect((await checked(id, js(source), { seeds })).verdict).toBe('passed');
});

it('aims the same faults at code that names no role', { timeout }, async () => {
  const { source } = rightSolution('election');
  const [told, untold] = await Promise.all(
    [source, withoutHelp(source)].map((one) => runnerFor('election', js(one))),
  );
  for (const seed of [2, 4]) expect(untold({ seed }).trial).toEqual(told({ seed }).trial);
});

it.each(['election', 'raft'])(
  'sees from outside which node of %s has become the leader',
  { timeout },
  async (id) => {
    const exercise = exerciseNamed(id);
    await runnerFor(id, rightSolution(id));
    const model = buildModel(builtIn, scenarioOf(exercise, rightSolution(id)), {}, 1, INVARIANTS);
    for (const seed of [1, 2, 3]) {
      const sim = new Simulation(model, { seed });
      const lookout = new ClusterObserver(sim, aimOf(exercise));
      for (const role of ['candidate', 'leader'] as const)
        expect(sim.node(lookout.waitFor(role)[0]).mode).toBe(role);
    }
  },
);
