import type { Plain } from '../../../kernel/index';
import type { NodeSummary, Tone, FaultContext } from '../../display/index';
import { vectorClockOf, hintCount, showClock, type Version } from '../../../patterns/quorum/index';
import type { Allowed } from '../../../patterns/partition-detector/index';
import { takenNow } from './splitting';
import { needsOf, replicaCount, type QuorumNodeState, type QuorumParams } from './state';
import { rejectionBySide, waitForDisk } from './waits';

export function summary(state: QuorumNodeState, params: QuorumParams): NodeSummary {
  const { durable, suspects, siblings, tombstones, split } = state;
  const n = replicaCount(state, params);
  const { read, write } = needsOf(params, n);
  const hints = hintCount(durable.hints);
  return {
    headline: {
      value: { metric: 'coordinated', stat: 'rate' },
      unit: 'accepted/s',
      help: 'reads and writes coordinated per second',
    },
    chip: splitChip(state, params) ?? {
      text: read === write ? `R = W = ${read}` : `R = ${read}, W = ${write}`,
      tone: read + write > n || split !== null ? 'muted' : 'warn',
    },
    meters: [
      {
        label: params.conflicts === 'vectorClocks' ? 'siblings' : 'keys',
        text: String(params.conflicts === 'vectorClocks' ? siblings : durable.store.size - tombstones),
      },
      { label: 'hints', text: String(hints) },
      lastMeter(state, params),
    ],
    ...(suspects.size > 0 && { note: `treats ${[...suspects.keys()].join(', ')} as down` }),
  };
}

const TAKES: Readonly<Record<Allowed, { says: string; tone: Tone }>> = {
  all: { says: 'serves', tone: 'calm' },
  staleReads: { says: 'read-only', tone: 'warn' },
  nothing: { says: 'rejects', tone: 'bad' },
};

/** The behaviour of this side during a partition; null without a partition, or without detection. */
function splitChip(state: QuorumNodeState, params: QuorumParams): NodeSummary['chip'] | null {
  const { split } = state;
  if (split === null || split.standing === 'whole') return null;
  const { says, tone } = TAKES[takenNow(state, params)];
  return { text: split.side.length === 1 ? `alone, ${says}` : says, tone };
}

function lastMeter(
  { disk, conflicts, split }: QuorumNodeState,
  { settlesConflicts }: QuorumParams,
): NodeSummary['meters'][number] {
  if (settlesConflicts) {
    const waiting = conflicts.length;
    return { label: 'conflicts', text: String(waiting) };
  }
  if (split !== null)
    return { label: 'rejected', text: { metric: 'refusedSplit', stat: 'rate' }, unit: '/s' };
  return { label: 'disk queue', text: String(disk.queue.length) };
}

/** Keys shown by the inspector. */
const KEYS_SHOWN = 12;

function shown(version: Version): Plain {
  const { value, deleted, stampUs } = version;
  return { value: deleted ? 'deleted' : value, stampUs, clock: showClock(vectorClockOf(version)) };
}

export function inspect(
  { durable, suspects, operations, ring, split, conflicts }: QuorumNodeState,
  params: QuorumParams,
): Plain {
  const n = replicaCount({ ring }, params);
  const keys = [...durable.store].sort(([a], [b]) => a - b).slice(0, KEYS_SHOWN);
  return {
    waitsFor: { ...needsOf(params, n), replicas: n },
    underWay: operations.size,
    takesForDown: [...suspects.keys()],
    ...(split && { onItsSide: split.side.slice(), standing: split.standing }),
    ...(params.settlesConflicts && { conflicts: conflicts.map((key) => `key ${key}`) }),
    hints: Object.fromEntries(
      [...durable.hints].map(([owner, kept]) => [owner, [...kept.keys()].map((key) => `key ${key}`)]),
    ),
    keys: Object.fromEntries(keys.map(([key, versions]) => [`key ${key}`, versions.map(shown)])),
  };
}

/** Why a node rejects requests or goes on alone, or the store goes on without one node as long as no other is silent. */
export function explains({
  me,
  state,
  params,
  it,
  isGone,
  facesClients,
  count,
}: FaultContext<QuorumNodeState, QuorumParams>): string | null {
  if (state?.split?.side.length === 1 && takenNow(state, params) === 'all')
    return '{me} reaches no other replica, and responds from its own';
  const rejection = state && count('refusedSplit') > 0 ? rejectionBySide('me', state, params) : null;
  const wait = rejection ?? (state && !isGone && it !== me ? waitForDisk('me', state, params) : null);
  if (wait) return wait.says;
  if (!isGone || state?.split !== null || state.silent.size !== 1 || !state.silent.has(it)) return null;
  const n = replicaCount(state, params);
  const { read, write } = needsOf(params, n);
  const needed = Math.max(read, write);
  return needed < n
    ? `${facesClients ? 'clients' : 'callers'} still try {it} now and then, although ${needed} of ${n} replicas ${needed === 1 ? 'is' : 'are'} enough`
    : null;
}
