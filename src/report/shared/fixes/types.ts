/** The result types of the search for fixes. `faultline report --json` prints them as they are. */
import type { Scenario } from '../../../scenario/system/types';
import type { Range, Sample } from '../findings';
import type { FailureIncident, SloVerdict } from '../incidents/types';

/** An edit of the system that was tested against a failure at full size, helped, and lost no writes. */
export interface Fix {
  /** The edit, in words: `Run 2 instances of api`. */
  says: string;
  /** How it helps, in a sentence. */
  why: string;
  /** The component or zone whose failure it fixes. */
  part: string;
  /** The title of that failure. */
  cures: string;
  /** The titles of other failures that it helped against, in one run each. */
  alsoCures: string[];
  /** The share of failed or slow requests in that failure. For lagging consumers, the share of unprocessed messages. */
  before: Range;
  after: Range;
  /** The incident without and with the fix; null for an overload. */
  incidents: { before: FailureIncident; after: FailureIncident } | null;
  /** Whether the failure passes the SLO with the fix; null without an SLO. */
  slo: SloVerdict | null;
  /** The same without the fix. */
  sloBefore: SloVerdict | null;
  /** Its trade-offs, in sentences: cost, latency, errors without a fault, and the failures that get worse. */
  costs: string;
  /** Another failure gets worse, or the crash of a new component has an impact. */
  harmsElsewhere: boolean;
  /** The change in monthly cost. */
  euros: number;
  /** The run of the modified system with the failure's worst seed. */
  run: Sample;
  /** The modified system, with the values of the knobs applied. */
  scenario: Scenario;
}

export interface FixSearch {
  /** The fixes, those for the worst failure first. */
  mends: Fix[];
  /** The failures without a fix, because nothing helped or nothing was tried, in a sentence each. */
  unmended: string[];
  /** The titles of the failures that need a fix and were not taken up, because the search was stopped. */
  untried: string[];
}
