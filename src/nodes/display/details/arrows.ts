/** The messages of the followed case, as labelled arrows between cards. This file has only types. */
import type { Item } from './widgets';

export type Arrow = {
  /** Ids of nodes, or of groups that are one card. */
  from: string;
  to: string;
  /** What it carries. Shorter wordings follow after a `|`. */
  text: string;
  look: Item['look'];
  /** The number of its sender, which gives the colour. */
  who?: number;
  /** It stands for a flood of messages, and is thick. */
  isHeavy?: boolean;
  /**
   * `lost`: it ends in a cross, which is pink unless its look is `dim`. `turned-back`: it bounces off the receiver.
   * Left out, it has arrived.
   */
  fate?: 'on-its-way' | 'lost' | 'turned-back';
  /** It is lost at a partition, which is drawn halfway. */
  isCut?: boolean;
  /** When it was sent, where that is not within the `period` of its card. */
  sentUs?: number;
  /** Why it was sent, or what became of it. Shorter wordings follow after a `|`. */
  note?: string;
  /** Its number in the order of events. */
  order?: number;
  /** Its place along the edge of the cards, from 0 to 1. Arrows without one are spread evenly. */
  at?: number;
  /** The same between cards that stand one above the other. */
  across?: number;
  /** It is one of several from a tall card to a column at its right, and starts as near to its target as it can. */
  fansOut?: true;
};
