/** Keeps the narration on screen long enough to be read: the run changes it up to four times a second. */
import type { Narration } from '../../../protocol/messages';

/** A narration is displayed for at least this long before an ordinary one replaces it. */
const MIN_DISPLAY_MS = 2_500;
/** "No impact" replaces a report of errors only after this long, because errors can be intermittent. */
const NO_IMPACT_DELAY_MS = 3_000;
/** A narration is announced to screen readers once it has been displayed for this long. */
const ANNOUNCE_AFTER_MS = 1_000;

/** Narrations of these rules are shown immediately. */
const URGENT_RULES: readonly Narration['rule'][] = ['invariant', 'outage', 'healing', 'lessonStep'];
/** Rules that report failed or pending requests. */
const IMPACT_RULES: readonly Narration['rule'][] = ['errors', 'pending', 'outage'];
/** Rules that report no impact, or a full recovery. */
const HEALTHY_RULES: readonly Narration['rule'][] = ['tooEarly', 'noImpact', 'recovered'];
/** Rules whose text can include a count of failed requests. */
const FAILURE_RULES: readonly Narration['rule'][] = [
  'errors',
  'outage',
  'unproven',
  'errorsStopped',
  'invariant',
];

/** The narration on the screen. */
export interface HeldNarration {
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
export function holdNarration(
  held: HeldNarration | null,
  narration: Narration | null,
  nowMs: number,
  immediately: boolean,
): HeldNarration {
  const replacement: HeldNarration = { narration, sinceMs: nowMs };
  if (!held?.narration || !narration) return held && held.narration === narration ? held : replacement;
  if (textOf(held.narration) === textOf(narration) && held.narration.aboutInput === narration.aboutInput)
    return held;
  // Numbers change in place, together with those on the cards.
  if (narrationKey(held.narration) === narrationKey(narration)) return { narration, sinceMs: held.sinceMs };
  const isUrgent =
    narration.aboutInput !== held.narration.aboutInput ||
    URGENT_RULES.includes(narration.rule) ||
    held.narration.rule === 'lessonStep';
  return immediately || isUrgent || nowMs - held.sinceMs >= minDisplayMs(held.narration, narration)
    ? replacement
    : (withUpdatedCount(held, held.narration, narration) ?? replacement);
}

/** The old narration with the new count of failed requests; null when its text does not fit that count. */
function withUpdatedCount(held: HeldNarration, old: Narration, next: Narration): HeldNarration | null {
  const [from, to] = [old, next].map(({ parts, rule }) =>
    FAILURE_RULES.includes(rule) ? parts.find(({ link }) => link && 'asked' in link) : undefined,
  );
  if (!from || !to || from.text === to.text) return held;
  // The new count is for other clients or another time range, or the old text uses a singular verb.
  if (JSON.stringify(from.link) !== JSON.stringify(to.link) || /^1\b(?!,)/.test(from.text)) return null;
  return { ...held, narration: { ...old, parts: old.parts.map((part) => (part === from ? to : part)) } };
}

/** How long `old` must be displayed before `next` may replace it. */
function minDisplayMs(old: Narration, next: Narration): number {
  // A narration that reports no impact is wrong as soon as there is some.
  if (old.rule === 'recovered' && next.rule === 'notRecovered') return 0;
  if (HEALTHY_RULES.includes(old.rule) && IMPACT_RULES.includes(next.rule)) return 0;
  // Its count of errors would fall behind the chart's.
  if (old.rule === 'healing' && next.rule === 'notRecovered') return 0;
  // Recovery can be fast, and the old text would claim that healing has not worked.
  if (old.rule === 'notRecovered') return ANNOUNCE_AFTER_MS;
  // The cards show failed requests immediately, and the narration must agree with them.
  if (!FAILURE_RULES.includes(old.rule) && next.rule === 'errors') return 0;
  return IMPACT_RULES.includes(old.rule) && next.rule === 'noImpact' ? NO_IMPACT_DELAY_MS : MIN_DISPLAY_MS;
}

/**
 * What a screen reader should announce; null until the narration has been displayed long enough. `words` is a key that
 * stays the same while only numbers change.
 */
export function announcementOf(held: HeldNarration, nowMs: number): { words: string; text: string } | null {
  if (!held.narration || nowMs - held.sinceMs < ANNOUNCE_AFTER_MS) return null;
  return { words: narrationKey(held.narration), text: textOf(held.narration) };
}

export function textOf({ parts }: Pick<Narration, 'parts'>): string {
  return parts.map(({ text }) => text).join('');
}

/** Identifies a narration by its rule, its action and the nodes that it names, ignoring the numbers in it. */
function narrationKey({ parts, rule, aboutInput }: Narration): string {
  const names = parts.flatMap(({ link }) => (link && 'node' in link ? [link.node] : []));
  return [rule, aboutInput, ...names].join(' ');
}
