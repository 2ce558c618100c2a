/** What a report has found. `faultline report --json` prints it as it is. Types only. */
import type { Fault } from './jobs';

/** The lowest and the highest value over the seeds. */
export type Range = [low: number, high: number];

/** One run behind a number. */
export interface Sample {
  seed: number;
  /** In the words of the command line. */
  inputs: string[];
  /** Requests count that were sent between these times. */
  fromUs: number;
  toUs: number;
  /** When the first harmed request was sent; `fromUs` without one. */
  wrongAtUs: number;
  asked: number;
  harmed: number;
  /** Requests of the baseline run that waiting users did not get to send. They count as harmed. */
  unsent: number;
  share: number;
}

export interface Failure {
  part: string;
  fault: Fault['action'];
  /** It hits a copy that is not the primary. */
  sparesLeader?: true;
  /** `db crashes` */
  title: string;
  harmed: Range;
  /** It harms clearly more requests than the baseline runs have. */
  harms: boolean;
  /** Harm to requests that do not need the part. */
  spreads: { to: string; harmed: Range } | null;
  /** Harm that requests do not show: `180 messages wait`. */
  also: string | null;
  /** The worst seed. */
  run: Sample;
}

/** The least slowness of a part that harms. */
export interface Slowness {
  part: string;
  factor: number;
  /** Over all seeds for the most sensitive part, and of the worst seed for the others. */
  factors: Range;
  title: string;
  run: Sample;
}

export interface Load {
  /** False when all seeds have held up to the highest load that was tried. The ranges are then of that load. */
  tips: boolean;
  /** The number of seeds in the ranges. */
  seeds: number;
  perSec: Range;
  /** The load over that of the baseline run. */
  times: Range;
  /** The parts that are full there. */
  full: string[];
  /** Requests are answered, but the messages behind a queue or topic pile up. */
  fallsBehind: boolean;
  /** Why it tips over before the full part has used all its workers, in a sentence. */
  why: string | null;
  /** The shortest time for which a load was held. */
  heldSec: number;
  /** Users wait for their answers, so the load rose less than it was told to. */
  isClosedLoop: boolean;
  also: string | null;
  /** The seed with the lowest load. */
  run: Sample;
}

export interface Report {
  /** One sentence. It names the weakest parts, and `weakest` is the first of them. */
  says: string;
  weakest: string | null;
  /** Further sentences, such as the other parts whose loss stops everything. */
  adds: string[];
  limitMs: number;
  seeds: number[];
  runs: number;
  calm: { perSec: Range; harmed: Range; p99Ms: number };
  /** The worst first. */
  failures: Failure[];
  /** The most sensitive part first. */
  slowness: Slowness[];
  /** For a sudden step; null when the load was not raised. */
  load: Load | null;
  /** For a rise so slow that the autoscalers start all their servers in time; null without an autoscaler. */
  slowRise: Load | null;
  /** Where more servers do harm, in a sentence each. */
  growth: string[];
  /** What was left out to save time, in a sentence each. */
  cuts: string[];
}
