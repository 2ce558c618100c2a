import { int, real, ref } from '../../../kernel/index';

export const crowdParams = {
  gateways: ref({ title: 'Gateways', help: 'The group that holds the connections.' }),
  clients: int({
    title: 'Clients per group',
    help: 'At the start they are spread evenly over the gateways.',
    unit: 'clients',
    min: 0,
    max: 10_000,
    default: 1000,
    restarts: true,
  }),
  jitterSec: real({
    title: 'Jitter',
    help: 'A client waits a random time up to this before it reconnects.',
    unit: 's',
    min: 0,
    max: 120,
    default: 0,
    low: 'all clients reconnect at the same moment.',
    high: 'clients stay offline although the gateway has capacity.',
  }),
  heartbeatSec: real({
    title: 'Client heartbeat interval',
    help: 'The time between two heartbeats. A client detects a dead gateway only at its next one.',
    unit: 's',
    min: 0,
    max: 120,
    default: 30,
  }),
};

/** The clients at one gateway. `taken` includes those that wait for their handshake. */
type Share = { gateway: string; round: number; taken: number; open: number; unanswered: number };
export type Due = { first: number; again: number };

export type CrowdState = {
  clients: number;
  shares: Share[];
  /** The place of the share to which clients connect. */
  target: number;
  /** The gateways that have failed since all clients were last online. */
  failed: Set<string>;
  /** It has started without connections, and is not online yet. So it has no reason to prefer a gateway. */
  isNew: boolean;
  /** The last attempt to connect was refused, at least in part. */
  isRefused: boolean;
  /** By the end of their 100 ms: the clients that connect then. */
  due: Map<number, Due>;
};

export function offlineOf({ clients, shares }: Readonly<CrowdState>): number {
  return shares.reduce((sum, { open }) => sum - open, clients);
}
