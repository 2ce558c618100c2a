import type { Asked, Context, EventHandle } from '../../../kernel/index';
import type { ConsumerGroup, GroupRules } from '../../../patterns/partitioned-log/index';
import type { LogMessages } from '../messages';
import type { coordinatorParams } from './params';

export type JoinRequest = Asked<LogMessages, 'join'>;
export type CoordinatorContext = Context<typeof coordinatorParams, LogMessages>;

export type CoordinatorState = {
  durable: {
    /** Members, owners and offsets; null until the number of partitions is known. */
    group: ConsumerGroup | null;
    /**
     * For each member, the number of its last commit. An older commit that arrives late is ignored, even after a
     * crash.
     */
    lastCommits: Map<string, number>;
  };
  /** Join requests that wait for the other members. */
  waiting: JoinRequest[];
  /** By member id, the timer after which it is removed. */
  sessions: Map<string, EventHandle>;
  /** The timer for the end of the wait for members, and whether the group was empty before. */
  round: EventHandle;
  opening: boolean;
  /** The end offset of each topic partition, as far as the controller knows. */
  ends: number[];
  /** After this time they are too old to measure the lag by. */
  endsUntilUs: number;
  /** Number of times that a user has reset the offsets. */
  replays: number;
  note: string;
};

export function rulesOf({ params }: CoordinatorContext): GroupRules {
  const { assignor, rebalance, checksGeneration } = params;
  return { assignor, cooperative: rebalance === 'cooperative', checksGeneration };
}

/** The number of records that are written but not committed by the group; NaN while it is unknown. */
export function lagOf({ durable, ends, endsUntilUs }: CoordinatorState, nowUs: number): number {
  const committed = durable.group?.committed ?? [];
  const lag = ends.reduce(
    (sum, end, place) => sum + Math.max(0, end - Math.max(0, committed[place] ?? 0)),
    0,
  );
  // A controller that has restarted gives 0 until the leader of a partition reports to it.
  const isKnown = nowUs <= endsUntilUs && ends.every((end, place) => end > 0 || (committed[place] ?? 0) <= 0);
  return isKnown ? lag : NaN;
}
