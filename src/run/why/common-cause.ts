/** Finds the cause that most of the recent affected requests share. The narration tells it, and *Why?* shows a case. */
import { US_PER_S } from '../../kernel/shared/time';
import type { TraceSource } from '../history/past';
import { ENDED_FAULT_REASONS, ofGroup } from './cause';
import { findRequestCause, hasFailed, type RequestCause } from './request-cause';
import { hasResponse, hasSourceEnded } from './request-selector';
import { Scanner, type Scan, type ScannedRequest } from './scan';
import { actionsUntil } from './user-actions';
import { Evidence } from './without-fault/evidence';

/** Limits of the scanned interval. A request that was sent before it is not seen. */
const SCAN_US = 30 * US_PER_S;
const SCAN_EVENTS = 40_000;
/** Requests that ended this long before the newest affected one still count. */
const RECENT_US = US_PER_S;
const SAMPLE_SIZE = 15;
/** With these reasons it does not matter who has sent the request on. */
const OF_ANY_CALLER: readonly RequestCause['reason'][] = [
  'sentToDown',
  'sentToPaused',
  'slowed',
  'unreachable',
];
/** Requests that wait, and those that were rejected or timed out for it, have one cause. */
const SAME_AS: Partial<Record<RequestCause['reason'], RequestCause['reason']>> = {
  queued: 'busy',
  longWork: 'waitsFor',
  slow: 'waitsFor',
  slowCalls: 'waitsFor',
  hangs: 'waitsFor',
};

export interface AffectedRequests {
  /** The ids of their clients. */
  clients: readonly string[];
  /** `slow`: they have taken, or have been waiting for, more than `slowUs`. */
  outcome: 'failed' | 'fallback' | 'slow';
  slowUs: number;
  /** Those that were sent, or that ended, before these times do not count. */
  sentSinceUs: number;
  sinceUs: number;
}

export interface CommonCause extends RequestCause {
  /** The number of a recent request with this cause. It stays for some time, because cards show it too. */
  example: number;
  /** The requests that it is about, as far as they were sent since `scannedFromUs`. */
  affected: AffectedRequests;
  scannedFromUs: number;
}

/** While a run plays, each snapshot scans only the events since the one before. */
const scanners = new WeakMap<TraceSource, { scanner: Scanner; inputs: unknown }>();

function recentScan(traced: TraceSource, nowUs: number, earliestUs: number): Scan {
  const { events } = traced.sim.world;
  const lengthUs = Math.min(SCAN_US, (SCAN_EVENTS * nowUs) / (events + 1));
  // In whole seconds, so that old requests are dropped together.
  const fromUs = Math.max(earliestUs, Math.floor((nowUs - lengthUs) / US_PER_S) * US_PER_S);
  const { inputs } = traced.branch;
  const last = scanners.get(traced);
  const { scan } = last?.scanner ?? {};
  const canGoOn =
    scan &&
    last?.inputs === inputs &&
    scan.fromUs <= fromUs &&
    fromUs <= scan.untilUs &&
    scan.untilUs <= nowUs;
  const scanner = canGoOn ? last.scanner : new Scanner(traced, fromUs);
  scanners.set(traced, { scanner, inputs });
  scanner.forgetBefore(fromUs);
  return scanner.advance(nowUs);
}

function isAffectedIn(
  scan: Scan,
  { clients, outcome, slowUs }: AffectedRequests,
  request: ScannedRequest,
): boolean {
  const { start, end, entries, refusals } = request;
  // Records that travel in the batch of another request have no trace of their own.
  if (!clients.includes(start.node) || entries.length + refusals.length === 0) return false;
  // A client's last requests end when it goes down, whatever has happened to those before.
  if (hasSourceEnded(scan, request)) return false;
  if (outcome === 'slow') return (end?.atUs ?? scan.untilUs) - start.atUs > slowUs;
  return outcome === 'fallback' ? end?.status === 'degraded' : hasFailed(request);
}

/** The last request that was affected by a time, or else the first one after it. */
function affectedAround(scan: Scan, affected: AffectedRequests, us: number): ScannedRequest | undefined {
  const { outcome, slowUs, sinceUs } = affected;
  const all = (outcome === 'slow' ? [...scan.requests.values()] : scan.ended).filter(
    (one) => (one.end?.atUs ?? Infinity) >= sinceUs && isAffectedIn(scan, affected, one),
  );
  return (
    all.findLast(({ start, end }) => (outcome === 'slow' ? start.atUs + slowUs : (end?.atUs ?? 0)) <= us) ??
    all.at(0)
  );
}

/** The affected requests that ended last or still wait, the oldest first. */
export function recentlyAffected(scan: Scan, affected: AffectedRequests): ScannedRequest[] {
  const { outcome, sinceUs } = affected;
  const isAffected = (one: ScannedRequest): boolean => isAffectedIn(scan, affected, one);
  const waiting =
    outcome === 'slow' ? [...scan.pending].filter((one) => isAffected(one) && !hasResponse(one)) : [];
  const ended: ScannedRequest[] = [];
  let fromUs = waiting.length > 0 ? Math.max(sinceUs, scan.untilUs - RECENT_US) : sinceUs;
  for (let i = scan.ended.length - 1; i >= 0; i--) {
    const one = scan.ended[i];
    const endUs = one.end?.atUs ?? 0;
    if (endUs < fromUs) break;
    if (!isAffected(one)) continue;
    ended.push(one);
    fromUs = Math.max(fromUs, endUs - RECENT_US);
  }
  return [...ended, ...waiting].sort((a, b) => a.number - b.number);
}

/**
 * Two ways in which causes are the same: the requests wait for one kind of node in the end, wherever they are; or they
 * have one reason, such as nodes that are down.
 */
export function causeKeys(
  evidence: Evidence,
  { reason, part, wait, root }: RequestCause,
): [byRoot: string, byReason: string] {
  const kindOf = (id: string): string => (id === '' ? '' : evidence.node(id).kind.kind);
  const local = `${wait?.reason ?? SAME_AS[reason] ?? reason} ${kindOf(part)}`;
  return [
    root === undefined ? local : `waits for ${kindOf(root)}`,
    OF_ANY_CALLER.includes(reason) ? reason : local,
  ];
}

/** The counters that tell why a node rejects are read for the time of the requests alone. */
export function evidenceFor(scan: Scan, requests: readonly ScannedRequest[]): Evidence {
  return new Evidence({
    ...scan,
    fromUs: Math.max(scan.fromUs, (requests.at(0)?.start.atUs ?? 0) - RECENT_US),
  });
}

/**
 * @param holdUs how long an example stays
 * @returns null when no cause has a majority
 */
export function findCommonCause(
  traced: TraceSource,
  nowUs: number,
  affected: AffectedRequests,
  holdUs: number,
): CommonCause | null {
  const scan = recentScan(traced, nowUs, affected.sentSinceUs);
  const requests = recentlyAffected(scan, affected);
  if (requests.length === 0) return null;
  const evidence = evidenceFor(scan, requests);
  const actions = actionsUntil(traced, nowUs);
  const stride = Math.ceil(requests.length / SAMPLE_SIZE);
  const sample = requests
    .filter((_, i) => (requests.length - 1 - i) % stride === 0)
    .map((request) => ({ ...findRequestCause(evidence, actions, request), example: request.number }));
  // A sample needs a clear majority to stand for all.
  const needed = sample.length * (stride > 1 ? 2 / 3 : 1 / 2);
  const [byRoot, byReason] = [0, 1].map((way) => (cause: RequestCause) => causeKeys(evidence, cause)[way]);
  const shared = [byReason, byRoot]
    .map((keyOf) => largestGroup(sample, keyOf))
    .find(({ length }) => length > needed);
  if (!shared || shared[0].reason === 'unknown') return null;
  const alike = beforeTheCut(largestGroup(shared, (cause) => `${cause.reason} ${byReason(cause)}`));
  const newest = alike[alike.length - 1];
  const held = affectedAround(scan, affected, nowUs - (nowUs % holdUs));
  const own = held && findRequestCause(evidenceFor(scan, [held]), actions, held);
  const isAlike = own && alike.some(({ reason, part }) => reason === own.reason && part === own.part);
  const example = held && isAlike ? held.number : newest.example;
  return {
    ...sharedNames(evidence, newest, alike),
    example,
    affected,
    scannedFromUs: scan.fromUs,
  };
}

/** A node that is cut off reaches nobody, which does not make all others unreachable. Its callers' view counts. */
function beforeTheCut<T extends RequestCause>(causes: T[]): T[] {
  const unreachable = causes.flatMap(({ reason, others = [] }) => (reason === 'unreachable' ? others : []));
  const outside = causes.filter(({ part }) => !unreachable.includes(part));
  return outside.length > 0 ? outside : causes;
}

function largestGroup<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  const keys = items.map(keyOf);
  return keys
    .map((key) => items.filter((_, i) => keys[i] === key))
    .reduce((most, some) => (some.length >= most.length ? some : most));
}

/** The nodes that the causes name together. Different members of one group are called by the group. */
function sharedNames(evidence: Evidence, newest: RequestCause, alike: readonly RequestCause[]): RequestCause {
  const { reason, part } = newest;
  if (['wait', ...ENDED_FAULT_REASONS, 'lostOnLink', 'addedLatency'].includes(reason)) return newest;
  const isOne = alike.every((one) => one.part === part);
  const { group } = evidence.node(part);
  const isGroup = !isOne && alike.every((one) => evidence.node(one.part).group === group);
  const named = alike
    .filter((one) => isGroup || OF_ANY_CALLER.includes(reason) || one.part === part)
    .flatMap((one) => one.others ?? []);
  return {
    ...(isGroup ? ofGroup(newest, group) : newest),
    reason: reason === 'unreachable' && !isOne ? 'cutOff' : reason,
    others: [...new Set(named)].sort(),
  };
}
