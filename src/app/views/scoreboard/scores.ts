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
const AVAILABLE = 0.9;

const FEWEST = 8;

function isAvailable({ askedSplit, answeredSplit }: SideScore): boolean {
  return answeredSplit >= AVAILABLE * askedSplit;
}

export function wasSplit({ sides }: StoreScore): boolean {
  return sides.some(({ askedSplit }) => askedSplit > 0);
}

/** Whether all responses were consistent with a single copy of the data. */
export function sayConsistent(score: StoreScore): ScoreCell {
  if (score.anomalies > 0) return { text: 'no', tone: 'bad' };
  return wasSplit(score) ? { text: 'yes', tone: 'good' } : NOT_YET;
}

/** Whether every side stayed available during the partition. */
export function sayAvailable(score: StoreScore): ScoreCell {
  const asked = score.sides.filter(({ askedSplit }) => askedSplit > 0);
  // Too few requests prove nothing: the first responses were already in flight when the partition began.
  if (asked.reduce((sum, { askedSplit }) => sum + askedSplit, 0) < FEWEST) return NOT_YET;
  const good = asked.filter(isAvailable);
  if (good.length === asked.length) return { text: 'yes', tone: 'good' };
  if (good.length === 0) return { text: 'no', tone: 'bad' };
  return { text: 'no', detail: `${good.map(({ side }) => side).join(', ')} only`, tone: 'bad' };
}

/** The success rate on one side of the partition. */
export function saySide(side: SideScore | undefined): ScoreCell {
  if (side === undefined || side.askedSplit === 0) return NOT_YET;
  const detail = `${side.answeredSplit} of ${side.askedSplit}`;
  const text = `${Math.round((100 * side.answeredSplit) / side.askedSplit)} %`;
  return { text, detail, tone: isAvailable(side) ? 'good' : 'bad' };
}

/** The number of bad results, such as lost writes. */
export function sayCount(count: number, detail?: string): ScoreCell {
  return count > 0 ? { text: String(count), detail, tone: 'warn' } : { text: '0', tone: 'muted' };
}
