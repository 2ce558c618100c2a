/** The service level objective (SLO) that a system may state. The report checks each failure against it. */

export interface Slo {
  /** The share of requests that must succeed within `latencyMs`, in percent: 99.9. */
  successPercent: number;
  /** A slower answer counts as a miss. */
  latencyMs: number;
  /** How soon after a failure the SLO must hold again; 10 s when left out. */
  recoverySec?: number;
}

export const DEFAULT_RECOVERY_SEC = 10;

/** The range of each field, for files and forms. */
export const SLO_RANGES = {
  successPercent: { min: 50, max: 100 },
  latencyMs: { min: 0.1, max: 600_000 },
  recoverySec: { min: 0, max: 600 },
} as const satisfies Record<keyof Slo, { min: number; max: number }>;
