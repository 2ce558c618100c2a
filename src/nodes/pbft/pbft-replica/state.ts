/** The state of a replica node: the replica of the pattern, and the data of its host. */
import type { Asked, Context, Dial, StateChange } from '../../../kernel/index';
import type { News, Replica, TimerName } from '../../../patterns/pbft/index';
import type { LogGrowth } from '../../serving/replica-lag';
import type { PbftMessages } from '../messages';
import type { params } from './params';

export type ReplicaContext = Context<typeof params, PbftMessages>;

/** The last step of a machine, and since when it is in its state. */
export type Stepped = { sinceUs: number; last: StateChange | null };

export type ReplicaState = Replica & {
  /** The last call of each session that has no answer yet. */
  calls: Map<string, Asked<PbftMessages>>;
  timers: Record<TimerName, Dial>;
  growth: LogGrowth;
  roleStep: Stepped;
  /** The phase of the newest number. */
  phaseStep: Stepped & { seq: number };
  /** The latest step of an older number. */
  olderPhaseStep: (Stepped & { seq: number }) | null;
  /** What it did in its last event, for invariants. */
  news: News[];
};
