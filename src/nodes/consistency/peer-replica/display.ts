import { US_PER_MS, type Plain } from '../../../kernel/index';
import { withDisplay, type Wait, type WaitContext, type NodeSummary } from '../../display/index';
import { lagBehindSites } from '../../toolkit/replica-lag';
import { waitForAbsent } from '../../display/waits';
import type { PeerReplicaState } from './state';
import { kind, type ReplicaContext, awaitedFrom } from './index';

function awaitsWritesOf(state: PeerReplicaState, site: string): boolean {
  const { copy, caughtUp, recovers } = state.durable;
  return state.waiting.some(
    ({ body }) =>
      !caughtUp ||
      recovers ||
      body.withinUs !== undefined ||
      awaitedFrom(state, site) > (copy.reach[site] ?? 0),
  );
}

/** A wait for writes that the next pull brings is normal. Only a replica that cannot be asked makes it last. */
function whyWaiting(context: WaitContext<PeerReplicaState, ReplicaContext['params']>): Wait | null {
  const { me, state, params, members } = context;
  const awaited = members(params.group).filter((site) => awaitsWritesOf(state, site));
  const says = `{${me.id}} holds requests back until it has the writes of`;
  return waitForAbsent(context, awaited, { reason: 'writesMissing', of: 'requests', says });
}

/** Number of keys whose values are shown on the card. */
const KEYS_SHOWN = 3;

function summary({ durable, held, waiting }: PeerReplicaState): NodeSummary {
  const { latest } = durable.copy;
  const holds = [...held.values()].reduce((sum, writes) => sum + writes.length, 0);
  return {
    headline: {
      value: { metric: 'served', stat: 'rate' },
      unit: 'ok/s',
      help: 'reads and writes served',
    },
    chip:
      waiting.length > 0
        ? { text: `${waiting.length} blocked`, tone: 'warn' }
        : { text: holds > 0 ? `holds ${holds} back` : 'none blocked', tone: 'muted' },
    meters: Array.from({ length: KEYS_SHOWN }, (_, key) => ({
      label: `key ${key}`,
      text: String(latest.get(key)?.value ?? '–'),
    })),
  };
}

function inspect({ durable, held, waiting }: PeerReplicaState): Plain {
  const { latest, reach } = durable.copy;
  return {
    holds: [...latest.values()].map(({ key, value, stamp, site }) => ({ key, value, stamp, site })),
    knowsUpTo: { ...reach },
    heldBack: [...held.values()].flat().map(({ key, value, site, after }) => ({
      key,
      value,
      site,
      after: { ...after },
    })),
    waiting: waiting.map(({ from, type, body }) => ({
      from,
      type,
      needs: { ...body.needs },
    })),
  };
}

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary,
  inspect,
  narration: {
    whyWaiting,
    replication: {
      groupParam: 'group',
      lagOf: ({ state, params }, { replicas, nowUs, delayUs }) =>
        lagBehindSites(state, replicas, nowUs - delayUs - params.pullEveryMs * US_PER_MS),
    },
    explains: ({ count, isGone, it, state }) =>
      // Replicas wait for each other all the time. Only a wait for the one that is gone is due to the fault.
      (isGone ? state !== null && awaitsWritesOf(state, it) : it === '' && count('waited') > 0)
        ? 'a replica does not respond until it has the writes that the client needs'
        : null,
  },
  steps: {
    messages: { pull: 'request for missing writes' },
    events: { pull: '{me} asks the other replicas for their writes' },
  },
});
