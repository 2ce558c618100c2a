/** Small systems for tests, as somebody would write them into a file: nodes with references, and no links. */
import { US_PER_S } from '../../kernel/shared/time';
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import type { KnobValues } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import type { RunView } from '../../scenario/lab/types';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';
import { inputsOf } from './runs';

export function part(id: string, kind: string, params: KnobValues = {}): ScenarioNode {
  return { id, kind, at: [0, 0], params };
}

/** The members `name1`, `name2` … of a group. */
export function team(name: string, size: number, kind: string, params: KnobValues = {}, present = size) {
  return Array.from({ length: size }, (_, i): ScenarioNode => {
    return { ...part(`${name}${i + 1}`, kind, params), group: name, present: i < present };
  });
}

export function systemOf(...nodes: (ScenarioNode | ScenarioNode[])[]): Scenario {
  return { version: 2, title: 'Own system', seed: 7, pace: 1, nodes: nodes.flat(), links: [] };
}

export function runSystem(
  scenario: Scenario,
  seconds: number,
  inputs: readonly string[] = [],
  knobs: KnobValues = {},
): RunView & { session: Session } {
  const spec = { scenario, knobs, seed: scenario.seed, invariants: [], log: createLog(inputsOf(inputs)) };
  const session = new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  session.advance(seconds * US_PER_S);
  return { ...runViewOf(session), session };
}
