/**
 * The content of an expanded node card, as plain data: a header and widgets, which are small visualisations such as a
 * queue or a log. Widgets are generic, and depend on no kind or lab. This file has only types.
 */
import type { Glyph } from '../index';
import type { Attempts } from './attempts';
import type { Circle } from './circle';
import type { Coins } from './coins';
import type { Crowd } from './crowd';
import type { Gates } from './gates';
import type { Keymap } from './keymap';
import type { Lease } from './lease';
import type { Limits } from './limits';
import type { Log } from './log';
import type { Records } from './records';
import type { Screen } from './screen';
import type { Seats } from './seats';
import type { Slots } from './slots';
import type { Lanes, Parts, Race, Shares, Waits } from './tries';
import type { Values } from './values';
import type { Vessel } from './vessel';

/** All widgets. Each is drawn by a folder in `drawing/widgets`; the file of its type says what it shows. */
export type Widget =
  // One per line, in alphabetical order.
  | Attempts
  | Circle
  | Coins
  | Crowd
  | Gates
  | Keymap
  | Lanes
  | Lease
  | Limits
  | Log
  | Parts
  | Race
  | Records
  | Screen
  | Seats
  | Shares
  | Slots
  | Values
  | Vessel
  | Waits;

/** A request, message or entry with a stable id. It looks the same on a link and in every widget. */
export type Item = {
  id: number | string;
  /** Its label, such as a key, token or attempt number; at most 18 characters. */
  text: string;
  /**
   * Its style:
   * - `asks`, `answers`: a request, a response.
   * - `refused`, `failed`: it was rejected, it failed.
   * - `repeat`: a retry, a hedge or a redundant load.
   * - `gone`: its caller has given up.
   * - `wrong`: it does damage.
   * - `note`: it is not request traffic.
   * - `dim`: it is unimportant.
   */
  look: 'asks' | 'answers' | 'repeat' | 'gone' | 'wrong' | 'refused' | 'failed' | 'note' | 'dim';
  /** The index of its sender, which selects the colour. `text` must also name the sender, as colour is not enough. */
  who?: number;
};

/** Severity. `calm`: healthy. `warns`: no headroom is left. `hurts`: users are affected. */
export type Stress = 'calm' | 'warns' | 'hurts';

/** A number with its label (`says`): `50`, `answers/s for nobody`. */
export type LabelledValue = { value: number | string; says: string; stress?: Stress };

/** A sample of the latest messages in one direction of a link, oldest first. */
export type Wire = {
  /** Draws only the last message, on the link and not beside it. Use it where links cross. */
  isOnIt?: true;
  from: string;
  to: string;
  items: readonly Item[];
  /** A number to show at the link. */
  said?: LabelledValue;
};

/**
 * A banner at the bottom of a card about a protection, such as a retry budget: it is `off`, is `on`, or `costs`
 * something. `says` lists alternative texts, longest first; the first that fits is shown.
 */
export type Strip = { is: 'off' | 'on' | 'costs'; says: readonly string[] };

/** Everything that an expanded card shows. */
export type CardDetail = {
  /** The one member that the card of a group shows. A fault that is aimed at the card hits it first. */
  member?: string;
  /** A noun to put before a node id that does not explain itself: `lock server`. */
  noun?: string;
  strip?: Strip;
  /** The node's role, such as leader. It is shown as a chip in place of `setting`. */
  chip?: string;
  /** The settings that matter, in a few words: `8 places, evicts by LRU`. */
  setting?: string;
  /** The headline number. */
  said?: LabelledValue;
  /** Describes the example that the card follows, such as one request. */
  follows?: string;
  /** When that example began and ended. `untilUs` is left out while it goes on. */
  period?: { fromUs: number; untilUs?: number };
  /** What a dead node is, what it was for and what it has lost. The run sets it. */
  dead?: { title: string; glyph: Glyph; purpose: string; loss: string };
  widgets: readonly Widget[];
};
