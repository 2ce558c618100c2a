/** One updater in a round. */
type Updater = {
  request: number;
  failed: number;
  /** Its last backoff. */
  waitUs: number;
};

export type UpdatersState = {
  round: number;
  startedAtUs: number;
  writes: number;
  updaters: Updater[];
  left: number;
  /** The next round is due and waits for the end of the current one. */
  due: boolean;
  /** Number of acknowledged updates since the start. */
  acknowledged: number;
  note: string;
};
