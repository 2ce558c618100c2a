/** Remembers the signals of a run until it is replayed with other settings, so that the charts can compare the two. */
import type { RunSpec, SignalData, Signals } from '../../../protocol/messages';
import { runIdentity } from '../../state/run/same-run';

const lastSeen = new WeakMap<object, { knobs: RunSpec['knobs']; steady?: Signals; replaced?: Signals }>();

/** After a replay, the signals with the previous settings are those of the replaced run since the same input. */
export function withReplacedRun(spec: RunSpec, data: SignalData): SignalData {
  const last = lastSeen.get(runIdentity(spec));
  const replaced = last?.knobs === spec.knobs ? last.replaced : last?.steady;
  lastSeen.set(runIdentity(spec), { knobs: spec.knobs, steady: data.steady, replaced });
  return replaced && replaced.fromUs === data.steady?.fromUs ? { ...data, previous: replaced } : data;
}
