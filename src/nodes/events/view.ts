/** The data of event stores and their readers that views may read. This file has only types. */

export type EventStream = { name: 'event-stream'; ask: StreamAsk; picture: StreamPicture | ReaderPicture };

/** The requested part of a stream of events, and the version up to which its events are added up. */
export type StreamAsk = {
  /** For a stream that does not exist, such as '', the first stream is used. */
  stream: string;
  /** First version of the part; null for the part that ends with the newest event. */
  from: number | null;
  count: number;
  /** The version or time up to which the events are added up; null for the newest. */
  at: { version: number } | { us: number } | null;
};

/** An event store at this moment: its streams, a part of one of them, and the state of that one at a version. */
export type StreamPicture = {
  role: 'store';
  streams: readonly { id: string; version: number }[];
  stream: string;
  lastVersion: number;
  newestSchema: number;
  events: readonly EventView[];
  /** Versions with a snapshot. */
  snapshots: readonly number[];
  state: FoldedState;
};

export type EventView = {
  version: number;
  position: number;
  atUs: number;
  type: string;
  schema: number;
  text: string;
  /** The text in the old schema at the place of `text`, or empty. */
  written: string;
  command: number;
  /** The change of the balance with its sign, empty for none; and the balance after the event. */
  change: string;
  balance: string;
};

/** The state at a version. `before` is the value of each field one event earlier. */
export type FoldedState = {
  version: number;
  atUs: number | null;
  fields: readonly { name: string; value: string; before: string }[];
  /** The version of the snapshot from which the replay begins, 0 for none, and the number of replayed events. */
  snapshot: number;
  replayed: number;
};

/** The versions that a projection or a service has reached in its streams. */
export type ReaderPicture = { role: 'reader'; versions: Readonly<Record<string, number>> };
