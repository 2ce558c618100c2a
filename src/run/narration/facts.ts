/** What the narration can tell, as data. `measure/` finds facts, `ranking.ts` chooses, and `words/` tells them. */
import type { Impact } from '../../kernel/metrics/harm';
import type { Wait } from '../../nodes/display/index';
import type { ErrorReason, Signals } from '../metrics/signals';
import type { CommonCause } from '../why/common-cause';
import type { NarrationPart, NarrationTone } from './narration';

/** The growth of counters since the first fault, since the action, and since the run's first input. */
export interface Total {
  count: number;
  sinceAction: number;
  /** Since the start of the action, also after its end. */
  own: number;
  inAll: number;
}

export interface Errors extends Total {
  /** Each reason is the one that all those errors share, or else `failed`. */
  reason: ErrorReason;
  ownReason: ErrorReason;
  quietUs: number;
  /** Only successes have followed for a while, in each class of requests. That is less than a proof of recovery. */
  haveStopped: boolean;
  /** They are as frequent as in the baseline. */
  isUsual: boolean;
}

/** The requests of some clients, in the windows of the charts. */
export interface Requests {
  clients: readonly string[];
  /** The clients or their groups; empty when they are all the clients, or some are not on screen. */
  names: readonly string[];
  isAll: boolean;
  /** They are the clients that the standard charts count. */
  isCharted: boolean;
  /** When the oldest request was sent that may have been in flight at the first fault. */
  fromUs: number;
  now: Signals;
  baseline: Signals;
  /** How long a response may normally take. */
  expectedMs: number;
  errors: Errors | null;
}

/** `isNew`, here and below: it began after the action, and so may be its effect. */
export type RequestFact = { requests: Requests } & (
  | { kind: 'outage'; isNew: boolean }
  | { kind: 'errorCount' | 'usualErrors' | 'tooEarly' | 'succeeding' }
  /** `mostHang`: more requests hang than have timed out yet. */
  | { kind: 'errors'; mostHang: boolean }
  /** Clients that the charts do not count. */
  | { kind: 'othersFail'; isOutage: boolean }
  /** Requests wait much longer than usual; when `stalled`, none succeeds. */
  | { kind: 'pending' | 'stalled'; isNew: boolean }
  /** Errors have paused without a success since, or without enough successes to be sure. */
  | { kind: 'unconfirmed' }
  | { kind: 'unproven'; failing: { type: string; group: string | null; succeeding?: string } | null }
  | { kind: 'errorsStopped'; without?: string }
  | { kind: 'noErrors'; isSure: boolean; reason?: NarrationPart[] | null }
  | { kind: 'idle'; isTrafficOff: boolean }
  | { kind: 'fallbacks'; total: Total; isNew: boolean }
  | { kind: 'latency'; key: 'p50Ms' | 'p99Ms'; isNew: boolean }
  /** `lacksClients`: some have stopped, and the others are as fast as they were. */
  | { kind: 'throughput'; isNew: boolean; lacksClients: boolean }
);

/** The value of a gauge, or the growth of counters. Its `shares` say where it is, if cards show that. */
export interface Amount extends Total {
  harm: Impact;
  /** The full names of the metrics that are added up. */
  sources: readonly string[];
  isGauge: boolean;
  /** What the baseline predicts. */
  usual: number;
  /** Set if its counters also grew in the baseline: whether they have grown clearly faster since. */
  exceedsUsual?: boolean;
  isNew: boolean;
  shares: readonly { id: string; count: number }[];
  /** For the gauge of one node: the other members of its group at which it is about as high. */
  peers?: readonly string[];
  /** Its counters have stopped growing, but too recently to be sure. */
  hasPaused?: boolean;
}

export interface Violation {
  atUs: number;
  event: number;
  title: string;
  /** The invariant's own words, and those for the time while the run plays. Null if they name a hidden node. */
  says: string | null;
  brief?: string;
  /** The metric that counts its cases. */
  metric?: string;
  /** A counterexample of user code. */
  isFinding?: true;
}

export interface Leadership {
  /** The noun for a leader, the words after its name, and what the protocol calls its terms. */
  role: string;
  says: string;
  epoch: string;
  /** A leader that had to step down since the action, and the node whose term made it. */
  deposal: { of: string; by: string } | null;
  isNew: boolean;
}

/** What is not back to normal after the healing, although requests succeed. A hidden node is null. */
export type Remainder =
  | FactOf<'harm' | 'leaderless' | 'staleLeader' | 'wait'>
  | { kind: 'catchUp'; says: NarrationPart[] | null }
  | { kind: 'backlog'; harm: Impact; count: number; at: string | null }
  | { kind: 'lag'; lacks: string; at: string | null }
  | { kind: 'down'; at: string | null };

export interface ToldCause extends CommonCause {
  /** The total of these requests spans several faults, so the earlier ones may have had another cause. */
  isOfLatest: boolean;
  /** Requests have also failed before the action, during this or an earlier incident. */
  hasOlderErrors: boolean;
}

type FactData =
  | RequestFact
  | { kind: 'silentClients'; isPast?: true }
  | { kind: 'spikeLoad'; peak: Signals; worst: Signals; baseline: Signals; isSlower: boolean }
  /** `violation` while one is news; after that, and without any, `loss`. */
  | {
      kind: 'violation' | 'loss';
      violations: readonly Violation[];
      told?: Violation;
      losses: readonly Amount[];
      isNew: boolean;
      /** Some of it came after the start of the action, which may have ended since. */
      isOwn: boolean;
    }
  /** `others`: the other gauges that are unusually high. */
  | { kind: 'harm' | 'pastHarm'; amount: Amount; others?: readonly Amount[]; succeeds?: boolean }
  /** A `plainCause` only says which node the requests have met, and a `linkCause` that they met the only fault. */
  | { kind: 'cause' | 'plainCause' | 'linkCause'; cause: ToldCause }
  | { kind: 'wait'; wait: Wait; says: NarrationPart[]; cause?: ToldCause }
  | { kind: 'outOfMemory'; isNew: boolean }
  | ({ kind: 'leaderless' } & Leadership)
  | ({
      kind: 'newLeader' | 'staleLeader';
      elected: { id: string; isAgain: boolean; afterUs: number | null } | null;
      stale: readonly string[];
    } & Leadership)
  | { kind: 'protocolEvent'; harm: Pick<Impact, 'one' | 'many'>; count: number; sources: readonly string[] }
  | {
      kind: 'retryStorm';
      receiver: string;
      isGroup: boolean;
      perSec: number;
      usual: number;
      isEarly: boolean;
      outlastsFaults: boolean;
    }
  | { kind: 'unreached'; caller: string; callee: string; leads: string | null }
  | { kind: 'userEntry'; says: string; label: string; isPending: boolean }
  /** The words that a kind or a policy has for what it has found in its state. */
  | {
      kind:
        | 'actionEffect'
        | 'actionSuccess'
        | 'downtime'
        | 'comeback'
        | 'missedWork'
        | 'risk'
        | 'explanation';
      says: NarrationPart[];
    }
  | { kind: 'transition'; says: NarrationPart[]; isNew: boolean }
  | { kind: 'unfinished'; remainder: Remainder }
  | { kind: 'recovered'; hasSuffered: boolean };

export type Fact = FactData & {
  /** The nodes and groups that it names. */
  nodes?: readonly string[];
  /** The metrics that it tells, without their nodes. */
  metrics?: readonly string[];
  /** Overrides the tone of its kind. */
  tone?: NarrationTone;
};

export type FactKind = Fact['kind'];
export type FactOf<K extends FactKind> = Fact & { kind: K };
