/** Why commands wait at a Raft server. */
import { stateOf } from '../../../kernel/index';
import type { Wait, WaitContext } from '../../display/index';
import { quorumOf, votersOf } from '../../../patterns/raft/index';
import { lasting } from '../../wording/phrases';
import { waitForLeader } from '../../display/waits';
import { RAFT_SERVER } from '../kinds';
import type { RaftContext, RaftNodeState } from './state';

type Context = WaitContext<RaftNodeState, RaftContext['params']>;

/** Why elections fail again and again, although a majority is in reach. */
function waitForElection(
  { me, state, nodes, reaches, roundTripUs, lately }: Context,
  of: Wait['of'],
): Wait | null {
  const voters = nodes.filter(({ id }) => votersOf(state.config).includes(id) && reaches(id));
  const servers = voters.flatMap((node) => stateOf(node, RAFT_SERVER) ?? []);
  const failed = voters.reduce((sum, { id }) => sum + lately('splitVotes', id), 0);
  if (failed < 2 || servers.some(({ role }) => role === 'leader')) return null;

  const minUs = Math.min(...servers.map(({ settings }) => settings.electionTimeoutMinUs));
  const maxUs = Math.max(...servers.map(({ settings }) => settings.electionTimeoutMaxUs));
  const tripUs = Math.min(...voters.filter((node) => node !== me).map(({ id }) => roundTripUs(id)));
  if (maxUs <= tripUs)
    return {
      reason: 'timeoutsTooShort',
      of,
      says: 'elections fail, because the election timeout expires before the votes arrive',
    };
  if (minUs === maxUs)
    return {
      reason: 'timeoutsEqual',
      of,
      says: `votes split, because all servers have the same election timeout, ${lasting(minUs)}`,
    };
  if (maxUs - minUs < tripUs)
    return {
      reason: 'timeoutsNarrow',
      of,
      says: 'votes split, because the election timeouts differ by less than a round trip',
    };
  return null;
}

export function whyWaiting(context: Context): Wait | null {
  const { config, settings, role, leader } = context.state;
  const of = settings.reads === 'local' ? 'writes' : 'requests';
  // During a joint change, every decision needs a majority of both sets.
  for (const members of [config.members, config.newMembers ?? []]) {
    const needed = quorumOf(members.length, settings.halfIsEnough);
    const wait = waitForLeader(
      context,
      { members, needed, noun: 'servers', of },
      role === 'leader' ? context.me.id : leader,
    );
    if (wait) return wait;
  }
  return waitForElection(context, of);
}
