/** Decides which chart is redrawn next, and when. Only one chart is redrawn at a time. */

/**
 * The next chart that wants a turn, in a fixed order, starting after the chart that had the last turn.
 * @param last index of the chart that had the last turn; −1 for none
 * @returns its index, or −1 when no chart wants a turn
 */
export function nextTurn(count: number, last: number, wants: (index: number) => boolean): number {
  for (let i = 1; i <= count; i++) {
    const index = (last + i) % count;
    if (wants(index)) return index;
  }
  return -1;
}

/** The number of turns per second for all charts together. */
const TURNS_PER_SEC = 10;
/** The minimum time between two turns, which the page can use for everything else. */
const LEAST_GAP_MS = 40;

/** Unused turns are saved, so that all charts are up to date soon after a quiet time. */
export interface TurnBudget {
  saved: number;
  /** The time of the last turn. */
  atMs: number;
}

/** The time until the next turn, in milliseconds. */
export function waitMs({ saved, atMs }: TurnBudget, nowMs: number): number {
  const earnedAtMs = atMs + Math.max(0, 1 - saved) * (1000 / TURNS_PER_SEC);
  return Math.max(0, earnedAtMs - nowMs, atMs + LEAST_GAP_MS - nowMs);
}

/**
 * Takes a turn.
 * @param most the number of turns that can be saved: one for each chart
 */
export function takeTurn({ saved, atMs }: TurnBudget, most: number, nowMs: number): TurnBudget {
  const earned = Math.min(most, saved + ((nowMs - atMs) * TURNS_PER_SEC) / 1000);
  return { saved: Math.max(0, earned - 1), atMs: nowMs };
}
