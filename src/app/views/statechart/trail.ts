/** The trail of a machine: the transitions that led to its current state. It shows states too short to be seen live. */
import type { MachineView, StateChange, StateChart } from '../../../protocol/messages';
import { formatSince } from '../../../drawing/text/format';
import type { RecordedTransition } from './history';

const MAX_TRANSITIONS = 4;

/**
 * The unbroken chain of transitions that ends in the current state, oldest first. It takes no arrow twice, so that each
 * has one number.
 * @param drawn the part of the chart that is drawn
 * @param upSinceUs when the node last started. A restart begins a new trail
 */
export function trailOf(
  { mode, sinceUs, last }: MachineView,
  recorded: readonly RecordedTransition[],
  drawn: StateChart,
  upSinceUs: number,
): StateChange[] {
  if (!last) return [];
  const trail: StateChange[] = [];
  const prepend = (change: StateChange): boolean => {
    const { from, to, atUs } = change;
    const fits =
      trail.length < MAX_TRANSITIONS &&
      to === (trail.at(0)?.from ?? mode) &&
      // A machine that a setting has reset is in a state that no transition has led to.
      atUs >= (trail.length === 0 && mode === drawn.initial ? Math.max(sinceUs, upSinceUs) : upSinceUs) &&
      drawn.modes.some(({ id }) => id === from) &&
      !trail.some((one) => one.from === from && one.to === to);
    if (fits) trail.unshift(change);
    return fits;
  };
  if (last.from !== last.to && !prepend(last)) return [];
  for (let i = recorded.length - 1; i >= 0; i--) {
    const change = recorded[i]?.change;
    // The record has `last` itself, and after a rewind also what follows it.
    if (!change || change.atUs > last.atUs) continue;
    if (!prepend(change) && change.atUs < last.atUs) break;
  }
  return trail;
}

/** A state of a trail. The first and the current one have no duration. */
export interface TrailState {
  state: string;
  lastedUs: number | null;
}

export function statesOf(trail: readonly StateChange[], current: string): TrailState[] {
  const past = trail.map(({ from, atUs }, i) => {
    const entered = i > 0 ? trail[i - 1] : undefined;
    return { state: from, lastedUs: entered ? atUs - entered.atUs : null };
  });
  return [...past, { state: current, lastedUs: null }];
}

/** The time spent in a state, with few digits. */
export function formatStay(us: number): string {
  if (us < 500) return '<1 ms';
  return us < 999_500 ? `${Math.round(us / 1_000)} ms` : formatSince(us);
}
