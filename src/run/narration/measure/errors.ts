/** Measures the errors of some clients since the first fault, and whether they have stopped. */
import { lastCountUs } from '../../../kernel/metrics/readings';
import { US_PER_S } from '../../../kernel/shared/time';
import type { SignalSources } from '../../metrics/scope';
import { endCounters, ERROR_REASONS, type ErrorReason } from '../../metrics/signals';
import type { NarrationContext } from '../context';
import type { Errors, Requests } from '../facts';
import { judgeClasses } from './recovery';

/** Errors have stopped after this long without any. */
export const QUIET_US = 2 * US_PER_S;
/** Half of that time is enough if it would have had this many errors at their mean rate. */
const MIN_MISSING_ERRORS = 3;

/** When a request last ended with one of these statuses; −1 for never. */
export function lastEndUs(
  { context, sources }: { context: NarrationContext; sources: SignalSources },
  statuses: Parameters<typeof endCounters>[1],
): number {
  return Math.max(
    -1,
    ...endCounters(sources, statuses).map((i) => lastCountUs(context.world.metrics, i, context.nowUs)),
  );
}

/** Whether a request has waited much longer than usual. */
export function isPendingIn({ now, baseline, expectedMs }: Omit<Requests, 'errors'>): boolean {
  return now.inFlight > 0 && now.waitingMs > 2 * Math.max(expectedMs, baseline.waitingMs);
}

export function measureErrors(
  context: NarrationContext,
  sources: SignalSources,
  requests: Omit<Requests, 'errors'>,
): Errors | null {
  const { startUs, nowUs } = context;
  const { now, baseline, fromUs } = requests;
  const total = context.totalOf(endCounters(sources, ERROR_REASONS));
  if (total.count === 0) return null;
  const sharedReason = (count: number, sinceUs: number): ErrorReason =>
    ERROR_REASONS.find((one) => context.total(endCounters(sources, [one]), sinceUs) === count) ?? 'failed';
  const limit = (usual: number): number => 1.2 * usual + 2 * Math.sqrt(usual);
  const usual = (baseline.errors * (nowUs - startUs)) / US_PER_S;
  const lastErrorUs = lastEndUs({ context, sources }, ERROR_REASONS);
  const quietUs = nowUs - lastErrorUs;
  const missingErrors = (total.count * quietUs) / (nowUs - startUs);
  const isQuiet = quietUs >= (missingErrors >= MIN_MISSING_ERRORS ? QUIET_US / 2 : QUIET_US);
  // A fallback also counts as completed.
  const haveSucceeded =
    lastEndUs({ context, sources }, ['completed']) > Math.max(lastErrorUs, context.actionUs) &&
    lastEndUs({ context, sources }, ['degraded']) < lastErrorUs;
  return {
    ...total,
    reason: sharedReason(total.count, startUs),
    ownReason: sharedReason(total.own, context.action.input.atUs),
    quietUs,
    haveStopped:
      isQuiet &&
      haveSucceeded &&
      !isPendingIn(requests) &&
      !judgeClasses(context, sources.nodes, fromUs).failing,
    isUsual:
      total.count >= usual / 2 && total.count <= limit(usual) && now.errors <= 2 * limit(baseline.errors),
  };
}
