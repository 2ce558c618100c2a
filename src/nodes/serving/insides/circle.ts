/** The instrument *circle*: the members of a group, and the messages between them. */

/** `fault`: the user has caused it. */
export type CircleTone = 'calm' | 'good' | 'warns' | 'hurts' | 'fault';

export type Circle = {
  is: 'circle';
  /** Clockwise from the top. `isSubject`: the colours of the others tell what they believe of it. */
  members: readonly { name: string; tone: CircleTone; isSubject?: boolean; isDown?: boolean }[];
  arrows: readonly { from: string; to: string; tone: CircleTone }[];
  /** Beside the circle, the most important first. One with a count has a dot, and one with `isArrow` an arrow. */
  lines: readonly { count?: number; isArrow?: boolean; says: string; tone: CircleTone }[];
};
