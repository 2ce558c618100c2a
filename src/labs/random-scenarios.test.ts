/** No scenario file ends a run with an internal error. It runs, or it is refused with a sentence. */
import { expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { RunStopped } from '../kernel/events/stopped';
import { US_PER_S } from '../kernel/shared/time';
import { TooMuch } from '../kernel/events/too-much';
import { displayOf } from '../nodes/display/index';
import { createLog } from '../run/shared/log';
import { Session } from '../run/session';
import { narrateEvent } from '../run/stepping/narrate-event';
import { StepObserver } from '../run/stepping/step-observer';
import { ScenarioProblem } from '../scenario/model/build';
import { builtIn } from '../scenario/model/parts';
import { labEntries, loadLab } from './index';
import { randomCase, type RandomCase } from './testing/random-scenarios';
import { inputsOf } from './testing/runs';

const CASES = isLong ? 20_000 : 200;
const EACH_TEST = 100;
const UNTIL_SEC = 4;
/** Some values create very much traffic. So a run ends after this many events at the latest. */
const EVENTS = 8_000;
/** So many more events are told as steps. */
const TOLD = 150;

const labs = (await Promise.all(labEntries.map(async ({ id }) => (await loadLab(id)) ?? []))).flat();

/** Runs a case, draws its nodes and tells its steps as the page does. @returns false when the scenario was refused */
function run({ scenario, invariants, inputs }: RandomCase, seed: number): boolean {
  const spec = { scenario, invariants, knobs: {}, seed, log: createLog(inputsOf(inputs)) };
  let session;
  try {
    session = new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  } catch (error) {
    if (error instanceof ScenarioProblem) return false;
    throw error;
  }
  const { sim } = session;
  sim.advance(UNTIL_SEC * US_PER_S, EVENTS);
  for (const node of sim.world.nodes.filter(({ up }) => up)) {
    displayOf(sim.kindOf(node)).summary(node.state, node.params, node.policies, sim.world.nodes);
    displayOf(sim.kindOf(node)).inspect(node.state, node.params, sim.world.nowUs);
  }
  const scout = new StepObserver(session, sim.world.events);
  for (let i = 0, heard; i < TOLD && (heard = scout.next()); i++) narrateEvent(session.model, heard);
  return true;
}

it.each(Array.from({ length: CASES / EACH_TEST }, (_, i) => i * EACH_TEST))(
  'a hundred random scenarios from seed %d run without an internal error',
  (first) => {
    const errors: string[] = [];
    let ran = 0;
    for (let seed = first; seed < first + EACH_TEST; seed++) {
      try {
        if (run(randomCase(seed, labs), seed)) ran++;
      } catch (error) {
        // A limit of the simulator is no error: its sentence says what to change.
        if (error instanceof RunStopped && error.cause instanceof TooMuch) continue;
        errors.push(`seed ${seed}: ${String(error)}`);
      }
    }
    expect(errors).toEqual([]);
    expect(ran).toBeGreaterThan(0.7 * EACH_TEST);
  },
);

it.each<[string, Record<string, [kind: string, params: Record<string, string>]>]>([
  [
    'a planner asks a ledger for its load',
    { a: ['shard-planner', { shards: 'b' }], b: ['account-ledger', {}] },
  ],
  [
    'a client of accounts sends a command to a saga',
    {
      a: ['account-client', { to: 'b' }],
      b: ['saga-orchestrator', { orders: 'b', payments: 'b', inventory: 'b', shipping: 'b' }],
    },
  ],
  [
    'an autoscaler without a group has nothing to remove',
    { a: ['autoscaler', { queue: 'b', balancer: 'a' }], b: ['session-server', {}] },
  ],
])('runs although %s', (title, parts) => {
  const nodes = Object.entries(parts).map(([id, [kind, params]]) => ({
    id,
    kind,
    params,
    at: [0, 0] as const,
  }));
  const scenario = { version: 2 as const, title, seed: 1, pace: 1, nodes, links: [] };
  expect(run({ scenario, invariants: [], inputs: [] }, 1)).toBe(true);
});
