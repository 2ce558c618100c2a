/** The reasons that node kinds give for work that waits. */
import { describe, expect, it } from 'vitest';
import type { ParamValue } from '../kernel/index';
import type { Wait } from '../nodes/display/index';
import { US_PER_S } from '../kernel/shared/time';
import type { Session } from '../run/session';
import { waitAt } from '../run/why/waits';
import { knobsOfVariant } from '../scenario/lab/variants';
import { sessionOf } from './testing/runs';
import { everyNth } from '../kernel/testing/effort';
import { labsWithChoices } from './testing/variants';

/** A reason, the node that gives it as `lab variant node`, the time in seconds, and inputs or `knob=value`. */
type Case = readonly [reason: string, where: string, atSec: number, ...inputs: string[]];

const crash = (...ids: string[]): string[] => ids.map((id) => `3s crash ${id}`);

// prettier-ignore
const CASES: readonly Case[] = [
  ['noQuorum', 'distributed-lock redlock c1', 20, ...crash('l3', 'l4', 'l5')],
  ['lockServerAbsent', 'distributed-lock lock-with-ttl c1', 8, ...crash('l1')],
  ['holderAbsent', 'distributed-lock lock-with-ttl c2', 4.5, '2s do c1 stall'],
  ['holderAbsent', 'leader-lease opening n2', 3.5, ...crash('n1', 'n3')],
  ['lockServerAbsent', 'leader-lease switched n2', 12, ...crash('store', 'n1', 'n3')],

  ['tooFewAnswers', 'replication semi-synchronous app1', 15, ...crash('db1', 'db2')],
  ['tooFewAnswers', 'replication semi-synchronous db3', 15, ...crash('db1', 'db2')],
  ['leaseRunning', 'replication asynchronous app1', 3.1, ...crash('db1')],
  ['promoting', 'replication asynchronous app1', 8, '2s set db2.warmUpMs 20000', '2s set db3.warmUpMs 20000', ...crash('db1')],
  ['manualFailover', 'replication asynchronous app1', 10, '2s set witness.failover manual', ...crash('db1')],
  ['witnessAbsent', 'replication asynchronous db1', 10, ...crash('witness'), ...crash('db3')],
  ['syncReplicaAbsent', 'replication synchronous db1', 6, ...crash('db3')],
  ['syncReplicaSlow', 'replication synchronous db1', 6, '3s latency db1<->db3 2s'],
  ['standbyTooSmall', 'multi-region warm-standby west', 12, '2s set west.scaleUpMs 60000', ...crash('east')],
  ['primaryAbsent', 'multi-region active-active west', 5, '3s cut east<->west'],
  ['homeRegionAbsent', 'multi-region multi-leader west', 5, 'regions.writesAt=home', ...crash('east')],
  ['noWitness', 'replication asynchronous app1', 8, 'db1.witness=', 'db2.witness=', 'db3.witness=', '0s crash witness', ...crash('db1')],

  ['noQuorum', 'raft linearizable-reads s5', 8, '3s partition s4,s5 | s1,s2,s3'],
  ['leaderAbsent', 'raft linearizable-reads s1', 3.05, ...crash('s5')],
  ['timeoutsEqual', 'raft linearizable-reads s1', 8, '2s set servers.electionTimeoutMaxMs 300', ...crash('s5')],
  ['timeoutsNarrow', 'raft linearizable-reads s1', 5, '2s set servers.electionTimeoutMaxMs 301', ...crash('s5')],
  ['timeoutsTooShort', 'raft linearizable-reads s1', 12, 'links.latencyMs=400'],
  ['noQuorum', 'paxos majority-quorums s1', 8, ...crash('s3', 's4', 's5')],
  ['duellingProposers', 'paxos majority-quorums s1', 15, 'servers.patienceMs=50', 'servers.spreadMs=0'],
  ['noQuorum', 'zab opening s1', 8, ...crash('s3', 's4', 's5')],
  ['notSynced', 'zab opening s1', 3.3, '3s kill s5'],
  ['noQuorum', 'pbft opening r2', 8, ...crash('r3', 'r4')],
  ['leaderAbsent', 'pbft opening r2', 3.1, ...crash('r1')],
  ['faultyPrimary', 'pbft opening r2', 8, '3s set r1.behaviour slow'],
  ['viewChange', 'pbft opening r2', 8, ...crash('r1'), '3s latency r2<->r3 5s', '3s latency r2<->r4 5s'],

  ['noQuorum', 'quorum-store all s1', 8, ...crash('s3')],
  ['diskBacklog', 'quorum-store lab s1', 8, 'nodes.writeTimeMs=500', 'nodes.replicaTimeoutMs=100'],
  ['partitioned', 'cap cp cp1', 8, '3s partition north-cp,cp1 | cp2,cp3,south-cp'],
  ['writesMissing', 'consistency-models causal s2', 8, 'c.moveRatio=0.5', '3s cut s1<->s2', '3s cut s1<->s3'],
  ['voteMissing', 'two-phase-commit two-phase coordinator', 8, ...crash('car')],
  ['inDoubt', 'two-phase-commit two-phase hotel', 8, '3s set coordinator.crashAt afterPrepare'],
  ['lockTimeouts', 'two-phase-commit two-phase hotel', 10, '3s set hotel.workTimeMs 2000'],

  ['pivotRetried', 'saga orchestration orchestrator', 3.8, ...crash('shipping')],
  ['stepInDoubt', 'saga orchestration orchestrator', 40, ...crash('shipping')],
  ['stepRetried', 'saga orchestration orchestrator', 4, ...crash('orders')],
  ['compensationRetried', 'saga orchestration orchestrator', 6, 'orchestrator.patience=50', 'shipping.refusalRatio=1', 'payments.stuckRatio=1'],
  ['compensationFailed', 'saga orchestration orchestrator', 40, 'shipping.refusalRatio=1', 'payments.stuckRatio=1'],
  ['pastPivot', 'saga orchestration orchestrator', 8, 'orchestrator.patience=2', 'orchestrator.attempts=100', '3s set payments.failureRatio 1'],
  ['noCompensation', 'saga no-compensation orchestrator', 8, '3s set shipping.refusalRatio 1'],
  ['receiverAbsent', 'saga choreography broker', 8, ...crash('shipping')],
  ['receiverAbsent', 'saga choreography orders', 8, ...crash('broker')],
  ['eventRetried', 'saga choreography broker', 6, 'broker.patience=50', '3s set shipping.failureRatio 1'],
  ['eventEscalated', 'saga choreography broker', 40, '3s set shipping.failureRatio 1'],

  ['behindPoison', 'work-queue fifo-groups queue', 30, 'producers.keys=1', 'producers.ratePerSec=2', 'queue.maxAttempts=100', '5s do queue poison'],
  ['behindRetry', 'work-queue fifo-groups queue', 20, 'producers.keys=1', 'queue.maxAttempts=100', '3s set consumers.failureRatio 1'],
  ['groupHeld', 'work-queue fifo-groups queue', 4, 'producers.keys=2', ...crash('c1', 'c2')],
  ['tooFewGroups', 'work-queue fifo-groups queue', 20, 'producers.keys=1'],
  ['poisonRetried', 'work-queue at-least-once queue', 12, '3s do queue poison'],
  ['noConsumer', 'work-queue at-least-once queue', 6, ...crash('c1', 'c2', 'c3')],
  ['ledgerAbsent', 'work-queue at-least-once queue', 8, ...crash('ledger')],
  ['noConsumer', 'partitioned-log opening group', 8, ...crash('c1', 'c2', 'c3')],
  ['ownerAbsent', 'partitioned-log opening group', 3.5, ...crash('c1')],
  ['oldSession', 'partitioned-log opening group', 4, '3s..3.2s kill c1'],
  ['rebalancing', 'partitioned-log opening group', 3.2, '3s join c4'],
  ['resultsAbsent', 'partitioned-log opening group', 4, ...crash('results')],
  ['leaderAbsent', 'partitioned-log opening group', 3.2, ...crash('b1')],
  ['controllerAbsent', 'partitioned-log opening group', 8, ...crash('b1', 'controller')],
  ['noInSyncReplica', 'partitioned-log opening controller', 12, ...crash('b1', 'b2', 'b3')],
  ['inSyncReplicaAbsent', 'partitioned-log opening b2', 8, 'producers.acks=all', ...crash('b1', 'controller')],
  ['tooFewInSync', 'partitioned-log opening b1', 12, 'producers.acks=all', 'b1.minInSync=3', ...crash('b2')],
  ['subscriberAbsent', 'pub-sub durable broker', 8, ...crash('mail', 'stock', 'screen', 'phone')],
  ['subscriberBehind', 'pub-sub durable broker', 10, '3s slow mail 100'],
  ['lockstep', 'pub-sub durable broker', 10, '3s set broker.waitsForAll true', '3s slow mail 20'],
  ['relayAbsent', 'outbox polled-outbox database', 8, ...crash('relay')],
  ['brokerAbsent', 'outbox change-data-capture database', 8, ...crash('broker')],
  ['relayBehind', 'outbox polled-outbox database', 15, '3s set relay.batch 1', '3s latency relay<->broker 200ms'],
  ['subscriberAbsent', 'cqrs eventually-consistent bus', 8, ...crash('names')],
  ['sourceAbsent', 'cqrs wait-for-version names', 8, ...crash('bus')],
  ['sourceAbsent', 'event-sourcing snapshots balances', 8, '3s cut balances<->store'],
  ['rebuilding', 'cqrs eventually-consistent names', 3.05, '3s do names rebuild'],
  ['eventLost', 'cqrs eventually-consistent names', 15, 'bus.delivery=atMostOnce', '3s..6s cut bus<->names'],
  ['applyBacklog', 'cqrs eventually-consistent names', 10, 'names.saveTimeMs=2000'],

  ['databaseAbsent', 'cache-patterns write-behind cache', 8, ...crash('db')],
  ['batchTooSlow', 'cache-patterns write-behind cache', 120, 'cache.coalesce=false', 'clients.writeRatio=0.6', '10s..30s crash db'],
  ['flushFailed', 'cache-patterns write-behind cache', 8, '3s set db.writeFailureRatio 1'],
  ['flushBacklog', 'cache-patterns write-behind cache', 15, '3s set cache.flushBatch 1', '3s latency cache<->db 200ms'],
  ['windowTooEmpty', 'circuit-breaker time-window caller', 100, 'clients.arrivals=even', 'clients.ratePerSec=0.05', '1s crash dependency'],
  ['ledgerAbsent', 'idempotency keys-in-memory pay1', 8, '3s cut pay1<->ledger'],
  ['keyLocked', 'idempotency keys-in-memory pay1', 8, '3s latency pay1<->ledger 1s'],
  ['proberAbsent', 'health-checks readiness lb', 10, ...crash('ops', 's4')],
  ['notDetectedYet', 'health-checks readiness lb', 3.1, ...crash('s4')],
  ['noHealthyServer', 'health-checks readiness lb', 12, ...crash('s1', 's2', 's3', 's4')],
  ['noHealthChecks', 'load-balancing round-robin lb', 3.1, 'lb.probes=false', ...crash('s2')],
  ['panicMode', 'load-balancing round-robin lb', 15, 'lb.probes=true', 'lb.panicBelow=0.5', ...crash('s1', 's2', 's3')],
  ['staleList', 'service-discovery server-side balancer', 3.5, ...crash('s1')],
  ['registryAbsent', 'service-discovery client-side app', 8, ...crash('s1', 'registry')],
  ['noList', 'service-discovery client-side app', 8, ...crash('registry'), '3s..4s crash app'],
  ['sidecarFails', 'service-mesh lab web', 10, ...crash('control'), '3s..4s crash web'],

  ['cannotLaunch', 'job-scheduler lab s1', 8, ...crash('queue')],
  ['lockServerAbsent', 'job-scheduler lab s2', 15, ...crash('lease')],
  ['directoryAbsent', 'sharding directory router', 8, ...crash('planner')],
  ['shardAbsent', 'sharding hash router', 8, ...crash('s2')],
  ['moveUndecided', 'sharding lab s1', 10, '3s do s1 split', '6.87s crash planner'],
  ['shardAbsent', 'tail-latency wait-for-all root', 8, ...crash('a1', 'a2')],
  ['nextStageAbsent', 'backpressure blocking parser', 8, ...crash('writer')],
  ['resendTimeout', 'backpressure drop-newest parser', 8.2, '3s..8s cut parser<->writer'],
  ['backpressure', 'backpressure credits parser', 15, '3s slow writer 10'],
  ['tallyBehind', 'live-voting one-partition tally0', 15, '3s slow tally0 20'],
  ['queueAbsent', 'sync-vs-async message-queue desk', 8, 'desk.outbox=false', ...crash('queue')],
  ['keptInOutbox', 'sync-vs-async message-queue desk', 8, 'desk.outbox=true', ...crash('queue')],
  ['stampede', 'cache-stampede unprotected app1', 20, '2s..8s crash cache'],
  ['loadLocked', 'cache-stampede lock app1', 4, '2s latency app1<->db 2s', '2s latency app2<->db 2s', '2s latency app3<->db 2s', '3s do cache expire'],
  ['notDetectedYet', 'multi-region warm-standby east-users', 3.1, ...crash('east')],
  ['standbyNotReady', 'multi-region warm-standby east-users', 15, ...crash('east', 'witness')],
  ['addressCached', 'multi-region warm-standby east-users', 12, 'dns.ttlMs=60000', ...crash('east')],
  ['dnsAbsent', 'multi-region warm-standby east-users', 8, ...crash('east', 'dns')],
  ['failsClosed', 'rate-limiting token-bucket g1', 8, 'gateways.scope=shared', 'gateways.storeDown=closed', ...crash('store')],
  ['failsClosed', 'zero-trust risk-based-access gateway', 30, ...crash('policy')],
];

const labs = await labsWithChoices();
/** Each variant as its lesson opens it, and as `lab` the lab with its own settings. */
const variants = labs.flatMap(({ id, lab, lesson, variants: list }) => [
  { name: `${id} lab`, lab, knobs: {} },
  ...list.map((variant) => ({ name: `${id} ${variant.id}`, lab, knobs: knobsOfVariant(lesson, variant) })),
]);
const sources = import.meta.glob<string>(['../nodes/**/*.ts', '!**/*.test.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

function knobOf(text: string): [string, ParamValue] {
  const [target, value] = text.split('=');
  return [target, /^(\d|true$|false$)/.test(value) ? (JSON.parse(value) as ParamValue) : value];
}

/** The waits by node, each checked for its form. */
function waitsIn({ model, sim: { world } }: Session): Map<string, Wait> {
  const waits = new Map<string, Wait>();
  const ids = world.nodes.map(({ id }) => id);
  for (const node of world.nodes) {
    const wait = waitAt(model, world, node);
    if (!wait) continue;
    const { says, of } = wait;
    const named = [...says.matchAll(/\{([^{}|]*)\}/g)].map(([, id]) => id);
    expect(ids, says).toEqual(expect.arrayContaining(named));
    expect(says).not.toMatch(/undefined|NaN|Infinity|\.$/);
    expect(says.split(' ').length, says).toBeLessThanOrEqual(19);
    if (typeof of !== 'string')
      expect(
        [...model.catalog.places.keys()].map((name) => name.split('.').at(-1)),
        says,
      ).toContain(of.metric);
    waits.set(node.id, wait);
  }
  return waits;
}

describe('the reason for a wait', { timeout: 120_000 }, () => {
  const cases = CASES.flatMap(([reason, where, atSec, ...inputs]) => {
    const [id, variant, node] = where.split(' ');
    return labs.some((one) => one.id === id) ? { reason, name: `${id} ${variant}`, node, atSec, inputs } : [];
  });

  it.each(cases)('is $reason at $node in $name', ({ reason, name, node, atSec, inputs }) => {
    const [{ lab, knobs }] = variants.filter((one) => one.name === name);
    const own = inputs.filter((text) => text.includes('=')).map(knobOf);
    const session = sessionOf(lab, {
      knobs: { ...knobs, ...Object.fromEntries(own) },
      inputs: inputs.filter((text) => !text.includes('=')),
    });
    session.advance(atSec * US_PER_S);
    expect(session.refusals.take().map(({ sentence }) => sentence)).toEqual([]);
    expect(waitsIn(session).get(node)?.reason).toBe(reason);
  });

  it('has a case for every reason that a kind can give', () => {
    const given = Object.values(sources)
      .filter((text) => /\bWait\b|whyWaiting/.test(text))
      .flatMap((text) => [...text.matchAll(/(?:reason: |\bwait\(\s*)'(\w+)'/g)].map(([, reason]) => reason));
    expect(new Set(CASES.map(([reason]) => reason))).toEqual(new Set(given));
  });

  it.each(everyNth(variants, 6))(
    'is missing in $name without a fault, and well formed with one',
    ({ lab, knobs }) => {
      const healthy = sessionOf(lab, { knobs });
      for (let atMs = 100; atMs <= 8000; atMs += 100) {
        healthy.advance(atMs * 1000);
        expect([...waitsIn(healthy)], `at ${atMs} ms`).toEqual([]);
      }
      // One node after the other fails, so that all mixes from one fault to a dead system come up.
      const ids = healthy.sim.world.nodes.flatMap(({ id, present }) => (present ? id : [])).reverse();
      const inputs = ids.map(
        (id, index) => `${index + 1}s ${['crash', 'pause', 'isolate'][index % 3]} ${id}`,
      );
      const failing = sessionOf(lab, { knobs, inputs });
      for (let sec = 1.5; sec <= ids.length; sec++) {
        failing.advance(sec * US_PER_S);
        waitsIn(failing);
      }
    },
  );
});
