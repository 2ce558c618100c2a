/** Examples of a lab's shown functions at work: for each statement, the first event that runs it. */
import { US_PER_S } from '../../kernel/shared/time';
import { Counters } from '../../run/code/counter';
import { explainLatest } from '../../run/code/explain';
import { SideRun } from '../../run/code/side-run';
import type { CodeEvent } from '../../run/code/types';
import type { Session } from '../../run/session';
import { mainKnobs } from '../../scenario/lab/main-knobs';
import type { ShownFunction } from '../../scenario/lab/shown-code';
import type { Lab } from '../../scenario/lab/types';
import { extremesOf } from './knobs';
import { sessionOf, type RunParts } from './runs';

const shown = import.meta.glob<readonly ShownFunction[]>('../*/lab.ts', {
  query: '?functions',
  import: 'default',
});

export function shownFunctionsOf(labId: string): Promise<readonly ShownFunction[]> {
  return shown[`../${labId}/lab.ts`]();
}

export interface Example {
  /** The id of the experiment; empty for the run without inputs, and `option` for one with a main setting changed. */
  setup: string;
  parts: RunParts;
  explained: CodeEvent;
}

const OPTION = 'option';
const AT_REST_SEC = 5;
const MAX_EVENTS = 150_000;

/** The events that reach a statement which is not in `seen` yet. Adds these statements to it. */
function firstEvents(
  session: Session,
  seconds: number,
  all: readonly ShownFunction[],
  seen: Set<string>,
): number[] {
  const run = new SideRun(session, session.sim.world);
  const counters = new Counters(all.map(({ key }) => key));
  const { counts } = counters;
  const events = new Set<number>();
  run.advance(
    (key, twin, args) => {
      const result = counters.tracer(key, twin, args);
      const probes = all.find((one) => one.key === key)?.probes ?? [];
      probes.forEach(({ role }, probe) => {
        if (role !== 'statement' || !counts[key].runs[probe] || seen.has(`${key} ${probe}`)) return;
        seen.add(`${key} ${probe}`);
        events.add(run.events);
      });
      return result;
    },
    MAX_EVENTS,
    seconds * US_PER_S,
  );
  return [...events].filter((event) => event > 0);
}

/** @param isThorough goes through all experiments, and does not stop when every function has been called */
export function examplesOf(lab: Lab, functions: readonly ShownFunction[], isThorough = false): Example[] {
  const keys = functions.map(({ key }) => key);
  const seen = new Set<string>();
  const examples: Example[] = [];
  const setups = lab.experiments.flatMap((one) =>
    one.beside ? [one, { ...one, knobs: { ...one.knobs, ...one.beside.knobs } }] : [one],
  );
  // A main setting can offer an algorithm that no experiment uses.
  const options = extremesOf({ ...lab, knobs: mainKnobs(lab) }).map((knobs) => ({
    id: OPTION,
    untilSec: AT_REST_SEC,
    knobs,
  }));
  for (const { id, untilSec, inputs, knobs, seed } of [
    { id: '', untilSec: AT_REST_SEC },
    ...setups,
    ...options,
  ] as typeof setups) {
    const hasAll = keys.every((key) => examples.some(({ explained }) => key in explained.called));
    if (hasAll && (!isThorough || id === OPTION)) break;
    const parts = { inputs, knobs, seed };
    const session = sessionOf(lab, { ...parts, lookMs: 3 });
    for (const event of firstEvents(session, untilSec, functions, seen)) {
      session.returnTo(event, 0);
      const explained = explainLatest(session, keys);
      if (explained?.event !== event) throw new Error(`Event ${event} of ${id} was not explained.`);
      examples.push({ setup: id, parts, explained });
    }
  }
  return examples;
}
