/** The result types of incidents and of the SLO. `faultline report --json` prints them as they are. */
import type { Slo } from '../../../scenario/system/slo';
import type { Range } from '../findings';

/** What a failure does over time, beyond the baseline. The fault lasts for the whole run. Counts are of the full system. */
export interface FailureIncident {
  /** `none`: requests fare as in the baseline. `recovers`: they do so again. `lasts`: the runs show no recovery. */
  outcome: 'none' | 'recovers' | 'lasts';
  /** With `lasts`, when no requests are seen to keep failing: the evidence that is missing, as a clause. Else null. */
  missingEvidence: string | null;
  /** The class of requests that keeps failing most, such as `writes`, with its own share; null when none does. */
  failingClass: { name: string; share: number } | null;
  /** The time from the fault to the last affected request, in the runs that have an incident. Null when the outcome is `lasts`. */
  durationSec: Range | null;
  /** How long the failure was watched. */
  watchedSec: number;
  /** The additional requests that fail or are slow in that time. */
  requests: Range;
  /** The additional share of failed or slow requests in the last third of that time; 0 in a run that recovers. */
  remains: Range;
  /** The mechanism that prevents a recovery although instances are left, in sentences; null when none is known. */
  cause: string | null;
  /** Acknowledged writes or messages that are gone. */
  lostWrites: Range;
  /** Writes are still being lost at the end. */
  keepsLosing: boolean;
  /** Null when consumers keep up. */
  backlog: IncidentBacklog | null;
  /** The runs were made on a copy in which one request or write stands for this many; 1 at full size. */
  countStep: number;
  /** A run ended early, because it had settled. The rest of its time is extrapolated from its steady end. */
  isExtrapolated: boolean;
}

/** The messages that a failure leaves unprocessed in queues and topics. */
export interface IncidentBacklog {
  /** Their number at the end, beyond the baseline's. */
  messages: Range;
  /** How many are still added each second at the end; 0 when the backlog no longer grows. */
  growsPerSec: number;
  /** That growth as a share of the new messages. */
  share: number;
}

/** Whether the runs of one failure, or of the baseline, meet the SLO. */
export interface SloVerdict {
  passes: boolean;
  /** The share of requests that succeed within the SLO's latency, from the recovery time on, over all seeds. */
  success: number;
  /** Why, in a sentence. */
  reason: string;
  /** False when the runs had too few requests to tell that share from the target. */
  isCertain: boolean;
  /** The result is so near the target that a scaled-down run cannot decide it. */
  isNearEdge: boolean;
}

/** The SLO of a system, and how it fares. */
export interface SloSummary {
  target: Required<Slo>;
  /** The baseline and every failure pass. Never true in an incomplete report. */
  passes: boolean;
  /** The verdict without a failure. */
  baseline: SloVerdict;
  /** The number of failures that miss it. */
  misses: number;
  /** The conclusion, in a sentence or two. */
  says: string;
}
