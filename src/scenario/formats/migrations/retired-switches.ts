/** The switches of release 1 that chose between a wrong behaviour and the right one. Stored data may still name them. */
const RETIRED: Readonly<Partial<Record<string, readonly string[]>>> = {
  acceptsLogs: ['collector'],
  backsOff: ['lock-client'],
  measuresWhenOff: ['autoscaler'],
  onlyWithOutbox: ['relay'],
  pollsWhenIdle: ['batch-job'],
  publishesByStrategy: ['cache-level'],
  readsAllJobs: ['result-storage'],
  salted: ['shard-planner'],
  searchesLog: ['commit-participant'],
  spikeAddsSessions: ['store-client'],
  warmsAll: ['cache', 'cache-level'],
  worksDuringTheft: ['token-client'],
};

/** @param kind undefined where the node is not at hand; then the name decides */
export function isRetired(kind: string | undefined, param: string): boolean {
  const kinds = Object.hasOwn(RETIRED, param) ? RETIRED[param] : undefined;
  return kinds !== undefined && (kind === undefined || kinds.includes(kind));
}
