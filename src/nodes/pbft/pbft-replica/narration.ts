/** What the narration says of a PBFT cluster. */
import { stateOf } from '../../../kernel/index';
import type {
  DowntimeContext,
  NodeActionContext,
  KindNarration,
  Wait,
  WaitContext,
} from '../../display/index';
import { primaryOf, quorumOf, type Behaviour } from '../../../patterns/pbft/index';
import { counted, linked } from '../../wording/phrases';
import { lagBy, overdueEntries } from '../../toolkit/replica-lag';
import { waitForAbsent } from '../../display/waits';
import { PBFT_REPLICA } from '../kinds';
import type { ReplicaState } from './state';

function whileGone({ gone, nodes, count }: DowntimeContext): string | null {
  const peers = nodes.filter((node) => node !== gone && node.params.group === gone.params.group);
  const others = peers
    .flatMap((node) => stateOf(node, PBFT_REPLICA) ?? [])
    .filter(({ role }) => role !== 'stopped');
  const first = others.at(0);
  if (!first?.durable.members.includes(gone.id)) return null;
  const signers = others.filter(({ settings }) => settings.behaviour !== 'silent').length;
  const needed = quorumOf(first);
  if (signers < needed)
    return `a request needs ${counted(needed, 'signature')}, and only ${signers} can come`;
  const next = peers.find((node) => node.up && node.mode === 'primary' && count(node, 'viewsBegun') > 0);
  if (next) return `the backups made {${next.id}} the primary`;
  const changing = others.filter(({ role }) => role === 'changing').map(({ id }) => id);
  if (changing.length > 1) return `${linked(changing)} have timed out, and request a view change`;
  const { members, view } = first.durable;
  if (first.role === 'changing' || primaryOf(members, view) !== gone.id) return null;
  return 'it was the primary, so requests get no sequence number. Clients will turn to the backups, whose timers then start';
}

function untilBack({ gone }: DowntimeContext): string | null {
  return stateOf(gone, PBFT_REPLICA)?.role === 'changing'
    ? `{${gone.id}} has requested a view change, and signs nothing until the new view`
    : null;
}

function afterAction({ count }: NodeActionContext): ReturnType<NonNullable<KindNarration['afterAction']>> {
  if (count('equivocations') === 0)
    return { says: 'it waits for two requests, to give both the same sequence number', tone: 'calm' };
  const lie = 'it gave one sequence number to two requests';
  if (count('rivalsCommitted') > 0) return { says: `${lie}, and both got enough signatures`, tone: 'bad' };
  const safe = `${lie}. Honest replicas sign only one, so one of the two got too few signatures`;
  return { says: safe, tone: count('catchUps') > 0 ? 'good' : 'warn' };
}

/** What a liar does to clients while it is the primary. */
const AS_PRIMARY: Readonly<Partial<Record<Behaviour, string>>> = {
  silent: '{me} is the primary, and sends nothing',
  equivocating: '{me} holds each request until it has a second one for the same sequence number',
  slow: '{me} proposes just before each view timeout expires, so nobody replaces it',
};

function whyWaiting(context: WaitContext<ReplicaState, unknown>): Wait | null {
  const { me, state, nodes, reaches } = context;
  const { members, view } = state.durable;
  if (!members.includes(me.id)) return null;
  const behaviourOf = (id: string): Behaviour => {
    const node = nodes.find((one) => one.id === id);
    return (node && stateOf(node, PBFT_REPLICA)?.settings.behaviour) ?? 'honest';
  };
  const wait = (reason: string, says: string): Wait => ({ reason, of: 'requests', says });
  const signers = members.filter((id) => reaches(id) && behaviourOf(id) !== 'silent').length;
  const needed = quorumOf(state);
  if (signers < needed)
    return wait(
      'noQuorum',
      `a request needs ${counted(needed, 'signature')}, and {${me.id}} can get only ${signers}`,
    );
  // The others go on without a replica that is alone in a view change.
  if (state.role === 'changing') {
    const working = nodes.filter(
      (node) =>
        members.includes(node.id) && reaches(node.id) && stateOf(node, PBFT_REPLICA)?.role !== 'changing',
    );
    return working.length < needed
      ? wait('viewChange', 'no request is ordered until the view change is complete')
      : null;
  }
  const primary = primaryOf(members, view);
  const lie = reaches(primary) ? AS_PRIMARY[behaviourOf(primary)] : undefined;
  if (lie !== undefined) return wait('faultyPrimary', lie.replace('{me}', `{${primary}}`));
  return waitForAbsent(
    context,
    [primary],
    wait('leaderAbsent', 'until a view change, requests wait for the primary'),
  );
}

export const narration: KindNarration<ReplicaState> = {
  whyWaiting,
  leads: { mode: 'primary', says: 'is the primary' },
  spare: 'the other replicas still give enough signatures',
  whileGone,
  untilBack,
  replication: {
    groupParam: 'group',
    lagOf: ({ id, state }, { replicas, nowUs, delayUs }) => {
      if (!state.durable.members.includes(id) || state.settings.behaviour !== 'honest') return null;
      const missing = overdueEntries(
        state.durable.store.seq,
        replicas,
        (one) => one.durable.store.seq,
        nowUs - delayUs,
      );
      return lagBy(missing, 'committed request');
    },
  },
  afterAction,
  explains: ({ state }) =>
    state?.role === 'primary' ? (AS_PRIMARY[state.settings.behaviour] ?? null) : null,
};
