/**
 * The answer of a health endpoint: one verdict from many checks, and the list of them.
 * @see the Internet draft *Health Check Response Format for HTTP APIs*
 */

/** The result of one check of a dependency. */
export type CheckResult = {
  /** The name of the check. */
  name: string;
  /** The service cannot answer any request without it. */
  critical: boolean;
  outcome: 'up' | 'down' | 'silent';
  /** The duration of the check; for a check without an answer, the time until the timeout. */
  tookUs: number;
};

export type HealthStatus = 'healthy' | 'degraded' | 'unhealthy';

/** The answer of a health endpoint. */
export type HealthReport = {
  status: HealthStatus;
  /** A degraded service still returns 200, because it can serve requests. */
  code: 200 | 503;
  checks: CheckResult[];
};

/**
 * Combines the results of all checks. A failed critical check makes the service unhealthy, any other failed check
 * only degraded.
 */
export function reportOf(checks: CheckResult[]): HealthReport {
  const bad = checks.filter(({ outcome }) => outcome !== 'up');
  const status =
    bad.length === 0 ? 'healthy' : bad.some(({ critical }) => critical) ? 'unhealthy' : 'degraded';
  return { status, code: status === 'unhealthy' ? 503 : 200, checks };
}

/** One check in words: `up after 104 ms`. */
export function checkWords({ critical, outcome, tookUs }: CheckResult): string {
  const ms = `${Math.round(tookUs / 1000)} ms`;
  const how = outcome === 'silent' ? `no answer in ${ms}` : `${outcome} after ${ms}`;
  return critical ? `${how}, critical` : how;
}
