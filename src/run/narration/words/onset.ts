/** Words that tell whether an effect began after the user's action, so that an older one is not blamed on it. */
import { grouped, uncounted } from '../../../nodes/wording/phrases';
import { actionNoun } from '../action-words';
import type { NarrationContext } from '../context';
import type { Total } from '../facts';
import { isSpike } from '../spike';
import type { NarrationPart } from '../narration';
import { running, say } from '../../shared/narration-parts';
import { countWords } from '../../shared/quantities';

export type Tightness = 0 | 1 | 2;

/** All that words may know besides their fact. */
export type Scene = Pick<NarrationContext, 'action' | 'actionUs' | 'session' | 'charts'> & {
  /** What else is told. */
  hasReaction: boolean;
  /** The text is too long: from 1 on, details are left out; at 2 also counts that a chart shows. */
  tightness: Tightness;
};

/** Whether the action came during earlier faults, and the text begins with it or with the end of its spike. */
export function followsOtherFaults({ action: { input, firstFaultUs, healedUs }, actionUs }: Scene): boolean {
  return (
    firstFaultUs < input.atUs && actionUs === (healedUs !== null && isSpike(input) ? healedUs : input.atUs)
  );
}

/**
 * Splits a total into the count that is told first, and the words that follow it, with their leading space. After
 * earlier faults that count is the action's own, if it has any. The words say since when it counts, unless that is plain,
 * and give the larger total that the first chart or the whole run has. While the run plays no total shows that the
 * effect is older than the action, so the words say it.
 */
export function splitTotal(scene: Scene, total: Total): { told: number; period: NarrationPart[] } {
  const [{ action }, { count, sinceAction, own, inAll }] = [scene, total];
  const noun = actionNoun(action, scene.tightness > 0);
  const overall = inAll > count ? running(` (${grouped(inAll)} in all)`) : [];
  const began = action.healedUs === null ? '' : ' began';
  const since = (isOlderToo: boolean): NarrationPart[] =>
    say`${running(' since', isOlderToo ? ' before and after' : ' since')} ${noun}${began}`;
  if (followsOtherFaults(scene)) {
    if (own === 0) return { told: count, period: say` before ${noun}${began}${overall}, not since` };
    if (own === count) return { told: own, period: say`${since(inAll > own)}${overall}` };
    const whole = inAll === count ? 'in all' : 'since the first of these faults';
    return { told: own, period: say`${since(true)}${running(` (${grouped(count)} ${whole})`)}` };
  }
  const isChain = action.firstFaultUs < action.input.atUs;
  if (!isChain && inAll === count && count === sinceAction) return { told: count, period: [] };
  // Without a count, "since" would suggest that it goes on.
  const during = sinceAction > 0 ? ' during and after' : ' during';
  const isOver = action.healedUs !== null && action.alsoOpen.length === 0 && count > sinceAction;
  if (!isChain)
    return {
      told: count,
      period: say`${isOver ? say`${running(' since', during)} ${noun}${running(began)}` : since(inAll > count)}${overall}`,
    };
  const sinceFirst = ` since the first ${inAll > count ? 'of these faults' : 'fault'}`;
  return {
    told: count,
    period: say`${running(sinceFirst, isOver ? `${during} the faults` : sinceFirst)}${overall}`,
  };
}

/** `3 reads were stale`. While the run plays, that is `reads were stale`. */
export function countPart(count: number, one: string, many = `${one}s`): NarrationPart {
  return running(countWords(count, one, many), uncounted(count, one, many));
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
    .replace(/ (?:is|are)\b|(?= (?:waits?|needs?|has|have|fires?|counts?)\b(?! been))/, '$& still')
    .replace(' yet', '');
}
