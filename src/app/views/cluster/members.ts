/** Helpers that describe the members of a cluster: their roles, leaders and votes. Pure. */
import type { Membership, MemberVote } from '../../../nodes/display/view';
import type { ClusterLabels, NodeSnapshot, NodeDescription } from '../../../protocol/messages';
import { counted } from '../../../scenario/text/wording';

/** A node of a cluster at the current time. */
export interface Member {
  id: string;
  /** The node's state, with the id of the role as which it is drawn; null while the node is not running. */
  mode: { id: string; title: string } | null;
  /** The term, ballot or epoch. Null when the node is not running or its protocol has none. */
  epoch: number | null;
  /**
   * The votes in an election in which the node is a candidate, in the order of the members. Other nodes have none.
   */
  votes: readonly MemberVote[];
}

export function memberOf(
  { id, mode, picture }: NodeSnapshot<Membership>,
  roles: ClusterLabels['roles'] = {},
): Member {
  return {
    id,
    mode: mode && { id: roles[mode.id]?.look ?? mode.id, title: mode.title },
    epoch: picture?.epoch ?? null,
    votes: picture?.votes ?? [],
  };
}

/** The name of the group in which a node is shown. A node without a group is a group of its own. */
export function groupOf({ id, group }: NodeDescription): string {
  return group === '' ? id : group;
}

/**
 * The group with the most nodes that have states, whether they are up or not; the first one in a tie. Empty when no
 * group has two.
 */
export function largestGroup(nodes: readonly NodeDescription[]): string {
  const counts = new Map<string, number>();
  for (const node of nodes) {
    const hasStates = node.mode !== '' || node.pictures?.some(({ name }) => name === 'membership');
    if (hasStates) counts.set(groupOf(node), (counts.get(groupOf(node)) ?? 0) + 1);
  }
  let largest = '';
  for (const [group, count] of counts) if (count > Math.max(1, counts.get(largest) ?? 0)) largest = group;
  return largest;
}

/** The nodes that still act as leader, although another leads a higher term. */
export function staleLeaders(members: readonly Member[]): string[] {
  const leaders = members.filter(({ mode }) => mode?.id === 'leader');
  const newest = Math.max(...leaders.map(({ epoch }) => epoch ?? 0));
  return leaders.filter(({ epoch }) => epoch !== null && epoch < newest).map(({ id }) => id);
}

/** The leaders in words. Two leaders of different terms are both named. */
export function describeLeaders(members: readonly Member[], epochLabel = 'term', leader = 'leader'): string {
  const leaders = members.filter(({ mode }) => mode?.id === 'leader');
  const leaderLabels = leaders.map(({ id, epoch }) =>
    epoch === null ? id : `${id} in ${epochLabel} ${epoch}`,
  );
  if (leaderLabels.length === 0)
    return members.some(({ mode }) => mode?.id === 'follower') ? `No ${leader}` : '';
  if (leaderLabels.length === 1) return leaderLabels.join('').replace(/^\S+/, `$& is ${leader}`);
  return `${leaderLabels.length} ${leader.replace(/y$/, 'ie')}s: ${leaderLabels.join(', ')}`;
}

/** Describes a candidate's votes: `2 of 5 votes, s4 refused`. Empty for a node that is not a candidate. */
export function describeVotes({ votes }: Member): string {
  if (votes.length === 0) return '';
  const votersWith = (wanted: MemberVote['vote']): string[] =>
    votes.filter(({ vote }) => vote === wanted).map(({ voter }) => voter);
  const grantedCount = votersWith('granted').length;
  const rejectingVoters = votersWith('refused');
  const summary = `${grantedCount} of ${counted(votes.length, 'vote')}`;
  return rejectingVoters.length === 0 ? summary : `${summary}, ${rejectingVoters.join(', ')} rejected`;
}
