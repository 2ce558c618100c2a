export type PhotoStoreState = {
  /** The sizes of each photo whose original is stored, the newest last. */
  durable: Map<number, number>;
};
