/** The operations that the view keeps when the user goes back in time, so that later ones stay visible. Pure. */
import type { HistoryView, OperationView } from '../../../protocol/messages';

export interface HistoryCache {
  /** The worker's response that was merged last. */
  response: HistoryView | null;
  /** Identifies the run and inputs to which the cache belongs. When they change, the cache is cleared. */
  inputLog: unknown;
  operations: readonly OperationView[];
  /** The violation that was found, and its time; null while there is none. */
  broken: { says: string; atUs: number } | null;
}

export const EMPTY_CACHE: HistoryCache = { response: null, inputLog: null, operations: [], broken: null };

/** Merges a response into the cache. It replaces the known operations up to its time, and later operations stay. */
export function mergeHistory(cache: HistoryCache, response: HistoryView, inputLog: unknown): HistoryCache {
  const known = cache.inputLog === inputLog ? cache : EMPTY_CACHE;
  const before = new Map(known.operations.map((one) => [one.request, one]));
  const reportedOperations = response.operations.map((one) => mergeOperation(one, before.get(one.request)));
  const reported = new Set(reportedOperations.map(({ request }) => request));
  const later = known.operations.filter(
    (one) => !reported.has(one.request) && (one.invokedUs > response.atUs || one.failing),
  );
  const misfit = reportedOperations.find((one) => one.misfit);
  const broken = misfit ? { says: response.says, atUs: misfit.endedUs ?? misfit.invokedUs } : known.broken;
  const operations = [...reportedOperations, ...later].sort((a, b) => a.invokedUs - b.invokedUs);
  return { response, inputLog, operations, broken };
}

/** Merges two records of an operation, keeping an outcome or a violation that is known only from a later time. */
function mergeOperation(now: OperationView, before: OperationView | undefined): OperationView {
  if (before?.invokedUs !== now.invokedUs) return now;
  if (now.outcome === 'open' && before.outcome !== 'open') return before;
  return before.failing && !now.failing ? { ...now, failing: true, misfit: before.misfit } : now;
}

/** The present sessions, and later sessions that are already known. */
export function lanesOf(
  { sessions }: HistoryView,
  shown: readonly OperationView[],
): { id: string; node: string }[] {
  const lanes = [...sessions];
  for (const { client, node } of shown)
    if (!lanes.some(({ id }) => id === client)) lanes.push({ id: client, node });
  return lanes.sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
}
