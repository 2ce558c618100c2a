/**
 * The order in which the answers of an outage stand on screen. It is random, and stays until the page is loaded again.
 * Results and progress hold the index in the guide, so they do not depend on it.
 */
import type { Stop } from '../../../scenario/formats/guides/guide';

const ranks = new Map<string, number>();

function rankOf(text: string): number {
  const rank = ranks.get(text) ?? Math.random();
  ranks.set(text, rank);
  return rank;
}

/** Each text with its index, in the order on screen. */
export function shuffled(texts: readonly string[]): [index: number, text: string][] {
  return [...texts.entries()].sort(([, a], [, b]) => rankOf(a) - rankOf(b));
}

/** Only outages shuffle: elsewhere the answers are often a scale or a list of nodes. */
export function answersOnScreen({
  question,
  clock,
}: Pick<Stop, 'question' | 'clock'>): [index: number, text: string][] {
  const texts = question?.answers.map(({ text }) => text) ?? [];
  return clock === undefined ? [...texts.entries()] : shuffled(texts);
}
