import type { EventHandle } from '../../../kernel/index';
import type { ClusterMap } from '../../../patterns/partitioned-log/index';

export type ControllerDisk = {
  map: ClusterMap;
  /** For each topic partition, the epoch in which its leader repeated a request, and the number of repetitions. */
  again: { epoch: number; times: number }[];
  /** For each broker with a replaced disk, the time at which the disk was new. */
  disks: Map<string, number>;
};

export type ControllerState = {
  durable: ControllerDisk;
  /** The brokers that count as alive, and the timers after which they count as dead. */
  alive: Set<string>;
  sessions: Map<string, EventHandle>;
  /** For each topic partition, the last known end offset of its log. */
  ends: number[];
  note: string;
};
