/** The state of a collector. */
import type { Shared } from '../../../kernel/index';
import type { Span } from '../../../patterns/telemetry/index';

export type Kept = Shared & { readonly number: number; readonly spans: readonly Span[] };

export type CollectorState = {
  /** All by trace id, the oldest first. Late spans follow the decision about their trace. */
  undecided: Map<string, Span[]>;
  kept: Map<string, Kept>;
  dropped: Set<string>;
  lastNumber: number;
  /** The last failed request whose first span was kept. */
  lastError: number;
  /** The service with the most own time in the last slow trace. */
  slowest: string;
};
