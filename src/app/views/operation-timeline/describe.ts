/** Describes operations as text, and finds the one to which an arrow key moves. Pure. */
import type { OperationView } from '../../../protocol/messages';
import { formatMoment } from '../../../drawing/text/format';

/** The short text of an operation, for a bar: `w 12`, `r 12`, `del`. */
export function shortLabel({ kind, values, outcome }: OperationView): string {
  const letter = { read: 'r', write: 'w', cas: 'cas', delete: 'del' }[kind];
  const short = values === null ? '' : values.join('|') || '–';
  return short !== '' && (outcome === 'ok' || kind !== 'read') ? `${letter} ${short}` : letter;
}

const COMPLETED_VERBS = { read: 'read', write: 'wrote', cas: 'compared and set', delete: 'deleted' };
const ATTEMPTED_VERBS = {
  read: 'tried to read',
  write: 'tried to write',
  cas: 'tried to compare and set',
  delete: 'tried to delete',
};

/** An operation in words: `c1/2 read 12 under key 0`. */
export function describeCall({ client, kind, values, key, outcome }: OperationView): string {
  const verb = outcome === 'ok' ? COMPLETED_VERBS[kind] : ATTEMPTED_VERBS[kind];
  if (kind === 'delete') return `${client} ${verb} key ${key}`;
  const isUnknown = values === null || (kind === 'read' && outcome !== 'ok');
  const valuesText = isUnknown ? '' : ` ${values.join(' and ') || 'nothing'}`;
  return `${client} ${verb}${valuesText} under key ${key}`;
}

const OUTCOME_LABELS: Readonly<Record<OperationView['outcome'], string>> = {
  ok: 'succeeded',
  failed: 'failed: no effect',
  unknown: 'no response: it may take effect now, later or never',
  open: 'in progress',
};

export function describeOutcome({ outcome }: OperationView): string {
  return OUTCOME_LABELS[outcome];
}

/** The complete description of an operation in one sentence, for screen readers. */
export function describeOperation(one: OperationView): string {
  const { invokedUs, endedUs, place, failing, misfit } = one;
  const until = endedUs === null ? '' : ` to ${formatMoment(endedUs)}`;
  return [
    `${describeCall(one)}, ${formatMoment(invokedUs)}${until}`,
    describeOutcome(one),
    ...(place === null ? [] : [`position ${place} in the order of its key`]),
    ...(misfit ? ['does not fit'] : failing ? ['belongs to the non-linearizable part'] : []),
  ].join(', ');
}

export type ArrowKey = 'ArrowLeft' | 'ArrowRight' | 'ArrowUp' | 'ArrowDown';

export function isArrowKey(key: string): key is ArrowKey {
  return key === 'ArrowLeft' || key === 'ArrowRight' || key === 'ArrowUp' || key === 'ArrowDown';
}

/**
 * The operation to which an arrow key moves: the previous or next one in the lane, or the nearest in time in the next
 * lane with operations.
 */
export function adjacentOperation(
  operations: readonly OperationView[],
  lanes: readonly string[],
  from: OperationView,
  arrowKey: ArrowKey,
): OperationView | null {
  const inLane = (lane: string | undefined): OperationView[] =>
    operations.filter(({ client }) => client === lane);
  if (arrowKey === 'ArrowLeft')
    return inLane(from.client).findLast((one) => one.invokedUs < from.invokedUs) ?? null;
  if (arrowKey === 'ArrowRight')
    return inLane(from.client).find((one) => one.invokedUs > from.invokedUs) ?? null;
  const direction = arrowKey === 'ArrowUp' ? -1 : 1;
  for (
    let lane = lanes.indexOf(from.client) + direction;
    lane >= 0 && lane < lanes.length;
    lane += direction
  ) {
    const laneOperations = inLane(lanes[lane]);
    const distanceUs = (one: OperationView): number => Math.abs(one.invokedUs - from.invokedUs);
    const [first, ...others] = laneOperations;
    if (first) return others.reduce((best, one) => (distanceUs(one) < distanceUs(best) ? one : best), first);
  }
  return null;
}
