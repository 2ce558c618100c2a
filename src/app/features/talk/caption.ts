/** Proposes the caption of a slide. Pure. */
import { isRunSlide, type RunSlide, type TalkSlide } from '../../../scenario/formats/talks/talk';
import { TALK_LIMITS } from '../../../scenario/formats/talks/talk-file';

/** As many whole sentences as fit. A first sentence that is too long is cut after a word. */
export function fitCaption(text: string): string {
  const whole = text.replace(/\s+/g, ' ').trim();
  if (whole.length <= TALK_LIMITS.caption) return whole;
  const start = whole.slice(0, TALK_LIMITS.caption + 1);
  return /^.*[.!?]”?(?= )/.exec(start)?.[0] ?? `${start.slice(0, -2).replace(/[,;:]? \S*$/, '')}…`;
}

/** A new moment with the speaker's own texts from the slide that it replaces. */
export function withOwnTexts(moment: RunSlide, replaced: TalkSlide): RunSlide {
  if (!isRunSlide(replaced)) return moment;
  const { caption, autoCaption, notes } = replaced;
  return { ...moment, notes, ...(!autoCaption && { caption, autoCaption }) };
}
