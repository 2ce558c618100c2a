/** Counts the branches of the shown functions while a run plays, in a side run that follows its playhead. */
import type { Input } from '../../kernel/shared/input';
import { firstDifferenceUs } from '../history/difference';
import type { TraceSource } from '../history/past';
import { Counters } from './counter';
import { SideRun } from './side-run';
import type { CodeCounts } from './types';

/** Of a longer way to the playhead, only the first events are counted. */
const MAX_EVENTS_BEHIND = 200_000;
const SAMPLED_EVENTS = 20_000;

interface Following {
  /** What the counts belong to. */
  of: string;
  inputs: readonly Input[];
  run: SideRun;
  counters: Counters;
  sinceUs: number;
  isSample: boolean;
}

const following = new WeakMap<TraceSource, Following>();

/** Whether the side run's past is still that of the session. New inputs in its future do not change it. */
function canFollow({ inputs, run }: Following, source: TraceSource): boolean {
  const now = source.branch.inputs;
  if (source.sim.world.events < run.events) return false;
  return inputs === now || firstDifferenceUs(inputs, now) > run.sim.world.nowUs;
}

/** @param round a new value starts the counts again */
export function countBranches(
  source: TraceSource,
  playheadUs: number,
  keys: readonly string[],
  round: number,
): CodeCounts {
  const of = `${round} ${keys.join()}`;
  const { inputs } = source.branch;
  let known = following.get(source);
  if (known?.of !== of || !canFollow(known, source)) {
    const run = new SideRun(source, source.sim.world);
    known = { of, inputs, run, counters: new Counters(keys), sinceUs: playheadUs, isSample: false };
    following.set(source, known);
  }
  const { run, counters, sinceUs } = known;
  known.inputs = inputs;
  run.sim.setInputs(inputs);
  const behind = source.sim.world.events - run.events;
  if (behind <= MAX_EVENTS_BEHIND) run.advance(counters.tracer, behind);
  else {
    run.advance(counters.tracer, SAMPLED_EVENTS);
    run.restart(source.sim.world);
    known.isSample = true;
  }
  return { sinceUs, isSample: known.isSample, functions: counters.counts };
}
