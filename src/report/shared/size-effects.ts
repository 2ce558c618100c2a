/** Names the mechanism by which the size of a system changes the impact of a failure. */
import { IMPACT_THRESHOLD, type TrialComparison } from './comparing';
import { describeFaults } from './fault-lists';
import type { Failure, SizeEffect } from './findings';
import type { PoolLoad } from './jobs';

/** A pool queues by chance when it is at most this large, and this share of its requests wait while it is not full. */
const SMALL_POOL = { size: 64, waits: 0.15, saturated: 0.98 };
const BUSY_DISK = 0.5;
/** The latency limit decides a row only when its successful requests take this many times as long as usual. */
const SLOWER = 1.1;
/** An impact this near to none or to all is the same at any size. */
const CLEAR_MARGIN = 0.01;

/** Erlang's C formula: the share of requests that find all places of a pool taken. */
function waitingShare({ size, utilisation }: PoolLoad): number {
  let blocked = 1;
  for (let places = 1; places <= size; places++)
    blocked = (size * utilisation * blocked) / (places + size * utilisation * blocked);
  return blocked / (1 - utilisation * (1 - blocked));
}

/** The mechanism that is at work in a run, or in its baseline, from which the latency limit follows. */
export function findSizeEffect({ tried, baseline, run }: TrialComparison): SizeEffect | null {
  if (run.share < CLEAR_MARGIN || run.share > 1 - CLEAR_MARGIN) return null;
  if (tried.laggingPart !== null) return { mechanism: 'serial-apply', part: tried.laggingPart };
  const pools = [...tried.pools, ...(tried.meanUs > SLOWER * baseline.meanUs ? baseline.pools : [])].filter(
    ({ isBackground }) => !isBackground,
  );
  const disk = pools.find(({ resource, utilisation }) => resource === 'disk' && utilisation > BUSY_DISK);
  if (disk) return { mechanism: 'one-disk', part: disk.part };
  const queueing = pools
    .filter(({ size }) => size <= SMALL_POOL.size)
    // Workers that hang on a failed callee fill a pool of any size, after a moment that lowers the mean.
    .filter(({ utilisation, sustained }) => Math.max(utilisation, sustained) < SMALL_POOL.saturated)
    .filter((pool) => pool.resource !== 'connections' && waitingShare(pool) > SMALL_POOL.waits)
    .sort((a, b) => waitingShare(b) - waitingShare(a))
    .at(0);
  if (queueing) return { mechanism: 'small-pool', part: queueing.part };
  return tried.lateCalledPart && run.share > IMPACT_THRESHOLD
    ? { mechanism: 'late-detection', part: tried.lateCalledPart }
    : null;
}

const EXPLANATIONS: Record<SizeEffect['mechanism'], (names: string) => string> = {
  'small-pool': (names) =>
    `requests queue by chance in the small pools of ${names}, and less so in larger ones`,
  'one-disk': (names) => `each instance of ${names} has one disk, whatever the size of the system`,
  'serial-apply': (names) =>
    `the replicas of ${names} apply one write at a time (applyTimeMs), and at this rate they fall behind, which prolongs a failover`,
  'late-detection': (names) =>
    `callers learn of a crash of ${names} only from their own calls, and made none for seconds; at a higher rate they notice it sooner`,
};

/** A note for each mechanism by which the impact of some rows depends on the size of the system. */
export function describeSizeEffects(failures: readonly Failure[]): string[] {
  return Object.entries(EXPLANATIONS).flatMap(([mechanism, explain]) => {
    const rows = failures.filter(({ sizeEffect }) => sizeEffect?.mechanism === mechanism);
    if (rows.length === 0) return [];
    const names = new Set(rows.map(({ sizeEffect }) => sizeEffect?.part));
    const titles = rows.map(({ title }) => title);
    return `${describeFaults('Size matters', titles)} The reason: ${explain([...names].join(', '))}.`;
  });
}

const NEARLY_FULL = 0.75;

/** Why the same run had another result on a scaled-down copy, as far as the pools of both show it. */
export function explainDifference(full: TrialComparison, scaled: TrialComparison): string {
  const effect = findSizeEffect(full) ?? findSizeEffect(scaled);
  if (effect) return EXPLANATIONS[effect.mechanism](effect.part);
  const busiest = [...full.tried.pools, ...scaled.tried.pools].sort((a, b) => b.peak - a.peak).at(0);
  if (busiest && busiest.peak > NEARLY_FULL)
    return `the ${busiest.resource} of ${busiest.part} were near their limit, and a small pool fills and drains differently`;
  return 'no pool was near its limit, so the likely cause is what counts requests, such as health checks, breakers or cache hits';
}
