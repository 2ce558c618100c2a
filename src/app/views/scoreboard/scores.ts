/** Computes the cells of the table that compares stores under a network partition. Pure. */
import type { SideScore, StoreScore } from '../../../nodes/quorum/view';

/** The text of a cell, and whether the result is good. */
export interface ScoreCell {
  text: string;
  /** Smaller text below the main text. */
  detail?: string;
  tone: 'good' | 'bad' | 'warn' | 'muted';
}

const NOT_YET: ScoreCell = { text: '–', tone: 'muted' };

/**
 * A side of the partition counts as available if at least this share of its requests succeeded. A few responses that
 * were in flight when the partition began are not sufficient.
 */
const MIN_SUCCESS_RATE = 0.9;

const MIN_REQUESTS = 8;

function isAvailable({ askedSplit, answeredSplit }: SideScore): boolean {
  return answeredSplit >= MIN_SUCCESS_RATE * askedSplit;
}

export function wasPartitioned({ sides }: StoreScore): boolean {
  return sides.some(({ askedSplit }) => askedSplit > 0);
}

/** Whether all responses were consistent with a single copy of the data. */
export function consistencyCell(score: StoreScore): ScoreCell {
  if (score.anomalies > 0) return { text: 'no', tone: 'bad' };
  return wasPartitioned(score) ? { text: 'yes', tone: 'good' } : NOT_YET;
}

/** Whether every side stayed available during the partition. */
export function availabilityCell(score: StoreScore): ScoreCell {
  const activeSides = score.sides.filter(({ askedSplit }) => askedSplit > 0);
  // Too few requests prove nothing: the first responses were already in flight when the partition began.
  if (activeSides.reduce((sum, { askedSplit }) => sum + askedSplit, 0) < MIN_REQUESTS) return NOT_YET;
  const availableSides = activeSides.filter(isAvailable);
  if (availableSides.length === activeSides.length) return { text: 'yes', tone: 'good' };
  if (availableSides.length === 0) return { text: 'no', tone: 'bad' };
  return { text: 'no', detail: `${availableSides.map(({ side }) => side).join(', ')} only`, tone: 'bad' };
}

/** The success rate on one side of the partition. */
export function successRateCell(side: SideScore | undefined): ScoreCell {
  if (side === undefined || side.askedSplit === 0) return NOT_YET;
  const detail = `${side.answeredSplit} of ${side.askedSplit}`;
  const text = `${Math.round((100 * side.answeredSplit) / side.askedSplit)} %`;
  return { text, detail, tone: isAvailable(side) ? 'good' : 'bad' };
}

/** The number of bad results, such as lost writes. */
export function countCell(count: number, detail?: string): ScoreCell {
  return count > 0 ? { text: String(count), detail, tone: 'warn' } : { text: '0', tone: 'muted' };
}
