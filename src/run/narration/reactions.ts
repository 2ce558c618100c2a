/** Finds what the system did by itself: changes of leader, counted protocol events, and transitions of state machines. */
import { OUT_OF_MEMORY } from '../../kernel/lifecycle';
import type { SimNode } from '../../kernel/world';
import { quorumChangesOf } from '../../nodes/serving/quorums';
import { machinesOf } from '../cards/summaries';
import { clipsOf } from '../history/log';
import { quorumLossAt } from '../history/quorum';
import type { NarrationContext } from './context';
import { affectedNodes } from './group-faults';
import type { NarrationPart, Statement } from './narration';
import { fillTemplate, node, nodes, say } from './parts';
import { countWords, formatSeconds } from './quantities';

const MAX_NAMED = 3;

/** A new leader, a stale one beside it, or the lack of one; null when the faults have not changed who leads. */
export function describeLeadership(context: NarrationContext): Statement | null {
  const { model } = context.session;
  const groupOf = ({ index }: SimNode): string => model.nodes[index].group;
  // Nodes without a group, such as the regions of one system, compete with all of their kind.
  const clusterOf = (one: SimNode): string => `${one.kind} ${groupOf(one) === one.id ? '' : groupOf(one)}`;
  const candidates = context.nodes.filter((one) => context.kindOf(one).narration?.leads);
  for (const cluster of new Set(candidates.map(clusterOf))) {
    const found = describeCluster(
      context,
      candidates.filter((one) => clusterOf(one) === cluster),
    );
    const events = found && describeProtocolEvents(context);
    if (found && context.ifDrawn(found.parts))
      return events ? { ...found, parts: say`${found.parts}; ${events}` } : found;
  }
  return null;
}

function lacksQuorum({ session, world, marks }: NarrationContext, id: string): boolean {
  const history = { quorums: quorumChangesOf(world), clips: clipsOf(session.branch.inputs, marks), marks };
  return quorumLossAt(history, id, world.nowUs) !== null;
}

function describeCluster(context: NarrationContext, members: readonly SimNode[]): Statement | null {
  const { marks, startUs, action } = context;
  const { mode = '', says = '' } = context.kindOf(members[0]).narration?.leads ?? {};
  const elections = marks.filter(
    (mark) => mark.moved?.change.to === mode && members.some(({ id }) => id === mark.node),
  );
  const before = elections.findLast(({ atUs }) => atUs < startUs);
  const leaders = members.filter((one) => one.up && one.mode === mode).map(({ id }) => id);
  if (leaders.length === 0)
    return elections.length > 0
      ? { rule: 'leaderless', tone: 'warn', parts: say`no node ${says} now` }
      : null;
  const role = mode === 'primary' ? 'primary' : 'leader';
  if (leaders.every((id) => lacksQuorum(context, id))) {
    const who = leaders.length === 1 ? say`the ${role} ${nodes(leaders)}` : nodes(leaders);
    return { rule: 'reaction', tone: 'warn', parts: say`${who} cannot reach a quorum` };
  }
  const newest = elections.findLast((mark) => leaders.includes(mark.node));
  if (!newest || newest.atUs < startUs || (before?.node === newest.node && leaders.length === 1)) return null;
  const stale = leaders.filter((id) => id !== newest.node);
  const isDirect = startUs === action.input.atUs && action.healedUs === null;
  const parts = say`${node(newest.node)} ${says} ${isDirect ? `after ${formatSeconds(newest.atUs - startUs)}` : 'now'}`;
  if (stale.length === 0) return { rule: 'reaction', tone: 'good', parts };
  const verb = stale.length === 1 ? 'has' : 'have';
  return {
    rule: 'reaction',
    tone: 'warn',
    parts: say`${parts}, and the stale ${role} ${nodes(stale)} ${verb} not stepped down`,
  };
}

/** The first of the events that the kinds count, such as overwritten log entries; null when none has happened. */
export function describeProtocolEvents(context: NarrationContext): NarrationPart[] | null {
  const { places } = context.session.model.catalog;
  for (const { metric, one, many } of new Set(
    context.nodes.flatMap((it) => context.kindOf(it).narration?.events ?? []),
  )) {
    const count = context.total(
      context.nodes.flatMap(({ id }) => places.get(`${id}.${metric}`)?.index ?? []),
    );
    if (count > 0) return say`${countWords(count, one, many)}`;
  }
  return null;
}

/** The drawn nodes that have run out of memory since the first fault, even if they have restarted since. */
export function describeOutOfMemory({ marks, startUs, visibility }: NarrationContext): Statement | null {
  const deaths = marks.filter(
    ({ life, text, atUs }) => life === 'ends' && text.endsWith(OUT_OF_MEMORY) && atUs >= startUs,
  );
  const ids = [...new Set(deaths.map((mark) => mark.node))].filter((id) => visibility.isDrawn(id)).sort();
  if (ids.length === 0) return null;
  const who = ids.length > MAX_NAMED ? countWords(ids.length, 'node') : nodes(ids);
  return { rule: 'reaction', tone: 'bad', parts: say`${who} ran out of memory` };
}

/** A transition for which a kind or a policy declares a sentence, with the node ids for `{me}` and `{it}`. */
interface Transition {
  machine: string;
  says: string;
  me: string;
  it: string;
  atUs: number;
}

function transitionsSince({ marks, session: { model } }: NarrationContext, sinceUs: number): Transition[] {
  return marks.flatMap(({ moved, node: me, atUs }) => {
    const index = model.nodeIndex.get(me);
    if (atUs < sinceUs || moved === undefined || index === undefined) return [];
    const { machine, change } = moved;
    const [key, policy = ''] = machine.split('/');
    const sentences = (policy === '' ? model.nodes[index].kind.narration : model.policies.get(policy))
      ?.answers;
    if (!sentences || !Object.hasOwn(sentences, change.to)) return [];
    return [{ machine, says: sentences[change.to], me, it: model.nodeIndex.has(key) ? key : '', atUs }];
  });
}

/** A transition that is still in effect, such as an open breaker. One about the newest fault's target comes first. */
export function describeTransition(context: NarrationContext): NarrationPart[] | null {
  const { input, alsoOpen } = context.action;
  // An isolated node considers all others dead, and a node that is down has forgotten its machines.
  const isolated = context.isolatedIds();
  const latest = new Map(
    transitionsSince(context, context.startUs).map((one) => [`${one.me} ${one.machine}`, one]),
  );
  const newestFirst = [...latest.values()].sort((a, b) => b.atUs - a.atUs);
  const current = newestFirst.filter(
    ({ me, it, atUs }) =>
      !isolated.includes(me) &&
      context.visibility.isDrawn(it) &&
      context.nodes.some(({ id, up, sinceUs }) => id === me && up && sinceUs <= atUs),
  );
  const hit = [input, ...alsoOpen];
  const about = hit.flatMap((fault) =>
    current.filter(({ it, atUs }) => atUs >= fault.atUs && affectedNodes(fault).includes(it)),
  );
  const isDrawn = ({ me }: { me: string }): boolean => context.visibility.isDrawn(me);
  const chosen =
    about.find(isDrawn) ??
    current.filter(isDrawn).find(({ it }) => !hit.flatMap(affectedNodes).includes(it)) ??
    about.find(({ me }) => soleNodeName(context, me) !== null);
  if (!chosen) return null;
  // One sentence names all nodes to which the same was done: `ops marked s1, s2 and s3 not ready`.
  const same = current.filter(({ says, me }) => says === chosen.says && me === chosen.me);
  const says = isDrawn(chosen)
    ? chosen.says
    : chosen.says.replaceAll('{me}', `${soleNodeName(context, chosen.me)}`);
  return fillTemplate(says, { me: chosen.me, it: same.map(({ it }) => it).sort() });
}

/** What to call a node that is not drawn, such as `the load balancer`; null if that would be ambiguous. */
function soleNodeName(context: NarrationContext, id: string): string | null {
  const one = context.nodes.find((other) => other.id === id);
  if (!one || context.nodes.some((other) => other !== one && other.kind === one.kind)) return null;
  return `the ${context.kindOf(one).title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}`;
}

/** The transition with which the system has ended the fault, such as a restart by an orchestrator; else null. */
export function findSelfHealing(context: NarrationContext): { parts: NarrationPart[]; atUs: number } | null {
  const { healedUs, input } = context.action;
  if (healedUs === null || input.untilUs === healedUs) return null;
  if (context.session.branch.inputs.some(({ atUs }) => atUs === healedUs)) return null;
  const by = transitionsSince(context, healedUs).find(
    ({ atUs, it }) => atUs === healedUs && it === input.target,
  );
  const parts = by && context.ifDrawn(fillTemplate(by.says, { me: by.me, it: by.it }));
  return parts ? { parts, atUs: healedUs } : null;
}

/** A state machine, such as a circuit breaker, that has left its normal state since the first fault and is not back. */
export function describeUnrecoveredMachine(context: NarrationContext): NarrationPart[] | null {
  const { sim, model } = context.session;
  for (const one of context.nodes) {
    for (const { id, mode, sinceUs } of machinesOf(sim, one)) {
      const [key, policy = ''] = id.split('/');
      const until = (policy === '' ? context.kindOf(one).narration : model.policies.get(policy))?.until;
      const it = context.world.nodes.find((other) => other.id === key);
      if (!until || mode === until.mode || sinceUs < context.startUs || it?.up === false) continue;
      const parts = fillTemplate(until.says, { me: one.id, it: it?.id ?? '' });
      return context.ifDrawn(parts) ?? say`not all nodes are back in service`;
    }
  }
  return null;
}
