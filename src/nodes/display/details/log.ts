/** The widget *log*: numbered entries, in rows that share their columns or as a list. */
import type { LabelledValue, Stress } from './widgets';

export type LogEntry = {
  /** Its position. Neighbours differ by one, so that what is left out can be counted. */
  at: number;
  /** Its position when left out. A shorter wording may follow a `|`. */
  text?: string;
  /** In a list, small words before the text and words at the right: `#91`, `€30`. */
  small?: string;
  end?: string;
  /** In a list, a fencing token. */
  token?: number;
  /** It gives the colour. */
  term?: number;
  /**
   * `fresh`: it has just come, or the story is about it. `tentative`: it may be taken back. `due`: another log has it, and
   * this one will get it. `late`: it came later than usual. `harm`: it does harm or is lost. `gap`: it will never come.
   * `good`: a defence has done its work. `waits`: somebody waits for it.
   */
  state: 'settled' | 'fresh' | 'tentative' | 'due' | 'late' | 'harm' | 'gap' | 'good' | 'waits';
  /** In a row, it stands for very many entries, which are drawn as ticks. */
  isMany?: boolean;
  /** Inside `loops`, it is struck out, and omitted where room is short. */
  isOverwritten?: boolean;
  /** It has a ring, and stays in sight. */
  isFollowed?: boolean;
};

export type LogRow = {
  /** It stands at the left, where a card has several rows. */
  name?: string;
  entries: readonly LogEntry[];
  /** It stands in a place of its own while the row has no entry. */
  empty?: string;
  /** It stands at the right: `2`, `behind`. */
  said?: LabelledValue;
  /** In place of `said`: of `size` replicas, how many can acknowledge a write, and how many have to. */
  acks?: { size: number; reached: number; needed: number };
  /** A bracket below some positions, with its words from the longest to the shortest. */
  note?: {
    from: number;
    to: number;
    words: readonly string[];
    stress?: Stress;
    /** It lasts only a moment, so it is left out while the run plays fast. */
    isPassing?: boolean;
  };
  /** The sets that its entries belong to, as named loops that overlap around them. A `gap` is dashed. */
  loops?: { left?: LogStep; right?: LogStep };
  /** The row is a defence that is switched off. These words stand in its place, from the longest to the shortest. */
  off?: readonly string[];
};

export type LogRows = {
  is: 'log';
  form: 'row';
  /** Logs of one group share their columns, also across cards. */
  group?: string;
  rows: readonly LogRow[];
  /** The first column of the group is as wide as so many others, where there is room. */
  firstWide?: number;
  /** The columns of the group end at the latest such position, however long its logs are. */
  until?: number;
  /** The group has at most so many columns, and so wider cells. */
  most?: number;
  /** A line through all rows, before this position. */
  bookmark?: { at: number; says: string };
  /** Positions that stay in sight while the log grows, the most important first. */
  keep?: readonly number[];
};

/** Words in a box, with a shorter wording after a `|`. */
export type LogStep = Pick<LogEntry, 'state'> & { text: string };

export type LogList = {
  is: 'log';
  form: 'list';
  /** It stands above the entries: `idempotency keys`. */
  name?: string;
  /** The oldest first. Those in between may be left out. */
  entries: readonly LogEntry[];
  /** The length of the list, where it goes on beyond `entries`. What is not drawn is counted. */
  total?: number;
  /** The end that stays in sight; the newest when left out. */
  shows?: 'oldest' | 'newest';
  /** At most so many entries are shown. */
  most?: number;
  /** The entries spread over the whole height, so that each stands beside its arrows. */
  isSpread?: true;
  /** It stands in place of no entries. */
  empty?: string;
  /** Of `size` replicas, how many the node believes that it reaches, how many of those it does, and how many it needs. */
  quorum?: { size: number; believed: number; reached: number; needed: number };
  /** What the node did before and after it looked at the list. */
  above?: LogStep & Pick<LogEntry, 'end'>;
  below?: LogStep & Pick<LogEntry, 'end'>;
  /** In a high card these two are level with the arrows that have such an `at`. */
  levels?: readonly [above: number, below: number];
  /** A defence that is switched off, as a dashed place below the entries: `No fence`, `tokens are not checked`. */
  off?: { name: string; says?: string };
  /** It stands at the bottom. */
  said?: LabelledValue;
};

export type Log = (LogRows | LogList) & {
  /** Only in a log whose entries belong to the card's example: what free play shows while there is none. */
  idle?: LogRows | LogList;
};

/** For the head of a card whose log has the number that matters. */
export const NO_NUMBER: LabelledValue = { value: '', says: '' };

/** A bracket from the first to the last entry with a state; none without such an entry. */
export function noteOver(
  entries: readonly LogEntry[],
  state: LogEntry['state'],
  words: readonly string[],
  stress?: Stress,
): LogRow['note'] {
  const found = entries.filter((one) => one.state === state);
  return found.length > 0 ? { from: found[0].at, to: found[found.length - 1].at, words, stress } : undefined;
}

/** The positions that show where something begins: its first three, and the two before them. */
export function keptAround(first: number | undefined): number[] {
  return first === undefined ? [] : [0, -1, 1, 2, -2].map((step) => first + step);
}
