/** Tells who leads a cluster, and what has changed that since the user's action. */
import type { SimNode } from '../../kernel/world';
import { quorumChangesOf } from '../../nodes/serving/quorums';
import { clipsOf } from '../shared/log';
import type { Mark } from '../history/marks';
import { quorumLossAt } from '../shared/quorum';
import type { NarrationContext } from './context';
import type { NarrationPart, Statement } from './narration';
import { claim, event, node, nodes, say } from '../shared/narration-parts';
import { formatSeconds } from './quantities';
import { describeProtocolEvents } from './reactions';

interface Cluster {
  context: NarrationContext;
  /** The state of a leader, the words after the name of a node in it, and the noun for such a node. */
  mode: string;
  says: string;
  role: string;
  /** What the protocol calls its terms. */
  epoch: string;
  /** The marks of the members. */
  marks: readonly Mark[];
  elections: readonly Mark[];
  /** The running members that consider themselves leader. */
  leaders: readonly string[];
}

/** A new leader, a stale one beside it, or the lack of one; null when the faults have not changed who leads. */
export function describeLeadership(context: NarrationContext): Statement | null {
  const { model } = context.session;
  const groupOf = ({ index }: SimNode): string => model.nodes[index].group;
  // Nodes without a group, such as the regions of one system, compete with all of their kind.
  const keyOf = (one: SimNode): string => `${one.kind} ${groupOf(one) === one.id ? '' : groupOf(one)}`;
  const candidates = context.nodes.filter((one) => context.kindOf(one).narration?.leads);
  for (const key of new Set(candidates.map(keyOf))) {
    const cluster = clusterOf(
      context,
      candidates.filter((one) => keyOf(one) === key),
    );
    const found =
      cluster.leaders.length === 0
        ? describeVacancy(cluster)
        : (describeLostQuorum(cluster) ?? describeNewLeader(cluster));
    if (!found || !context.ifDrawn(found.parts)) continue;
    const events = describeProtocolEvents(context);
    if (!events) return found;
    const brief = [found, events].flatMap((one) => one.brief ?? []);
    return { ...found, parts: say`${found.parts}; ${events.parts}`, brief };
  }
  return null;
}

function clusterOf(context: NarrationContext, members: readonly SimNode[]): Cluster {
  const kind = context.kindOf(members[0]);
  const { mode = '', says = '' } = kind.narration?.leads ?? {};
  const marks = context.marks.filter((mark) => members.some(({ id }) => id === mark.node));
  return {
    context,
    mode,
    says,
    role: mode === 'primary' ? 'primary' : 'leader',
    epoch: kind.cluster?.epoch ?? 'term',
    marks,
    elections: marks.filter(({ moved }) => moved?.change.to === mode),
    leaders: members.filter((one) => one.up && one.mode === mode).map(({ id }) => id),
  };
}

/** The mark at which an elected node stepped down or stopped. */
function endOfTenure({ marks, mode }: Cluster, election: Mark): Mark | undefined {
  return marks.find(
    ({ node, event, life, moved }) =>
      node === election.node && event > election.event && (life === 'ends' || moved?.change.from === mode),
  );
}

/** `the higher term of s4 deposed s5`, if that has ended a tenure since the action; else null. */
function describeDeposal(cluster: Cluster): NarrationPart[] | null {
  const { context, marks, elections, epoch } = cluster;
  const tenure = elections
    .map((election) => ({ election, end: endOfTenure(cluster, election) }))
    .find(({ end }) => end && end.atUs >= context.actionUs);
  const end = tenure?.end;
  if (end?.epoch === undefined || end.epoch <= (tenure?.election.epoch ?? Infinity)) return null;
  const origin = marks.find((mark) => mark.epoch === end.epoch) ?? end;
  return origin === end
    ? null
    : context.ifDrawn(say`the higher ${epoch} of ${node(origin.node)} deposed ${node(end.node)}`);
}

function describeVacancy(cluster: Cluster): Statement | null {
  const { context, elections, says, role } = cluster;
  if (elections.length === 0) return null;
  const isNew = elections.some((one) => (endOfTenure(cluster, one)?.atUs ?? -1) >= context.actionUs);
  const deposal = describeDeposal(cluster);
  const brief = isNew
    ? event(deposal ?? say`the cluster lost its ${role}`)
    : claim(say`there is still no ${role}`);
  const parts = say`${deposal ? say`${deposal}, and ` : ''}no node ${says} now`;
  return { rule: 'leaderless', tone: 'warn', parts, brief: [brief] };
}

function describeLostQuorum({ context, leaders, role }: Cluster): Statement | null {
  const { session, world, marks, actionUs } = context;
  const history = { quorums: quorumChangesOf(world), clips: clipsOf(session.branch.inputs, marks), marks };
  const lackQuorum = (us: number): boolean => leaders.every((id) => quorumLossAt(history, id, us) !== null);
  if (!lackQuorum(world.nowUs)) return null;
  const who = leaders.length === 1 ? say`the ${role} ${nodes(leaders)}` : nodes(leaders);
  const isOlder = lackQuorum(actionUs - 1);
  const parts = say`${who} ${isOlder ? 'still ' : ''}cannot reach a quorum`;
  const brief = isOlder ? claim(parts) : event(say`${who} lost contact with a quorum`);
  return { rule: 'reaction', tone: 'warn', parts, brief: [brief] };
}

function describeNewLeader(cluster: Cluster): Statement | null {
  const { context, elections, leaders, says, role } = cluster;
  const { startUs, actionUs } = context;
  const newest = elections.findLast((mark) => leaders.includes(mark.node));
  if (!newest || newest.atUs < startUs) return null;
  const stale = leaders.filter((id) => id !== newest.node);
  const rivals = say`the stale ${role} ${nodes(stale)} ${stale.length === 1 ? 'has' : 'have'} not stepped down`;
  const deposal = describeDeposal(cluster);
  if (newest.atUs < actionUs) {
    if (stale.length > 0) return { rule: 'reaction', tone: 'warn', parts: rivals, brief: [claim(rivals)] };
    return deposal && { rule: 'reaction', tone: 'good', parts: deposal, brief: [event(deposal)] };
  }
  const isAgain = elections.findLast(({ atUs }) => atUs < newest.atUs)?.node === newest.node;
  const isFirst = startUs === actionUs && elections.find(({ atUs }) => atUs >= startUs) === newest;
  const when = isAgain ? ' again' : isFirst ? ` after ${formatSeconds(newest.atUs - startUs)}` : '';
  const parts = say`${deposal ? say`${deposal}, and ` : ''}${node(newest.node)} ${says}${when || ' now'}`;
  const brief = [...(deposal ? [deposal] : []), say`${node(newest.node)} became the ${role}${when}`].map(
    event,
  );
  return stale.length === 0
    ? { rule: 'reaction', tone: 'good', parts, brief }
    : {
        rule: 'reaction',
        tone: 'warn',
        parts: say`${parts}, and ${rivals}`,
        brief: [...brief, claim(rivals)],
      };
}
