/** The types that views and claims read of quorum stores. Types only. */

export type Scoreboard = { name: 'scoreboard'; ask: null; picture: readonly StoreScore[] };

/** The answers of one store. */
export type StoreScore = {
  /** The group of its nodes. */
  store: string;
  /** Links between its nodes are cut now. */
  split: boolean;
  sides: readonly SideScore[];
  /** Answers without a mark that contradict earlier ones. */
  anomalies: number;
  /** Answers with the mark that they may be old, and how many of them were old. */
  marked: number;
  markedOld: number;
  /** Keys that were written on both sides of a partition, and how many of them are settled. */
  conflicts: number;
  settled: number;
};

/** Operations of the client on one side of a store. */
export type SideScore = {
  /** The id of the client without its store: `north` of `north-cp`. */
  side: string;
  asked: number;
  answered: number;
  /** Operations during a partition of the store. */
  askedSplit: number;
  answeredSplit: number;
};
