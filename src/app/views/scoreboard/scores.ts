/** The texts in the table of stores. Pure. */
import type { SideScore, StoreScore } from '../../../nodes/quorum/view';

/** The text of a cell, and whether the result is good. */
export interface ScoreCell {
  text: string;
  /** Small words below it. */
  detail?: string;
  tone: 'good' | 'bad' | 'warn' | 'muted';
}

const NOT_YET: ScoreCell = { text: '–', tone: 'muted' };

/**
 * A side counts as available if at least this share of its requests was answered. A few answers that were on their way
 * when the partition began are not sufficient.
 */
const AVAILABLE = 0.9;

const FEWEST = 8;

function isAvailable({ askedSplit, answeredSplit }: SideScore): boolean {
  return answeredSplit >= AVAILABLE * askedSplit;
}

export function wasSplit({ sides }: StoreScore): boolean {
  return sides.some(({ askedSplit }) => askedSplit > 0);
}

/** Tells whether all answers were consistent with a single copy of the data. */
export function sayConsistent(score: StoreScore): ScoreCell {
  if (score.anomalies > 0) return { text: 'no', tone: 'bad' };
  return wasSplit(score) ? { text: 'yes', tone: 'good' } : NOT_YET;
}

/** Tells whether every side got answers during the partition. */
export function sayAvailable(score: StoreScore): ScoreCell {
  const asked = score.sides.filter(({ askedSplit }) => askedSplit > 0);
  // The first answers were under way when the partition began.
  if (asked.reduce((sum, { askedSplit }) => sum + askedSplit, 0) < FEWEST) return NOT_YET;
  const good = asked.filter(isAvailable);
  if (good.length === asked.length) return { text: 'yes', tone: 'good' };
  if (good.length === 0) return { text: 'no', tone: 'bad' };
  return { text: 'no', detail: `${good.map(({ side }) => side).join(', ')} only`, tone: 'bad' };
}

/** The share of answered operations on a side. */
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
