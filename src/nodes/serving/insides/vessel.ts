/** The instrument *vessel*: something that fills and drains. */
import type { Piece } from './instruments';

export type Vessel = {
  is: 'vessel';
  /** `retry budget`. */
  name: string;
  holds: 'tokens' | 'items';
  /** The defence is switched off. The vessel is the place where it will stand. */
  isOff?: boolean;
  /** It may have a part of a token. */
  level: number;
  limit: number | null;
  /** How it fills: `10 requests earn a token`. */
  refill?: string;
  /** How it drains: `a retry costs one`. */
  drain?: string;
  /** The oldest first. */
  items?: readonly Piece[];
};
