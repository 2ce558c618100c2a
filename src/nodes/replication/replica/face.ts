/** The face of a replica. */
import type { Face, MachineView, MetricSpec, Picture, Tone } from '../../../kernel/contract';
import type { Plain } from '../../../kernel/plain';
import { entryAt, lastIndex, roles, type Entry, type Role } from '../../../patterns/replication/index';
import type { LogEntry, Membership, ReplicatedLog } from '../../serving/shown';
import { busyMeter, stationMetrics, waitingCount } from '../../serving/station';
import { stretchOf } from '../../serving/stretch';
import type { ReplicaContext, ReplicaDisk, ReplicaState } from './state';

const TONES: Readonly<Record<Role, Tone>> = {
  replica: 'calm',
  warmingUp: 'warn',
  primary: 'good',
  fenced: 'bad',
  leaving: 'warn',
};

const TITLES: Readonly<Record<string, string>> = Object.fromEntries(
  roles.chart.modes.map(({ id, title }) => [id, title.toLowerCase()]),
);

const writes = { type: 'counter', unit: 'writes' } as const;
const ms = { type: 'histogram', unit: 'ms', better: 'less' } as const;

export const replicaMetrics = {
  ...stationMetrics,
  writes: { ...writes, help: 'writes accepted as primary', better: 'neither' },
  discarded: { ...writes, help: 'writes deleted because the new primary lacks them', better: 'less' },
  unsent: {
    type: 'gauge',
    of: 'knowledge',
    unit: 'writes',
    help: 'writes that it has acknowledged as primary and has not sent to any replica',
    better: 'less',
  },
  toApply: {
    type: 'gauge',
    of: 'disk',
    unit: 'writes',
    help: 'writes received but not visible to readers yet',
    better: 'less',
  },
  waiting: {
    type: 'gauge',
    of: 'memory',
    unit: 'writes',
    help: 'writes that wait for an acknowledgement from replicas',
    better: 'less',
  },
  tooFarBehind: {
    type: 'counter',
    unit: 'reads',
    help: 'reads refused because the client had already seen newer data',
    better: 'less',
  },
  lagMs: { ...ms, help: 'time from a write at the primary until readers see it on this replica' },
  waitsForReplicasMs: { ...ms, help: 'time from a write at the primary until enough replicas have it' },
} as const satisfies Readonly<Record<string, MetricSpec>>;

export const replicaRunMetrics = {
  lostWrites: {
    ...writes,
    help: 'acknowledged writes that a new primary lacks',
    better: 'less',
  },
  outageMs: {
    ...ms,
    help: 'time from the last write of the old primary to the first acknowledged write of the new one',
  },
  detectionMs: { ...ms, help: 'first part of the outage: until the old primary is considered down' },
  promotionMs: { ...ms, help: 'second part of the outage: until a new primary is chosen and told' },
  warmUpMs: { ...ms, help: 'last part of the outage: until the new primary acknowledges a write' },
} as const satisfies Readonly<Record<string, MetricSpec>>;

export function face(state: ReplicaState, params: ReplicaContext['params']): Face {
  const { role, durable, station, waiting, alone, note } = state;
  const leads = role !== 'replica' && role !== 'warmingUp';
  const last = lastIndex(durable.store);
  const behind = last - durable.store.applied;
  return {
    headline: { value: last, unit: 'writes', help: 'writes in the log of this replica' },
    leads,
    chip: { text: `${TITLES[role]} · term ${durable.term}`, tone: TONES[role] },
    meters: [
      busyMeter(station, params.workers),
      leads
        ? {
            label: alone ? 'works without replicas' : 'waiting for replicas',
            text: String(waiting.length),
            tone: alone || waiting.length > 10 ? 'warn' : 'calm',
          }
        : { label: 'not visible yet', text: String(behind), tone: behind > 10 ? 'warn' : 'calm' },
      ...(leads ? [] : [{ label: 'lag', text: { metric: 'lagMs', stat: 'mean' as const }, unit: 'ms' }]),
    ],
    note: note === '' ? undefined : note,
  };
}

export function inspect(
  { durable, role, leaseUntilUs, followers, waiting, station, outage }: ReplicaState,
  { witness }: ReplicaContext['params'],
  clockUs: number,
): Plain {
  const { term, primary, store, acknowledged } = durable;
  const leads = role !== 'replica';
  return {
    role: TITLES[role],
    term,
    primary,
    log: lastIndex(store),
    readersSee: store.applied,
    acknowledged,
    leaseLeftMs: leads && witness !== '' ? Math.max(0, Math.round((leaseUntilUs - clockUs) / 1000)) : null,
    replicas: Object.fromEntries([...followers].map(([id, { match }]) => [id, match])),
    waitingForReplicas: waiting.length,
    waitingRequests: waitingCount(station),
    lastFailover: outage && { ...outage },
  };
}

export function machines({ role, roleSinceUs, lastChange }: ReplicaState): MachineView[] {
  return [
    {
      id: 'replica',
      title: 'Role',
      chart: roles.chart,
      mode: role,
      sinceUs: roleSinceUs,
      last: lastChange,
    },
  ];
}

function textOf({ key, value }: Entry): Pick<LogEntry, 'text' | 'short'> {
  return { text: `key ${key} = ${value}`, short: `k${key}` };
}

/** Of a replica that is down, what its disk has. */
type Holder = ReplicaState | { durable: ReplicaDisk };

/** Solid is what readers see; at a primary, what it has acknowledged. */
export const log: Picture<ReplicatedLog, Holder> = {
  name: 'replicated-log',
  draw(state, _params, ask) {
    const { store, term, acknowledged } = state.durable;
    const leads = 'role' in state && state.role !== 'replica' && state.role !== 'warmingUp';
    const { first, end } = stretchOf(ask, lastIndex(store));
    const found = Array.from({ length: Math.max(0, end - first) }, (_, i) => entryAt(store, first + i));
    return {
      snapshotIndex: 0,
      lastIndex: lastIndex(store),
      commitIndex: leads ? Math.max(acknowledged, state.begins) : store.applied,
      epoch: term,
      entries: found.flatMap((entry) =>
        entry === undefined ? [] : [{ index: entry.index, epoch: entry.term, ...textOf(entry) }],
      ),
      followers: leads ? [...state.followers].map(([id, { next, match }]) => ({ id, next, match })) : [],
    };
  },
};

/** Its term; nobody votes. */
export const member: Picture<Membership, Holder> = {
  name: 'membership',
  draw: (state) => ('role' in state ? { epoch: state.durable.term, votes: null } : null),
};
