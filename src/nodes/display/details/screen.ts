/** The widget *screen*: what one person sees on a phone. Alone in an upright card, it makes the card a phone. */
import type { Names } from './contract';
import type { Stress } from './widgets';

export type ScreenItem = {
  /** It tells an item that moves from a new one. */
  id?: number | string;
  /** `value` has large words. `hole` is what the person should have and has not. */
  form: 'row' | 'value' | 'bubble' | 'photo' | 'hole';
  text: string;
  /** It replaces a text that lasts only a moment, while the run plays fast. It must be true too. */
  whileFast?: string;
  /** Above the text of a value or a bubble, and below that of a row or a hole. */
  small?: string;
  /** Below the text of a value, and at the right of the others. */
  end?: string;
  /** A value that is all that the screen is about has the largest words. */
  isLarge?: boolean;
  /** A value that is a time has a bar. This part of it, from 0 to 1, was spent waiting. */
  waited?: number;
  /** `own`: a bubble that the person has sent. */
  state?: 'harm' | 'waits' | 'good' | 'own';
};

export type Screen = {
  is: 'screen';
  /** Whether any request succeeds now. The metrics below the phone lag, and are omitted while they say the opposite. */
  isServed?: boolean;
  /** `Your statement`. */
  title: string;
  /** `one of 20 customers`. */
  who: string;
  /** The node whose user it is, where that is not the node of the card. Empty for a node whose name says nothing. */
  of?: string;
  /** What is wrong with the phone: `offline`. */
  status?: string;
  /** At most four, the oldest first. Where room is short, those that show damage and the newest stay. */
  items: readonly ScreenItem[];
  /** `calm` is good news. */
  verdict?: { text: string; stress: Stress };
};

/** The number of a write in the lab's words: with `€#` as its word `value`, 58 is `€58`. */
export function valueWords({ words }: Names, number: number): string {
  return (words?.value ?? 'v#').replace('#', String(number));
}
