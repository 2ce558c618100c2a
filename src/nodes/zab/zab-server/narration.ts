/** What the narration says of a Zab cluster. */
import { diskOf, isKilled, stateOf, US_PER_S, US_PER_MS } from '../../../kernel/index';
import type { DowntimeContext, KindNarration, Wait, WaitContext } from '../../display/index';
import { isMajority, isServing, quorumOf } from '../../../patterns/zab/index';
import { lagBy, overdueEntries } from '../../toolkit/replica-lag';
import { waitForLeader } from '../../display/waits';
import { ZAB_SERVER } from '../kinds';
import type { ZabContext, ZabNodeState } from './state';

/** The phase in which the others are, until one of them leads. */
function whileGone({ gone, nodes }: DowntimeContext): string | null {
  const durable = diskOf(gone, ZAB_SERVER);
  if (!durable?.members.includes(gone.id)) return null;
  const others = nodes
    .filter((node) => node !== gone && durable.members.includes(node.id))
    .flatMap((node) => stateOf(node, ZAB_SERVER) ?? []);
  if (others.some(({ role }) => role === 'leader')) return null;
  if (!isMajority({ durable }, others.length))
    return 'the others are not a majority, so they cannot elect a leader';
  const elected = others.find(({ leading }) => leading !== null);
  if (elected) return `{${elected.id}} is elected, but accepts no write until a majority has its log`;
  const waiting = others.find(({ upstream }) => upstream?.to === gone.id);
  if (!waiting) return 'the others elect a new leader, and serve no client meanwhile';
  if (isKilled(gone)) return 'its connections are closed, and its followers have not heard of that yet';
  const seconds = (waiting.settings.silentTicks * waiting.settings.tickUs) / US_PER_S;
  return `no write is committed without the leader. Its followers notice only after ${seconds} s of silence`;
}

/** A server that follows a leader serves reads from its own data, also when no write can be committed. */
function whyWaiting(context: WaitContext<ZabNodeState, unknown>): Wait | null {
  const { me, state } = context;
  const { members } = state.durable;
  const of = isServing(state) ? 'writes' : 'requests';
  const leader = state.upstream?.to ?? '';
  const wait = waitForLeader(context, { members, needed: quorumOf(state), noun: 'servers', of }, leader);
  // The election at the start of a run is a normal wait.
  if (wait || isServing(state) || state.delivered === 0) return wait;
  return {
    reason: 'notSynced',
    of,
    says: `{${me.id}} serves no client until a leader is elected and has synced it`,
  };
}

export const narration: KindNarration<ZabNodeState, ZabContext['params']> = {
  whyWaiting,
  spare: 'a majority of the servers is enough',
  leads: { mode: 'leader', says: 'is the leader' },
  whileGone,
  replication: {
    groupParam: 'group',
    lagOf: ({ id, state, params }, { replicas, nowUs, delayUs }) => {
      if (!state.durable.members.includes(id)) return null;
      // A commit waits for the disk write under way, and the one with the transaction.
      const dueUs = nowUs - delayUs - 2 * params.diskMs * US_PER_MS;
      return lagBy(
        overdueEntries(state.delivered, replicas, (one) => one.delivered, dueUs),
        'transaction',
      );
    },
  },
  events: [
    {
      metric: 'truncated',
      one: 'transaction that the new leader does not have was dropped',
      many: 'transactions that the new leader does not have were dropped',
    },
  ],
};
