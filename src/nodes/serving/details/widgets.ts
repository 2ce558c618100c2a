/** What an opened card shows, as plain data. No widget knows a kind or a lab. This file has only types. */
import type { Attempts } from './attempts';
import type { Circle } from './circle';
import type { Coins } from './coins';
import type { Crowd } from './crowd';
import type { Gates } from './gates';
import type { Lease } from './lease';
import type { Log } from './log';
import type { Screen } from './screen';
import type { Seats } from './seats';
import type { Slots } from './slots';
import type { Lanes, Parts, Race, Shares } from './tries';
import type { Values } from './values';
import type { Vessel } from './vessel';

/** Each is drawn by the folder of its name in `app/diagram/widgets`. */
export type Widget =
  // One in a line, in the order of the alphabet.
  | Attempts
  | Circle
  | Coins
  | Crowd
  | Gates
  | Lanes
  | Lease
  | Log
  | Parts
  | Race
  | Screen
  | Seats
  | Shares
  | Slots
  | Values
  | Vessel;

/** A request, message or item with an identity. It looks the same on a wire and in every widget. */
export type Item = {
  id: number | string;
  /** Its key, token or try, in at most 18 letters. */
  text: string;
  /**
   * `repeat`: a retry, a hedge or a needless load. `gone`: its caller has given up. `wrong`: it does harm. `note`: it is
   * no traffic. `dim`: it matters little.
   */
  look: 'asks' | 'answers' | 'repeat' | 'gone' | 'wrong' | 'refused' | 'failed' | 'note' | 'dim';
  /** The number of its sender among those that are told apart. It gives the colour, so `text` must name the sender. */
  who?: number;
};

/** `hurts`: somebody is harmed. `warns`: no reserve is left. */
export type Stress = 'calm' | 'warns' | 'hurts';

/** A number with its words: `50`, `answers/s for nobody`. */
export type LabelledValue = { value: number | string; says: string; stress?: Stress };

/** The last messages that went over one way of a link, the oldest first. `isOnIt`: where wires cross, they lie on theirs. */
export type Wire = {
  isOnIt?: true;
  from: string;
  to: string;
  items: readonly Item[];
  said?: LabelledValue;
};

/** Words along the lower edge of a card, from the longest to the shortest. `off`: the place of a defence that is not there. */
export type Strip = { is: 'off' | 'on' | 'costs'; says: readonly string[] };

export type CardDetail = {
  /** It stands before an id that says little: `lock server`. */
  noun?: string;
  strip?: Strip;
  /** Its role, in place of the settings. */
  chip?: string;
  /** The settings that matter, in a few words: `8 places, evicts by LRU`. */
  setting?: string;
  said?: LabelledValue;
  /** The case that the card follows. */
  follows?: string;
  widgets: readonly Widget[];
};
