/** What a run has counted since the user's latest action. */
import type { ErrorReason } from '../../metrics/signals';
import type { Reaction } from './reactions';
import type { Reason } from './reasons';

interface RowBase {
  /** Rows with the same topic count the same thing. Runs are compared topic by topic. */
  topic: string;
  count: number;
  fromUs: number;
  toUs: number;
  /** The id of the fault that was recorded with it; empty for none. */
  fault: string;
}

/** The nodes for which `{me}` and `{it}` stand in a text. */
export interface Template {
  text: string;
  me: readonly number[];
  it: readonly number[];
}

export interface RequestRow extends RowBase, Template {
  type: 'requests';
  outcome: ErrorReason | 'degraded' | 'slow';
  basis: Reason['basis'];
  /** The group of clients, if the charts leave it out; otherwise empty. */
  others: string;
  /** The number of one of the requests, and when it was chosen. */
  example: number;
  exampleUs: number;
  /** When the latest of them began. */
  lastStartUs: number;
}

/** The growth of a meter. `meter` is its index. */
export interface GrowthRow extends RowBase {
  type: 'growth';
  meter: number;
}

/** A level that was unusually high. Its count is the peak. */
export interface LevelRow extends RowBase {
  type: 'level';
  meter: number;
  /** Its value at the action, if it was high already; otherwise 0. */
  base: number;
  /** The node that held all of it at the peak; −1 for none. */
  holder: number;
  /** For how many samples each reason was given while it did not fall. */
  reasons: Readonly<Record<string, number>>;
}

export interface ViolationRow extends RowBase {
  type: 'violation';
  /** The index of the invariant, and its own words. */
  invariant: number;
  text: string;
  event: number;
}

/** What the system did by itself. */
export interface ReactionRow extends RowBase, Template {
  type: 'reaction';
  sort: Reaction['sort'];
}

export type Row = RequestRow | GrowthRow | LevelRow | ViolationRow | ReactionRow;

export interface Tally {
  rows: Map<string, Row>;
  /** By meter: its value at the last sample, and at the action. */
  values: number[];
  firstValues: readonly number[];
  /** The indices of all invariants that are violated, also since earlier. */
  violated: number[];
  succeeded: number;
  /** By fault: the number of messages that it has dropped. */
  dropped: Map<string, number>;
}

export function createTally(values: readonly number[], violated: number[]): Tally {
  return {
    rows: new Map(),
    values: [...values],
    firstValues: values,
    violated,
    succeeded: 0,
    dropped: new Map(),
  };
}

/** Adds to the row with this key. `first` is the row if there is none yet, with a count of 0. */
export function addTo<R extends Row>({ rows }: Tally, key: string, by: number, first: R): R {
  const row = (rows.get(key) ?? first) as R;
  rows.set(key, row);
  row.count += by;
  row.toUs = first.toUs;
  if ('me' in row && 'me' in first) {
    row.me = union(row.me, first.me);
    row.it = union(row.it, first.it);
  }
  return row;
}

export function union(a: readonly number[], b: readonly number[]): readonly number[] {
  return b.every((one) => a.includes(one)) ? a : [...new Set([...a, ...b])].sort((x, y) => x - y);
}

export function isFailure(row: Row): row is RequestRow & { outcome: ErrorReason } {
  return row.type === 'requests' && row.outcome !== 'degraded' && row.outcome !== 'slow';
}

/** Whether the fault that was recorded with a row is its reason. Such a row needs no other evidence. */
export function isDirect(row: Row): boolean {
  return row.type === 'requests' && row.basis === 'fault';
}
