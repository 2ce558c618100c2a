/** Small systems for tests, written in a line a part. Links come from the references. */
import type { ParamValues } from '../../kernel/shared/params';
import { US_PER_S } from '../../kernel/shared/time';
import { inputsOf, problemsOf } from '../../labs/testing/runs';
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { runViewOf } from '../../run/metrics/view';
import { LATENCY_KNOB } from '../../scenario/model/link-settings';
import { builtIn } from '../../scenario/model/parts';
import type { RunView } from '../../scenario/lab/types';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';

/** A kind, its parameters, and for a group the number of its members and of those that are present. */
export type Part = [kind: string, params?: ParamValues, members?: number, present?: number];

export function sketch(parts: Record<string, Part>): Scenario {
  const nodes = Object.entries(parts).flatMap(([name, [kind, params, members, present = Infinity]]) =>
    members === undefined
      ? [{ id: name, kind, params, at: [0, 0] } satisfies ScenarioNode]
      : Array.from({ length: members }, (_, i): ScenarioNode => {
          return { id: name + String(i + 1), kind, params, group: name, present: i < present, at: [0, 0] };
        }),
  );
  return { version: 2, title: 'Sketch', seed: 1, pace: 1, nodes, links: [] };
}

export interface Ran extends RunView {
  session: Session;
  /** The share of the ended requests that were answered. */
  answered: (fromSec?: number) => number;
}

/** Runs a system with one latency on every link. @throws Error when an input is refused, or the books are not in order */
export function runSketch(
  parts: Record<string, Part>,
  seconds = 20,
  inputs: readonly string[] = [],
  seed = 1,
  latencyMs = 2,
): Ran {
  const log = createLog(inputsOf(inputs));
  const spec = { scenario: sketch(parts), knobs: { [LATENCY_KNOB]: latencyMs }, seed, invariants: [], log };
  const session = new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  session.advance(seconds * US_PER_S);
  const problems = [...session.refusals.take().map(({ sentence }) => sentence), ...problemsOf(session)];
  if (problems.length > 0) throw new Error(problems.join(' '));
  const view = runViewOf(session);
  const answered = (fromSec = 0): number => {
    const good = view.count('requests.completed', fromSec);
    return good / (good + view.count('errorsPerSec', fromSec));
  };
  return { ...view, session, answered };
}
