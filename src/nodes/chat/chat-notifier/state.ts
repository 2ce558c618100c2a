export type NotifierState = {
  online: Map<number, { room: number; atUs: number }>;
  hasReadLast: boolean;
  /** At the last message it knew of nobody who is online. */
  isBlind: boolean;
};
