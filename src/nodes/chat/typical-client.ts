/** One typical client of those that a stopped gateway has cut off: two thirds of them are back before it. */
import { stateOf, type SeenNode } from '../../kernel/index';
import { offlineOf } from './chat-crowd/state';
import { CHAT_CROWD } from './kinds';

export interface TypicalClient {
  /** The clients that a gateway holds, and those of them that come back after this one. */
  share: number;
  behind: number;
  isOffline: boolean;
  /** Its next attempt; left out while one is under way. */
  next?: { atUs: number; isAgain: boolean };
  /** The last response to an attempt was a rejection. */
  isRejected: boolean;
  /** The gateway that it turns to. */
  gateway: string;
}

export function typicalClient(nodes: readonly SeenNode[]): TypicalClient | undefined {
  const crowds = nodes.flatMap((node) => stateOf(node, CHAT_CROWD) ?? []);
  const gateway = crowds.at(0)?.shares.at(crowds[0].target)?.gateway;
  if (gateway === undefined) return undefined;
  const share = crowds.reduce((sum, { clients, shares }) => sum + Math.ceil(clients / shares.length), 0);
  const behind = Math.floor(share / 3);
  let later = 0;
  const due = crowds
    .flatMap((crowd) => [...crowd.due])
    .sort(([a], [b]) => b - a)
    .find(([, { first, again }]) => (later += first + again) > behind);
  return {
    share,
    behind,
    gateway,
    isRejected: crowds.some(({ isRefused }) => isRefused),
    isOffline: crowds.reduce((sum, crowd) => sum + offlineOf(crowd), 0) > behind,
    next: due && { atUs: due[0], isAgain: due[1].again > 0 },
  };
}
