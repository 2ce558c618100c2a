/** Situations with the facts that the narration must tell, and those that it must not. Together they reach every kind. */
import { expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import type { Fact } from '../run/narration/facts';
import { narrateWithFacts } from '../run/narration/index';
import { KINDS } from '../run/narration/ranking';
import { textOf } from '../run/shared/narration-parts';
import { diagnose, diagnoseDecisiveCall } from '../run/why/diagnosis';
import { buildReplay } from '../run/why/index';
import { scanRun } from '../run/why/scan';
import { actionsUntil } from '../run/why/user-actions';
import type { KnobValues } from '../scenario/model/build';
import { loadAllParts } from '../scenario/model/parts';
import { sessionOf } from './testing/runs';
import { variantRuns } from './testing/variant-trials';

await loadAllParts();
const runs = await variantRuns();

/** A fact's kind, and after a colon each of its reasons and metrics. */
function labelsOf(fact: Fact): string[] {
  const inner = fact.kind === 'unfinished' ? fact.remainder : fact;
  const reason = 'wait' in inner ? inner.wait.reason : 'cause' in inner ? inner.cause.reason : [];
  return [fact.kind, ...[reason, fact.metrics ?? []].flat().map((detail) => `${fact.kind}:${detail}`)];
}

function tell(name: string, inputs: string, sec: number, settings: KnobValues = {}) {
  const { lab, knobs, scope } = runs.find((run) => run.name === name) ?? expect.fail(`There is no ${name}.`);
  const session = sessionOf(lab, { knobs: { ...knobs, ...settings }, inputs: inputs.split('; ') });
  session.advance(Math.round(sec * US_PER_S));
  return {
    session,
    ...(narrateWithFacts(session, { scope, step: null }) ?? expect.fail('Nothing is told.')),
  };
}

/** The variant, its inputs, the moment, the labels of facts (`!` for one that must not be told), and settings. */
const CASES: [string, string, number, string, KnobValues?][] = [
  // An all-clear needs evidence.
  [
    'cache-patterns/write-behind',
    '10s..30s crash db',
    37,
    'unfinished:dirtyWrites wait !recovered',
    { 'cache.coalesce': false },
  ],
  ['sharding/hash', '10s..20s crash s3', 28, 'recovered errorsStopped'],
  ['work-queue/at-most-once', '10s..20s cut c2<->queue', 26, 'loss succeeding !recovered'],
  // The price of a variant.
  [
    'cache-invalidation/sliding-expiry',
    '10s do clients request write 0',
    40,
    'loss:staleReads !harm',
    { 'apps.ttlMs': 5000 },
  ],
  ['cache-stampede/stale-while-revalidate', '10s crash db', 25, 'harm !noErrors', { 'cache.ttlMs': 5000 }],
  [
    'circuit-breaker/time-window',
    '1s crash dependency',
    100,
    'fallbacks wait !noErrors',
    { 'clients.ratePerSec': 0.05, 'clients.arrivals': 'even' },
  ],
  ['tail-latency/hedged-requests', '5s latency root<->a1 300ms', 20, 'harm:copies'],
  // Work that is blocked.
  ['distributed-lock/redlock', '5s crash l3; 5s crash l4; 5s crash l5', 60, 'unconfirmed wait'],
  ['replication/semi-synchronous', '12s crash db1; 12s crash db2', 30, 'errors wait:tooFewAnswers'],
  [
    'work-queue/fifo-groups',
    '5s do queue poison',
    30,
    'harm:waiting wait',
    { 'producers.keys': 1, 'producers.ratePerSec': 2, 'queue.maxAttempts': 100 },
  ],
  ['saga/orchestration', '5s crash shipping', 15, 'loss wait'],
  ['idempotency/keys-in-memory', '10s cut pay1<->ledger', 15, 'pending wait'],
  ['health-checks/readiness', '5s crash ops; 10s crash s4', 15, 'errors wait'],
  [
    'raft/linearizable-reads',
    '2s set servers.electionTimeoutMaxMs 300; 3s crash s5',
    8,
    'outage wait:timeoutsEqual',
  ],
  // Causes from the requests.
  [
    'circuit-breaker/count-window',
    '5s..12s crash dependency; 15s..20s spike clients 10x',
    19,
    'errors cause:blockedAndFull transition',
  ],
  ['circuit-breaker/count-window', '5s crash dependency', 9, 'fallbacks transition'],
  ['scaling/vertical', '10s..20s crash big', 21.5, 'errors cause:lostEarlier'],
  ['sharding/hash', '10s..15s crash s3', 15.5, 'errorCount cause:lostEarlier'],
  [
    'load-balancing/ip-hash',
    '10s pause lb',
    13,
    'stalled plainCause:sentToPaused',
    { 'clients.timeoutMs': 0 },
  ],
  // The first requests to time out were served, and their responses wait at lb.
  ['load-balancing/ip-hash', '10s pause lb', 13, 'outage plainCause:sentToPaused'],
  ['rate-limiting/sliding-window-counter', '10s crash lb', 18, 'outage othersFail plainCause:sentToDown'],
  ['retries/backoff-with-jitter', '10s slow api 10', 18, 'retryStorm outage'],
  ['retries/no-retries', '10s slow api 10', 13, 'plainCause:slowed'],
  ['service-mesh/plain-sidecars', '10s latency orders1<->pay2 300ms', 14, 'latency linkCause:addedLatency'],
  ['rate-limiting/token-bucket', '10s crash clients', 15, 'idle'],
  ['service-discovery/short-leases', '10s..15s spike users 10x', 19, 'spikeLoad'],
  ['rate-limiting/token-bucket', '10s crash bot', 15, 'silentClients'],
  // What the system does.
  ['raft/linearizable-reads', '10s crash s5', 15, 'newLeader noErrors'],
  ['raft/linearizable-reads', '10s crash s5', 10.1, 'leaderless'],
  ['raft/linearizable-reads', '10s partition s5,s1 | s2,s3,s4', 13, 'staleLeader'],
  ['raft/linearizable-reads', '10s crash s1; 10s crash s2; 10s crash s3', 10.2, 'wait:noQuorum'],
  ['raft/linearizable-reads', '10s isolate s1', 14, 'protocolEvent'],
  ['raft/linearizable-reads', '9s crash s1; 10s do c1 request write at s5', 12, 'userEntry'],
  ['backpressure/unbounded', '5s spike clients 10x', 15, 'outOfMemory'],
  ['load-balancing/round-robin', '10s spike clients 0.3x', 16, 'throughput !plainCause'],
  ['web-attacks/undefended', '10s do attacker injection', 13, 'actionEffect'],
  ['web-attacks/parameterised-queries', '10s do attacker injection', 13, 'actionSuccess'],
  ['replication/synchronous', '10s crash app1', 14, 'downtime'],
  ['saga/orchestration', '10s..10.5s crash orchestrator', 22, 'comeback'],
  ['zero-trust/long-lived-jwt', '10s kill audit', 13, 'missedWork'],
  ['cache-patterns/write-behind', '10s kill db', 11, 'risk'],
  ['pub-sub/resuming', '10s isolate screen', 14, 'risk'],
  ['saga/choreography', '10s isolate shipping', 13, 'unreached'],
  ['replication/asynchronous', '10s..20s spike east 10x', 29, 'pastHarm'],
  // Too little evidence.
  ['api-gateway/limit-by-ip-first', '10s crash orders-1', 14.2, 'unproven'],
  ['cache-eviction/lru', '10s crash db', 10.5, 'tooEarly'],
  ['web-attacks/waf', '10s loss attacker<->edge 30%', 13.2, 'usualErrors'],
];

const reached = new Set<string>();

it.each(CASES)(
  '%s, %s: at %d s it tells %s',
  { timeout: 60_000 },
  (name, inputs, sec, expected, settings) => {
    const told = tell(name, inputs, sec, settings).facts.flatMap(labelsOf);
    for (const label of told) reached.add(label);
    const wrong = expected
      .split(' ')
      .filter((label) => told.includes(label.replace('!', '')) === label.startsWith('!'));
    expect(wrong, told.join(' ')).toEqual([]);
  },
);

it('reaches every kind of fact', () => {
  expect(KINDS.filter((kind) => !reached.has(kind))).toEqual([]);
});

/** The variant, its inputs, the moment, what the text must say, and what it must not. */
const TEXTS: [string, string, number, RegExp, RegExp][] = [
  [
    'work-queue/at-most-once',
    '10s..20s cut c2<->queue',
    26,
    /jobs were lost.* Requests succeed/,
    /recovered/,
  ],
  [
    'scaling/horizontal-stateless',
    '11.6s..17s spike clients 10x; 16s crash s4',
    19.5,
    /^s4 crashed\. \d+ requests failed since the crash \(\d+ in all\).*went to s4/,
    /The requests went/,
  ],
  [
    'scaling/horizontal-stateless',
    '11.6s spike clients 10x; 16s crash s4',
    20.3,
    /The latest failed because the servers group rejects/,
    /group servers/,
  ],
  [
    'scaling/horizontal-stateless',
    '11.583s spike clients 10x',
    16.049,
    /queued at s\d, and about as many at s\d/,
    /latest/,
  ],
  [
    'api-gateway/authenticate-first',
    '14s..19s spike users 10x; 19.7s crash orders',
    24,
    /^orders crashed\. \d\d requests from users failed since the crash \([\d,]+ in all\)/,
    /no more often/,
  ],
  [
    'cache-patterns/write-through',
    '11s kill clients; 18s crash app',
    25,
    /requests were lost in flight before the crash, not since/,
    /so far/,
  ],
  [
    'service-discovery/short-leases',
    '12.5s kill s1',
    17.6,
    /failed.*went to s1.*fetched a list/,
    /list.*failed/,
  ],
  [
    'leader-lease/opening',
    '11.3s crash n1',
    15.6,
    /is the leader after.*without the leader/,
    /only the leader/,
  ],
  [
    'zab/opening',
    '11.3s partition s2,s3 | s1,s4,s5,c1,c2',
    15.5,
    /majority.*s2 and s3 fall behind/,
    /recovered/,
  ],
  [
    'work-queue/at-least-once',
    '11s..16s spike producers 10x',
    15,
    /added by the autoscaler.*are queued/,
    /throughput/,
  ],
  [
    'work-queue/at-least-once',
    '11s..16s spike producers 10x',
    40,
    /latency of jobs.*has recovered/,
    /throughput/,
  ],
  [
    'backpressure/drop-newest',
    '11s partition clients,reader,parser | writer; 18s heal',
    18.3,
    /resend timeout/,
    /recovered/,
  ],
  [
    'scaling/vertical',
    '11s..16s spike clients 10x',
    20,
    /rejected.*big had no free worker.*recovered/,
    /sent before/,
  ],
  ['cache-invalidation/write-update', '11s..16s spike clients 10x', 20, /No request failed/, /recovered/],
  [
    'multi-level-cache/l1-l2',
    '11s..16s spike clients 10x; 18.6s..23.6s spike clients 10x',
    26,
    /from \d\d to/,
    /down from/,
  ],
  ['cqrs/wait-for-version', '12s kill bus', 16.5, /are \d+ events behind/, /are missing/],
  [
    'health-checks/outlier-ejection',
    '12.165s crash s4',
    16.58,
    /none in the last.*went to s4.*lb stopped routing to s4/,
    /error rate/,
  ],
  ['service-mesh/plain-sidecars', '12s crash web', 16.6, /went to web, which is down/, /routes/],
  [
    'multi-level-cache/l1-l2',
    '12.089s partition clients,browser,cdn,proxy,app1,app2,shared1,shared2 | buffer,disk',
    16.577,
    /timed out so far, and \d+ requests are in flight.*cannot reach buffer/,
    /shared1 cannot/,
  ],
  [
    'idempotency/no-keys',
    '12.662s partition clients | pay1,ledger; 17.803s kill ledger',
    22.68,
    /clients cannot reach pay1/,
    /wait for ledger/,
  ],
  [
    'cache-eviction/lru',
    '12.912s partition readers | cache,db; 18.099s kill readers',
    22.912,
    /no client sends requests now/,
    /cannot reach/,
  ],
  [
    'social-feed/hybrid-by-followers',
    '13.431s isolate readers; 18.237s kill readers',
    22.705,
    /readers was killed/,
    /cannot reach/,
  ],
  [
    'consistent-hashing/modulo',
    '12.177s partition clients,router | node-0,node-1,node-2,node-3,node-4,db',
    17.075,
    /router cannot reach node-0, node-1, node-2, node-3 and node-4/,
    /latest/,
  ],
  ['work-queue/at-least-once', '12.521s..17.406s kill ledger', 22.447, /may not be over yet/, /is not over/],
  [
    'observability/head-sampling',
    '13.283s partition clients,auth,stock,catalog,front,orders,pay | collector',
    18.172,
    /[Nn]o trace is kept any more/,
    /recovered/,
  ],
  [
    'observability/head-sampling',
    '10s..15s partition clients,auth,stock,catalog,front,orders,pay | collector',
    22,
    /No trace was kept/,
    /healthy/,
  ],
  ['load-balancing/round-robin', '10s..15s crash clients', 22, /No requests were sent from clients/, /sends/],
  ['consistency-models/eventual', '12s..17s spike c 10x', 20, /stale data.*more than usual/, /in all/],
  ['multi-level-cache/l1-l2', '10s isolate app1', 12, /cannot reach app1\./, /shared/],
  // The gauge of a replica that is down does not follow its lag.
  ['replication/asynchronous', '10.3s crash db3', 17, /db3/, /not applied yet at db3/],
  // The cause is told beside its symptoms, however long those are.
  ['pbft/opening', '11.3s kill r2; 18.7s isolate r1', 25.7, /needs 3 signatures, and only 2/, /nother fault/],
  // The baseline is not the time in which the breaker was still open after the first fault.
  [
    'circuit-breaker/count-window',
    '12s crash dependency; 19s heal; 26s isolate dependency',
    35,
    /get a fallback\. .*its breaker opened/,
    /new ones succeed/,
  ],
  [
    'cache-stampede/unprotected',
    '12s crash cache; 27s heal',
    42,
    /[Cc]ache stays empty: each miss/,
    /Earlier/,
  ],
  [
    'circuit-breaker/none',
    '12s partition clients | caller,dependency; 20s..25s spike clients 10x',
    27,
    /ended: it multiplied the errors\. clients is still cut off\./,
    /nother fault/,
  ],
  [
    'quorum-store/one',
    '11.3s isolate c1; 18.7s kill s3',
    26,
    /failed since the kill \(\d+ in all\)/,
    /no more often/,
  ],
  [
    'consistency-models/eventual',
    '11.3s partition c | s1,s2,s3; 18.9s heal',
    26,
    /requests timed out since the partition began/,
    /the fault/,
  ],
];

it.each(TEXTS)('%s, %s: at %d s it says %s', { timeout: 60_000 }, (name, inputs, sec, says, omits) => {
  const text = textOf(tell(name, inputs, sec).narration.parts);
  expect(text).toMatch(says);
  expect(text).not.toMatch(omits);
});

it('plots the harm that it tells beside a low throughput', { timeout: 60_000 }, () => {
  const { narration } = tell(
    'replication/asynchronous',
    '11.7s..16.7s spike west 10x; 11.7s..16.7s spike east 10x; 19.7s crash east',
    27,
  );
  expect(textOf(narration.parts)).toMatch(/throughput is.*own write/);
  expect(narration.effect).toMatchObject({
    kind: 'harm',
    many: expect.stringContaining('own write') as string,
  });
});

it('does not take a failure that a node has tolerated for the cause', { timeout: 60_000 }, () => {
  const { narration } = tell(
    'rate-limiting/leaky-bucket',
    '12.3s kill store; 16.7s spike clients 10x',
    21.25,
  );
  const text = textOf(narration.brief?.sentences.flatMap(({ parts }) => parts) ?? []);
  expect(text).toMatch(/api rejects requests/);
  expect(text).not.toMatch(/went to store/);
});

it.each([
  ['12s kill store', 'store'],
  ['12s kill store; 16s spike clients 10x', 'api'],
])('after %s, Why? traces the rejections by api to %s', { timeout: 60_000 }, (inputs, root) => {
  const { session } = tell('rate-limiting/leaky-bucket', inputs, 21, { 'bot.ratePerSec': 100 });
  const scan = scanRun(session, 19 * US_PER_S, session.playheadUs);
  const actions = actionsUntil(session, session.playheadUs);
  const roots = scan.ended
    .filter(
      (one) => one.end?.status === 'rejected' && diagnoseDecisiveCall(scan, actions, one).node === 'api',
    )
    .map((one) => diagnose(scan, actions, one).node);
  expect([...new Set(roots)]).toEqual([root]);
});

it('lets Why? explain a request of the present outage, with the same reason', () => {
  const inputs = '1s..3s partition s5,s4 | s1,s2,s3,c1,c2; 6s crash s1; 6s crash s2; 6s crash s3';
  const { session, narration } = tell('raft/linearizable-reads', inputs, 14);
  for (const about of [null, { about: 'request', request: narration.example ?? 0 } as const]) {
    const replay = buildReplay(session, { about, untilUs: session.playheadUs });
    expect(replay?.captions.at(-1)?.atUs).toBeGreaterThan(6 * US_PER_S);
    expect(replay?.captions.map(({ label }) => label)).toContain('held up');
  }
});

it.each([
  [
    'load-balancing/round-robin',
    '12s..17s spike clients 10x; 20s crash s2',
    /^Recent failed requests went to s2/,
  ],
  [
    'database-choice/side-by-side',
    '11.3s crash shard2; 18.7s crash key-value',
    /half done before and after the latest crash/,
  ],
  [
    'outbox/dual-write',
    '11.8s kill broker; 20s..25s spike clients 10x',
    /incomplete before and after the spike/,
  ],
  [
    'replication/asynchronous',
    '11.7s..16.7s spike west 10x; 11.7s..16.7s spike east 10x; 19.7s crash east',
    /own write before and after the crash/,
  ],
])(
  '%s, %s: the text without numbers does not date older harm to the action',
  { timeout: 60_000 },
  (name, inputs, words) => {
    const sentences = tell(name, inputs, 27).narration.brief?.sentences ?? [];
    expect(sentences.map(({ parts }) => textOf(parts))).toContainEqual(expect.stringMatching(words));
  },
);
