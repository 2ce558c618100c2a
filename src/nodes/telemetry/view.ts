/** What views may read of collectors and metrics stores. This file has only types. */
import type { TraceRow } from '../../patterns/telemetry/index';

export type { TraceRow };

/** The last traces that a collector has kept, the oldest first. */
export type Traces = { name: 'traces'; ask: null; picture: readonly TraceHead[] };

export type TraceHead = {
  /** Its number at the collector. */
  number: number;
  /** The times of its first span, and whether that has an error. */
  fromUs: number;
  toUs: number;
  hasError: boolean;
};

/** One trace by its number; null when the collector does not have it. */
export type Trace = {
  name: 'trace';
  ask: number;
  picture: { number: number; id: string; rows: readonly TraceRow[] };
};

/** What a metrics store knows of the service with the SLO. */
export type Monitoring = {
  name: 'monitoring';
  ask: null;
  picture: {
    service: string;
    overSec: number;
    /** Estimates from buckets; null without data. */
    percentiles: readonly { name: string; ms: number | null }[];
    /** The state of the alerts, as a sentence. */
    says: string;
    tone: 'calm' | 'warn' | 'bad';
  };
};
