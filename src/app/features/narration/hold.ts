/**
 * Paces the narration while free play runs. It shows the narration's own sentences in their order, and only decides when
 * each appears and leaves, so that it can be read.
 */
import type { Narration, PlacedSentence } from '../../../protocol/messages';
import { joinSentences, MAX_LENGTH } from '../../../run/shared/narration-parts';
import { readingMs } from '../../state/reading-time';

/** A sentence appears once it has been true for this long, since most that pass do so quickly. */
const SETTLE_MS = 1_000;
/** An all-clear that is taken back has misled the reader, so it waits longer. */
const MAX_SETTLE_MS = 2_000;
const ALL_CLEARS: readonly Narration['rule'][] = ['recovered', 'noImpact', 'tooEarly'];
/** No sentence waits longer than this for the one in its place to be read. */
const MAX_WAIT_MS = 2_500;

type Brief = NonNullable<Narration['brief']>;

interface ShownSentence extends PlacedSentence {
  /** Until when it stays, if it is true but no longer in the narration. */
  readAtMs: number;
}

interface Shown {
  lastInput: string;
  sentences: readonly ShownSentence[];
  /** Since when the narration has had each fact that is not on screen yet. */
  waitingSinceMs: ReadonlyMap<string, number>;
}

export interface HeldNarration {
  /** The narration with the text to show. Null before the first action. */
  narration: Narration | null;
  shown?: Shown;
}

export function textOf({ parts }: Pick<Narration, 'parts'>): string {
  return parts.map(({ text }) => text).join('');
}

function findSame<T extends PlacedSentence>(sentences: readonly T[], one: PlacedSentence): T | undefined {
  return sentences.find((other) => textOf(other) === textOf(one));
}

function hasSameSubject(a: PlacedSentence, b: PlacedSentence): boolean {
  return a.place === b.place || (a.metrics !== undefined && a.metrics === b.metrics);
}

function hasRoom(sentences: readonly PlacedSentence[]): boolean {
  return sentences.map(textOf).join(' ').length <= MAX_LENGTH;
}

/** A sentence that may have to leave at once first lasts about as long as it takes to read. */
function settleMsOf(one: PlacedSentence): number {
  return one.mayStay ? SETTLE_MS : Math.min(Math.max(readingMs(one), SETTLE_MS), MAX_SETTLE_MS);
}

/**
 * The narration to show now. One without brief sentences, such as that of a lesson step, is shown as it is.
 * @param held the previous result; null at first
 * @param current the run's narration
 * @param nowMs the reader's time: real time, or the time in a video
 */
export function holdNarration(
  held: HeldNarration | null,
  current: Narration | null,
  nowMs: number,
  isPlaying: boolean,
): HeldNarration {
  if (!isPlaying || !current?.brief) return { narration: current };
  const { lastInput, sentences: wanted } = current.brief;
  const old = held?.shown?.lastInput === lastInput ? held.shown : undefined;
  const [isAllClear, wasAllClear] = [current, held?.narration].map(
    (one) => one && ALL_CLEARS.includes(one.rule),
  );
  let sentences = stillTrue(old?.sentences ?? [], current.brief, nowMs);
  const waiting: PlacedSentence[] = [];
  // A fact need not keep its words while it waits. An all-clear, or a sentence that may stay, need only keep its place.
  const waitingKeys = (one: PlacedSentence): string[] => [
    one.topic ?? textOf(one),
    ...(one.mayStay || isAllClear ? [`${one.place} ${isAllClear}`] : []),
  ];
  const sinceMsOf = (one: PlacedSentence): number =>
    Math.min(...waitingKeys(one).map((key) => old?.waitingSinceMs.get(key) ?? nowMs));
  for (const next of wanted.filter((one) => !findSame(sentences, one))) {
    const isReplaced = (one: ShownSentence): boolean => hasSameSubject(one, next) && !findSame(wanted, one);
    const [before, staying] = [old?.sentences.find(isReplaced), sentences.find(isReplaced)];
    const isReworded = next.topic !== undefined && next.topic === before?.topic;
    // The action does not wait, nor do news or new words for a fact whose place has just become empty.
    const isPrompt =
      next === wanted[0] ||
      (before && !staying && (next.mayStay === true || isReworded || (isAllClear && wasAllClear)));
    const settleMs = isPrompt ? 0 : isAllClear && !next.mayStay ? MAX_SETTLE_MS : settleMsOf(next);
    // A sentence in a new place would push out those that are only left to be read.
    const inTheWay =
      before || hasRoom([...sentences, next]) ? staying : sentences.findLast((one) => !findSame(wanted, one));
    const waitMs = Math.max(settleMs, Math.min((inTheWay?.readAtMs ?? 0) - sinceMsOf(next), MAX_WAIT_MS));
    const isViolation = next.violation !== undefined && next.violation !== before?.violation;
    const isUrgent =
      isViolation ||
      (next.isUrgent === true &&
        staying?.mayStay === true &&
        !staying.isUrgent &&
        hasRoom([...sentences.filter((one) => one !== staying), next]));
    if (nowMs - sinceMsOf(next) < waitMs && !isUrgent) waiting.push(next);
    else {
      sentences = sentences.filter((one) => !isReplaced(one));
      const readFromMs = Math.max(nowMs, ...sentences.map(({ readAtMs }) => readAtMs));
      sentences.push({ ...next, readAtMs: readFromMs + readingMs(next) });
    }
  }
  const fits = hasRoom(sentences);
  const stays = ({ place, readAtMs }: ShownSentence): boolean => {
    const next = waiting.find((one) => one.place === place);
    // It leaves no gap before other words for the same harm.
    if (!next) return nowMs < readAtMs && fits;
    return next.mayStay === true || nowMs < readAtMs + (isAllClear ? 0 : MAX_SETTLE_MS);
  };
  sentences = sentences
    .filter((one) => findSame(wanted, one) ?? stays(one))
    .sort((a, b) => a.place - b.place);
  return {
    narration: { ...current, parts: joinSentences(sentences.map(({ parts }) => parts)) },
    shown: {
      lastInput,
      sentences,
      waitingSinceMs: new Map(waiting.flatMap((one) => waitingKeys(one).map((key) => [key, sinceMsOf(one)]))),
    },
  };
}

/** A sentence that has only gained a clause, such as its reason, still says what it did. */
function implies(text: string, shorter: string): boolean {
  return text === shorter || [': ', ', '].some((mark) => text.startsWith(shorter.slice(0, -1) + mark));
}

/** The sentences on screen that may remain there, each in its present place. */
function stillTrue(
  shown: readonly ShownSentence[],
  { sentences, alsoTrue }: Brief,
  nowMs: number,
): ShownSentence[] {
  const hasFaultEnded =
    !sentences[0]?.isOnlyLoad && shown.slice(0, 1).some((action) => !findSame(sentences, action));
  return shown.flatMap((one, index) => {
    const same = findSame(sentences, one);
    // A fact that lapses for a moment does not blink.
    const readAtMs = Math.max(one.readAtMs, index === 0 ? 0 : nowMs + SETTLE_MS);
    if (same) return { ...same, readAtMs };
    // When a fault ends by itself, what was said of its nodes may have become false.
    const isOutdated = hasFaultEnded && index > 0 && one.parts.some(({ link }) => link && 'node' in link);
    return alsoTrue.some((text) => implies(text, textOf(one))) || (one.mayStay && !isOutdated) ? one : [];
  });
}
