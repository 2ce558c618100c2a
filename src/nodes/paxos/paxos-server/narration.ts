/** What the narration says of a Paxos cluster. */
import { stateOf, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type {
  DowntimeContext,
  NodeActionContext,
  KindNarration,
  Wait,
  WaitContext,
} from '../../display/index';
import { quorumOf } from '../../../patterns/paxos/index';
import { counted, abridged, runningCount } from '../../wording/phrases';
import { lagBy, overdueEntries } from '../../toolkit/replica-lag';
import { waitForLeader } from '../../display/waits';
import { PAXOS_SERVER } from '../kinds';
import { valueText } from '../words';
import type { PaxosContext, PaxosNodeState } from './state';

function whileGone({ gone, nodes, count }: DowntimeContext): string | null {
  const others = nodes.flatMap((node) => {
    const state = node !== gone && node.params.group === gone.params.group && stateOf(node, PAXOS_SERVER);
    return state && state.role !== 'stopped' ? [{ node, state }] : [];
  });
  const leader = others.find(({ state }) => state.role === 'leader');
  if (leader) {
    const { id, durable, takenOver } = leader.state;
    if (count(leader.node, 'ballotsWon') === 0) return null;
    const leads = `{${id}} ${abridged(`is leader with ballot ${durable.own.round}`, 'became the leader')}`;
    if (!takenOver) return `${leads}. It found no undecided vote that it had to adopt`;
    return `${leads}. It saw a vote for “${valueText(takenOver.value)}” but not the result, so it had to propose that value again`;
  }
  const candidate = others.find(({ state }) => state.role === 'candidate')?.state;
  if (candidate) return asks(`{${candidate.id}}`, candidate);
  return others.length === 0
    ? null
    : `there is no leader${abridged(': the others wait for a timeout, then one starts a higher ballot')}`;
}

function asks(who: string, state: Readonly<PaxosNodeState>): string {
  const has = counted(state.promisers.length, 'promise');
  return `${who} is a candidate, but ${abridged(`has ${has} and needs ${quorumOf(state, 'promiseQuorum')}`, 'has too few promises')}`;
}

function afterAction({
  action,
  count,
}: NodeActionContext): ReturnType<NonNullable<KindNarration['afterAction']>> {
  if (action !== 'propose') return null;
  if (count('wishesChosen') > 0)
    return { says: 'a proposer’s own value is chosen for the slot', tone: 'good' };
  if (count('wishesLost') > 0)
    return { says: 'another value had votes for that slot first, so that value is chosen', tone: 'calm' };
  const ballots = count('ballotsStarted');
  if (ballots < 3) return { says: 'it sends prepare, and then accept', tone: 'calm' };
  return {
    says: `${runningCount(ballots, 'ballot has', 'ballots have')} started since, and no proposer’s value has been chosen`,
    tone: 'warn',
  };
}

/** More ballots than this within seconds are a duel, and no ordinary change of the leader. */
const MAX_BALLOTS = 5;

function whyWaiting(context: WaitContext<PaxosNodeState, unknown>): Wait | null {
  const { state, nodes, nowUs, reaches, lately } = context;
  const { members } = state.durable;
  const [promises, votes] = [quorumOf(state, 'promiseQuorum'), quorumOf(state, 'voteQuorum')];
  const leaders = nodes.filter((node) => reaches(node.id) && stateOf(node, PAXOS_SERVER)?.role === 'leader');
  const needed = leaders.length > 0 ? votes : Math.max(promises, votes);
  const wait = waitForLeader(context, { members, needed, noun: 'servers', of: 'requests' }, state.leader);
  // In a duel, each proposer leads for a moment.
  const isSettled = leaders.some(({ stateSinceUs }) => nowUs - stateSinceUs > US_PER_S);
  if (wait || isSettled || lately('ballotsStarted') <= MAX_BALLOTS) return wait;
  return {
    reason: 'duellingProposers',
    of: 'requests',
    says: 'proposers duel: a higher ballot starts before the last one has its votes',
  };
}

export const narration: KindNarration<PaxosNodeState, PaxosContext['params']> = {
  whyWaiting,
  leads: { mode: 'leader', says: 'is the leader' },
  spare: 'the other servers still make a quorum',
  whileGone,
  replication: {
    groupParam: 'group',
    lagOf: ({ id, state, params }, { replicas, nowUs, delayUs }) => {
      if (!state.durable.members.includes(id)) return null;
      // The next heartbeat tells what is chosen, and may wait for two disk writes.
      const dueUs = nowUs - delayUs - (params.heartbeatMs + 2 * params.diskMs) * US_PER_MS;
      const missing = overdueEntries(
        state.durable.log.length,
        replicas,
        (one) => one.durable.log.length,
        dueUs,
      );
      return lagBy(missing, 'log entry', 'log entries');
    },
  },
  afterAction,
  explains: ({ state }) => (state?.role === 'candidate' ? asks('{me}', state) : null),
};
