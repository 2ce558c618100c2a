/** The result types of a resilience report. `faultline report --json` prints them as they are. */
import type { FailureIncident, SloSummary, SloVerdict } from './incidents/types';
import type { Fault } from './jobs';

/** The lowest and the highest value over the seeds. */
export type Range = [low: number, high: number];

/** The run from which a figure was taken, with enough to reproduce it. */
export interface Sample {
  seed: number;
  /** The faults and other inputs, in the syntax of the command line. */
  inputs: string[];
  /** The measurement window: only requests that were sent between these times are counted. */
  fromUs: number;
  toUs: number;
  /** When the first failed or slow request was sent; `fromUs` if there was none. */
  wrongAtUs: number;
  /** The number of requests that were sent. */
  asked: number;
  /** The number of those that failed or took longer than the latency limit. */
  harmed: number;
  /** Requests of the baseline run that closed-loop clients did not send, because they were waiting. */
  unsent: number;
  /** The impact, from 0 to 1: `(harmed + unsent) / (asked + unsent)`. */
  share: number;
  /** The run ended at this time, because it had settled. The counts for the rest of the window are extrapolated. */
  settledAtUs?: number;
}

/** A mechanism that makes the size of a system matter. */
export interface SizeEffect {
  /**
   * `small-pool`: requests queue by chance for few workers or cores. `one-disk`: an instance's only disk is busy.
   * `serial-apply`: replicas fall behind, since they apply one write at a time. `late-detection`: callers learn of
   * a crash from their own calls, and made none for seconds.
   */
  mechanism: 'small-pool' | 'one-disk' | 'serial-apply' | 'late-detection';
  /** The name of the component at which it works. */
  part: string;
}

/** The effect of one fault in one component. */
export interface Failure {
  /** The name of the component or zone. */
  part: string;
  fault: Fault['action'];
  /** The fault hits a replica, not the primary. */
  sparesLeader?: true;
  /** `db crashes` */
  title: string;
  /** The share of failed or slow requests, from 0 to 1. */
  harmed: Range;
  /** Clearly more requests fail or are slow than in the baseline runs. */
  harms: boolean;
  /** Blast radius: a class of requests that does not need the component, and its share of failed or slow ones. */
  spreads: { to: string; harmed: Range } | null;
  /** A side effect that the requests do not show: `180 messages wait`. */
  also: string | null;
  /** How long it lasts, what it costs, and what remains. */
  incident: FailureIncident;
  /** The share of failed or slow requests in each second after the fault, in the worst run. */
  sharesBySecond: number[];
  /** Whether it passes the SLO; null for a system without one. */
  slo: SloVerdict | null;
  /** The figures come from runs of the full system, not from a scaled-down copy. */
  isFullSize: boolean;
  /** The factor by which the system was scaled down for this row; 1 at full size. */
  scale: number;
  /** Why the same design at another size may have another impact; null when nothing in the runs suggests that. */
  sizeEffect: SizeEffect | null;
  /** The run of the worst seed. */
  run: Sample;
}

/** The smallest slowdown of a component that makes more than 5 % of the otherwise good requests fail or be slow. */
export interface Slowness {
  /** The name of the component. */
  part: string;
  factor: number;
  /** Over all seeds for the most sensitive component, and from the worst seed for the others. */
  factors: Range;
  title: string;
  run: Sample;
}

/** The result of the load test: the capacity of the system, and its bottleneck. */
export interface Load {
  /** The system saturated. If false, no seed did, and the ranges describe the highest load that was tried. */
  tips: boolean;
  /** The number of seeds in the ranges. */
  seeds: number;
  /** The number of seeds with which the load was raised. */
  triedSeeds: number;
  /** The capacity, in requests per second. */
  perSec: Range;
  /** The capacity as a multiple of the baseline load. */
  times: Range;
  /** The bottlenecks: the components that are saturated at that load. */
  full: string[];
  /** Requests succeed, but consumers lag: messages pile up in a queue or topic. */
  fallsBehind: boolean;
  /** Why the system saturates before the bottleneck has used all its workers, in a sentence. */
  why: string | null;
  /** The shortest time for which a load was sustained. */
  heldSec: number;
  /** Clients wait for their responses, so the load rose less than was requested. */
  isClosedLoop: boolean;
  /** A side effect that the requests do not show, as in a `Failure`. */
  also: string | null;
  /** The run of the seed with the lowest capacity. */
  run: Sample;
}

/** How much of the planned work was done. */
export interface Coverage {
  /** The number of faults that were tried, which is the number of rows. */
  tried: number;
  /** The number of faults that a complete report tries. */
  planned: number;
  /** The components and zones with a fault that was not tried. */
  untried: string[];
  /** False while the report is being made, and after it was stopped. It then names no weakest component. */
  isComplete: boolean;
}

/** A component into which no fault was injected, so that the report says nothing about its failure. */
export interface UnbrokenComponent {
  /** The name of the component. */
  part: string;
  /**
   * `managed`: it is assumed to stay available. `client`: it sends the requests that are measured. `absent`: none of
   * its instances runs at the start. `untried`: the report is incomplete.
   */
  reason: 'managed' | 'client' | 'absent' | 'untried';
}

/** The size at which the runs were made. All counts and rates in a report are those of the full system. */
export interface Scale {
  /** Rates, workers, queues and other sizes were divided by up to this factor; 1 when all runs were at full size. */
  factor: number;
  /** Where a run at full size differed from the scaled-down one, and by which mechanism, in a sentence each. */
  differences: string[];
}

export interface Report {
  /** The conclusion, in a few sentences at most. Where it names the weakest components, `weakest` is the first of them. */
  says: string;
  /** The name of the weakest component; null when none stands out. */
  weakest: string | null;
  /** Further sentences, such as the other single points of failure. */
  adds: string[];
  /** The latency limit: a request that takes longer counts as slow. */
  limitMs: number;
  seeds: number[];
  runs: number;
  /** The baseline, without faults: requests per second, share of failed or slow requests, and p99 latency. */
  calm: { perSec: Range; harmed: Range; p99Ms: number };
  /** Those that miss the SLO first, and then the worst first. An incomplete report may have none. */
  failures: Failure[];
  /** Every component that has no row in `failures`. */
  unbroken: UnbrokenComponent[];
  /** The most sensitive component first. */
  slowness: Slowness[];
  /** The capacity after a sudden step in load; null when the load was not raised. */
  load: Load | null;
  /** The capacity after a ramp so slow that the autoscalers start all instances in time; null without one. */
  slowRise: Load | null;
  /** Where adding instances makes things worse, in a sentence each. */
  growth: string[];
  /** The settings that hold the system back, each with what to change, names that stand for other groups, and components in no zone. */
  warnings: string[];
  /** How time was saved, in a sentence each. */
  cuts: string[];
  /** Null for a system without an SLO. */
  slo: SloSummary | null;
  coverage: Coverage;
  scale: Scale;
}
