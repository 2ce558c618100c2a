/** Keeps the narration on screen long enough to be read: the run changes it up to four times a second. */
import type { Narration } from '../../../protocol/messages';

/** Other words wait until the old ones have stood so long. */
const READ_MS = 2_500;
/** That nothing follows is believed only when it has been so for a while: losses come and go. */
const CALMED_MS = 3_000;
/** A line is read aloud when it has stood so long. */
const ALOUD_MS = 1_000;

/** News that does not wait. */
const URGENT: readonly Narration['rule'][] = ['invariant', 'outage', 'healing', 'lessonStep'];
const LOSSES: readonly Narration['rule'][] = ['loses', 'waits', 'outage'];
const CALM: readonly Narration['rule'][] = ['early', 'none', 'needless', 'unaffected', 'well'];
const FAILURES: readonly Narration['rule'][] = ['loses', 'outage', 'until', 'over', 'invariant'];

/** The narration on the screen. */
export interface Held {
  /** Null before the first action. */
  narration: Narration | null;
  /** When these words came. */
  sinceMs: number;
}

/**
 * The narration to show now.
 * @param held the one that is shown; null at first
 * @param narration what the run says now
 * @param atOnce the run is paused or has jumped: the new narration replaces the old one immediately
 */
export function hold(held: Held | null, narration: Narration | null, nowMs: number, atOnce: boolean): Held {
  const fresh: Held = { narration, sinceMs: nowMs };
  if (!held?.narration || !narration) return held && held.narration === narration ? held : fresh;
  if (textOf(held.narration) === textOf(narration) && held.narration.aboutInput === narration.aboutInput)
    return held;
  // Numbers change in place, together with those on the cards.
  if (wordsOf(held.narration) === wordsOf(narration)) return { narration, sinceMs: held.sinceMs };
  const isNews =
    narration.aboutInput !== held.narration.aboutInput ||
    URGENT.includes(narration.rule) ||
    held.narration.rule === 'lessonStep';
  return atOnce || isNews || nowMs - held.sinceMs >= standsFor(held.narration, narration)
    ? fresh
    : (countedOn(held, held.narration, narration) ?? fresh);
}

/** Old words with the new number of failed requests; null when the words do not fit that number. */
function countedOn(held: Held, old: Narration, next: Narration): Held | null {
  const [from, to] = [old, next].map(({ parts, rule }) =>
    FAILURES.includes(rule) ? parts.find(({ link }) => link && 'asked' in link) : undefined,
  );
  if (!from || !to || from.text === to.text) return held;
  // The number is that of other clients, or of another stretch of time, or its verb is in the singular.
  if (JSON.stringify(from.link) !== JSON.stringify(to.link) || /^1\b(?!,)/.test(from.text)) return null;
  return { ...held, narration: { ...old, parts: old.parts.map((part) => (part === from ? to : part)) } };
}

/** Milliseconds that a line stands before another takes its place. */
function standsFor(old: Narration, next: Narration): number {
  // That all is well, or that no client has noticed, is wrong as soon as one has.
  if (old.rule === 'well' && next.rule === 'still') return 0;
  if (CALM.includes(old.rule) && LOSSES.includes(next.rule)) return 0;
  // A system recovers fast: old words would say that the healing has not worked.
  if (old.rule === 'still') return ALOUD_MS;
  // The cards count failed requests from the first one on.
  if (!FAILURES.includes(old.rule) && next.rule === 'loses') return 0;
  return LOSSES.includes(old.rule) && next.rule === 'none' ? CALMED_MS : READ_MS;
}

/** The text of a line that has stood long enough to be read aloud; null before. It is the same as long as only numbers change. */
export function aloud(held: Held, nowMs: number): { words: string; text: string } | null {
  if (!held.narration || nowMs - held.sinceMs < ALOUD_MS) return null;
  return { words: wordsOf(held.narration), text: textOf(held.narration) };
}

export function textOf({ parts }: Pick<Narration, 'parts'>): string {
  return parts.map(({ text }) => text).join('');
}

/** The rule that spoke, and the names in what it said: the same as long as only numbers and shares change. */
function wordsOf({ parts, rule, aboutInput }: Narration): string {
  const names = parts.flatMap(({ link }) => (link && 'node' in link ? [link.node] : []));
  return [rule, aboutInput, ...names].join(' ');
}
