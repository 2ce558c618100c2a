import type { EventHandle } from '../../../kernel/index';

export type RegionUsersState = {
  /** The region of each user; empty before the first answer. */
  addresses: string[];
  /** The user who sends the next request. */
  turn: number;
  arrival: EventHandle;
};
