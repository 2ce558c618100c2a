/** The input and the parts of the picture of a system. All lengths are CSS pixels at zoom 1. */
import type { Box, Curve } from '../canvas/geometry';

export interface PictureNode {
  id: string;
  /** Members of one group may be drawn as one thing. A node that stands alone has none, or its own id. */
  group?: string;
  /** The place in the lab's data, or given by the user. Only the order counts. */
  at: readonly [x: number, y: number];
  isSource: boolean;
  present: boolean;
  /** Its card is opened, with these shares of the width and of the height of its lane. */
  opened?: {
    wide: number;
    high: number;
    isSpare?: boolean;
    apart?: number;
    below?: number;
    hasLanes?: boolean;
  };
}

/** A way that messages take. The two ways between the same nodes are one line; first comes that of who asks. */
export interface PictureLink {
  from: string;
  to: string;
}

export interface Room {
  /** Ids of nodes or groups, when there is room for one lane only: the cards stand in it in this order. */
  lane?: readonly string[];
  /** Ids of nodes or groups in each lane, where the lab decides that. */
  columns?: readonly (readonly string[])[];
  width: number;
  height: number;
  /** Lanes are rows, the picture may be higher than the room, and no action bar stands at the cards. */
  isPhone: boolean;
  /** Kept free at the lower left, for the quiet buttons. */
  corner?: { width: number; height: number };
}

/**
 * The amount that a card says. `full`: name, state, number, meters. `plain`: meters only where they fit.
 * `line`: name and state beside the number.
 * `tile`: all below one another. `name`: name and state only. `grid`: a cell of a folded team, with name and
 * number. `team`: one card for the whole team, which names the worst of its members.
 * `opened`: the widgets of its detail.
 * A source has two numbers, which are large from 118 px of height on.
 */
export type Level = 'full' | 'plain' | 'line' | 'tile' | 'name' | 'grid' | 'team' | 'opened';

export interface Card extends Box {
  /** Id of its node, or of its group when it stands for several nodes. */
  id: string;
  level: Level;
  nodes: readonly string[];
  /** The place of the action bar. Null when there is none at the card. */
  bar: Box | null;
}

/** A group that is drawn as one thing, with its cards inside. */
export interface Frame extends Box {
  group: string;
  nodes: readonly string[];
  /**
   * A ring is the ellipse in this box, through the middles of its cards; a grid is the box. `open` is the grid of a
   * folded group that the user has opened, with its name on top.
   */
  shape: 'ring' | 'grid' | 'open';
}

export interface Line {
  /** Ids of the cards or groups at its ends. */
  ends: readonly [string, string];
  curves: readonly Curve[];
}

export interface Picture {
  cards: readonly Card[];
  frames: readonly Frame[];
  /** Only where systems stand side by side. Their cards have fixed places. */
  headings?: readonly (Box & { title: string; says: string })[];
  lines: readonly Line[];
  /**
   * By index of the links given: the curves that its messages follow, one after the other. Null while one of its ends is
   * absent, or both are in one folded team.
   */
  ways: readonly (readonly Curve[] | null)[];
  width: number;
  height: number;
  /** Only the links in `lines` are drawn. The messages of the others fly without one. */
  isSparse?: true;
  /** The cards do not fit the room even with all teams folded. */
  pans: boolean;
}
