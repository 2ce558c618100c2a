/** Proposes the caption of a slide. Pure. */
import { TALK_LIMITS } from '../../../scenario/formats/talks/talk-file';

/** As many whole sentences as fit. A first sentence that is too long is cut after a word. */
export function fitCaption(text: string): string {
  const whole = text.replace(/\s+/g, ' ').trim();
  if (whole.length <= TALK_LIMITS.caption) return whole;
  const start = whole.slice(0, TALK_LIMITS.caption + 1);
  return /^.*[.!?]”?(?= )/.exec(start)?.[0] ?? `${start.slice(0, -2).replace(/[,;:]? \S*$/, '')}…`;
}
