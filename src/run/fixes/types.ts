/** What *Fix it for me* has found. `faultline report --json` prints it as it is. Types only. */
import type { Scenario } from '../../scenario/types';
import type { Range, Sample } from '../resilience/findings';

/** An edit that was run against a failure, and helped. */
export interface Fix {
  /** `Give db a replica` */
  says: string;
  /** How it helps, in a sentence. */
  why: string;
  /** The part whose failure it fixes, and the title of that row. */
  part: string;
  cures: string;
  /** The harmed shares in that failure. For workers that fall behind, the shares of the messages that are left. */
  before: Range;
  after: Range;
  /** Its whole price, in sentences: money, time, harm without a failure, and the rows that get worse. */
  costs: string;
  /** Another row gets worse, or the crash of a new part does harm. */
  harmsElsewhere: boolean;
  /** What it adds to the cost of a month. */
  euros: number;
  /** The changed system with the worst seed of the row. */
  run: Sample;
  /** The changed system. It has the values of the knobs. */
  scenario: Scenario;
}

export interface FixSearch {
  /** For the worst failure first. */
  mends: Fix[];
  /** The failures against which nothing helped or nothing was tried, in a sentence each. */
  unmended: string[];
}
