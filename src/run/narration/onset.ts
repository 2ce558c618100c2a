/** Words that tell whether an effect began after the user's action, so that an older one is not blamed on it. */
import { uncounted } from '../../nodes/serving/phrases';
import type { NarrationPart } from './narration';
import { say } from '../shared/narration-parts';

/** How much of a total was counted before the action, and how much since. */
export interface Growth {
  before: number;
  since: number;
}

/** What was counted since the action, without its number: `reads were stale`, `another read was stale`. */
export function growthWords({ before, since }: Growth, one: string, many: string): string {
  if (before <= 0) return uncounted(since, one, many);
  return since === 1 ? `another ${one}` : `more ${many}`;
}

/** Marks a clause in the past tense as older than the action. */
export function earlier([first, ...rest]: readonly NarrationPart[]): NarrationPart[] {
  const text = first.link
    ? first.text
    : first.text.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase());
  return say`earlier, ${{ ...first, text }}${rest}`;
}

/** Marks the words of a gauge, such as `calls are queued`, as older than the action. */
export function still(words: string): string {
  return words
    .replace(/ (?:is|are)\b|(?= (?:waits?|needs?|has|have|fires?|counts?)\b)/, '$& still')
    .replace(' yet', '');
}
