/** Keeps the narration on screen long enough to be read: the run changes it up to four times a second. */
import type { Narration } from '../../../protocol/messages';

/** A narration is displayed for at least this long before an ordinary one replaces it. */
const READ_MS = 2_500;
/** "No impact" replaces a report of errors only after this long, because errors can be intermittent. */
const CALMED_MS = 3_000;
/** A narration is announced to screen readers once it has been displayed for this long. */
const ALOUD_MS = 1_000;

/** Narrations of these rules are shown immediately. */
const URGENT: readonly Narration['rule'][] = ['invariant', 'outage', 'healing', 'lessonStep'];
const LOSSES: readonly Narration['rule'][] = ['loses', 'waits', 'outage'];
const CALM: readonly Narration['rule'][] = ['early', 'none', 'needless', 'unaffected', 'well'];
const FAILURES: readonly Narration['rule'][] = ['loses', 'outage', 'until', 'over', 'invariant'];

/** The narration on the screen. */
export interface Held {
  /** Null before the first action. */
  narration: Narration | null;
  /** When this narration was first shown. */
  sinceMs: number;
}

/**
 * The narration to show now.
 * @param held the one that is shown; null at first
 * @param narration the run's current narration
 * @param immediately the run is paused or has jumped, so the new narration replaces the old one without delay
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

/** The old narration with the new count of failed requests; null when its text does not fit that count. */
function countedOn(held: Held, old: Narration, next: Narration): Held | null {
  const [from, to] = [old, next].map(({ parts, rule }) =>
    FAILURES.includes(rule) ? parts.find(({ link }) => link && 'asked' in link) : undefined,
  );
  if (!from || !to || from.text === to.text) return held;
  // The new count is for other clients or another time range, or the old text uses a singular verb.
  if (JSON.stringify(from.link) !== JSON.stringify(to.link) || /^1\b(?!,)/.test(from.text)) return null;
  return { ...held, narration: { ...old, parts: old.parts.map((part) => (part === from ? to : part)) } };
}

/** How long `old` must be displayed before `next` may replace it. */
function standsFor(old: Narration, next: Narration): number {
  // A narration that reports no impact is wrong as soon as there is some.
  if (old.rule === 'well' && next.rule === 'still') return 0;
  if (CALM.includes(old.rule) && LOSSES.includes(next.rule)) return 0;
  // Recovery can be fast, and the old text would claim that healing has not worked.
  if (old.rule === 'still') return ALOUD_MS;
  // The cards show failed requests immediately, and the narration must agree with them.
  if (!FAILURES.includes(old.rule) && next.rule === 'loses') return 0;
  return LOSSES.includes(old.rule) && next.rule === 'none' ? CALMED_MS : READ_MS;
}

/**
 * What a screen reader should announce; null until the narration has been displayed long enough. `words` is a key that
 * stays the same while only numbers change.
 */
export function aloud(held: Held, nowMs: number): { words: string; text: string } | null {
  if (!held.narration || nowMs - held.sinceMs < ALOUD_MS) return null;
  return { words: wordsOf(held.narration), text: textOf(held.narration) };
}

export function textOf({ parts }: Pick<Narration, 'parts'>): string {
  return parts.map(({ text }) => text).join('');
}

/** Identifies a narration by its rule, its action and the nodes that it names, ignoring the numbers in it. */
function wordsOf({ parts, rule, aboutInput }: Narration): string {
  const names = parts.flatMap(({ link }) => (link && 'node' in link ? [link.node] : []));
  return [rule, aboutInput, ...names].join(' ');
}
