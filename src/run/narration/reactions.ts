/**
 * Finds how the system reacted to an action: a new leader, state transitions for which a kind or policy declares a
 * sentence, and log notes of a type that did not occur before.
 */
import type { KindNarration } from '../../kernel/narration';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { machinesOf } from '../cards/summaries';
import type { Mark } from '../history/marks';
import { affectedNodes } from './group-faults';
import type { NarrationContext } from './context';
import { fillTemplate, node, say } from './parts';
import type { NarrationPart } from './narration';

export interface Reaction {
  parts: NarrationPart[];
  atUs: number;
  /** It is known only from a note in the log, so it may not be a remedy. */
  isNote?: boolean;
}

/** The reactions since a time: a new leader first, then those about the action's target, or else any declared one. */
export function findReactions(context: NarrationContext, sinceUs: number): Reaction[] {
  const { action } = context.action.input;
  const ends = affectedNodes(context.action.input);
  const leaderChange = findNewLeader(context, sinceUs);
  const recentMarks = context.marks
    .filter(({ atUs }) => atUs >= sinceUs)
    // An isolated node considers all others dead, which is not a reaction of the system.
    .filter((mark) => !(action === 'isolate' && ends.includes(mark.node)));
  const transitions = recentMarks.flatMap((mark) => declaredTransition(context, mark));
  const notes = recentMarks.filter(({ kind, about = '' }) => kind === 'note' && ends.includes(about));
  const about = [
    ...mergeTransitions(transitions.filter(({ it }) => ends.includes(it))),
    ...notes
      .filter((note) => !occurredBefore(context, note))
      .map((note) => ({ parts: describeNote(context, note), atUs: note.atUs, isNote: true })),
  ];
  // A reaction to the target of another fault is not a reaction to this one.
  const others = context.action.alsoOpen.flatMap(affectedNodes);
  const rest = mergeTransitions(transitions.filter(({ it }) => !others.includes(it)));
  return [...(leaderChange ? [leaderChange] : []), ...(about.length > 0 ? about : rest)];
}

/** Whether the same node wrote such a note, apart from its numbers, before the action. */
function occurredBefore({ marks, baselineFromUs, atUs }: NarrationContext, note: Mark): boolean {
  const patternOf = ({ node, text }: Mark): string => `${node} ${text.replace(/\d+/g, '#')}`;
  return marks.some(
    (one) =>
      one.atUs >= baselineFromUs &&
      one.atUs < atUs &&
      one.kind === 'note' &&
      patternOf(one) === patternOf(note),
  );
}

/** A note as a clause: its node is the subject, unless the note has one of its own. */
function describeNote({ session }: NarrationContext, { node: id, text }: Mark): NarrationPart[] {
  const [first, ...rest] = text.split(' ');
  if (first === id) return say`${node(id)} ${rest.join(' ')}`;
  if (session.model.nodeIndex.has(first)) return say`${node(id)} sees that ${node(first)} ${rest.join(' ')}`;
  if (/^(the|a|an|no|\d+)$/i.test(first))
    return say`${node(id)} sees that ${first.toLowerCase()} ${rest.join(' ')}`;
  return /^[a-z]/.test(text) ? say`${node(id)} ${text}` : say`${node(id)} reports: “${text}”`;
}

/** A different node has become the leader since a time; else null. */
export function findNewLeader(context: NarrationContext, sinceUs: number): Reaction | null {
  for (const one of context.world.nodes) {
    const leads = kindNarrationOf(context, one)?.leads;
    if (!one.up || leads === undefined || one.mode !== leads.mode) continue;
    const transitions = context.marks.filter(
      ({ kind, moved }) => kind === 'mode' && moved?.change.to === leads.mode,
    );
    const now = transitions.findLast((mark) => mark.node === one.id);
    const before = transitions.findLast(({ atUs }) => atUs < context.atUs);
    if (now && now.atUs >= sinceUs && before?.node !== one.id)
      return { parts: say`${node(one.id)} ${leads.says}`, atUs: now.atUs };
  }
  return null;
}

/** Says that there is no leader, if there was one before the action; else null. */
export function describeLeaderless(context: NarrationContext): NarrationPart[] | null {
  for (const one of context.world.nodes) {
    const leads = kindNarrationOf(context, one)?.leads;
    if (leads === undefined) continue;
    const transition = context.marks.findLast(
      ({ atUs, moved }) => atUs < context.atUs && moved?.change.to === leads.mode,
    );
    const isLed = context.world.nodes.some(
      (node) => node.up && node.kind === one.kind && node.mode === leads.mode,
    );
    if (transition && !isLed) return say`no node ${leads.says}`;
  }
  return null;
}

/**
 * Describes a state machine, such as a circuit breaker, that has left its normal state since the action and has not
 * returned to it. Machines about a node that is down are ignored.
 */
export function describeUnrecoveredMachine(context: NarrationContext): NarrationPart[] | null {
  const { sim, model } = context.session;
  for (const one of context.world.nodes) {
    for (const { id, mode, sinceUs } of machinesOf(sim, one)) {
      const [key, policy = ''] = id.split('/');
      const until = policy === '' ? kindNarrationOf(context, one)?.until : model.policies.get(policy)?.until;
      const it = context.world.nodes.find((other) => other.id === key);
      if (until && mode !== until.mode && sinceUs >= context.atUs && it?.up !== false)
        return fillTemplate(until.says, { me: one.id, it: it?.id ?? '' });
    }
  }
  return null;
}

export function kindNarrationOf(context: NarrationContext, one: SimNode): KindNarration | undefined {
  return context.kindOf(one).narration;
}

/** A state transition with its sentence template, and the node ids for `{me}` and `{it}`. */
interface Transition {
  says: string;
  me: string;
  it: string;
  atUs: number;
}

/** Makes each sentence name all nodes to which the same was done: `ops took s1, s2 and s3 out`. */
function mergeTransitions(transitions: readonly Transition[]): Reaction[] {
  return transitions.map(({ says, me, atUs }) => {
    const same = transitions.filter((one) => one.says === says && one.me === me && one.it !== '');
    return { parts: fillTemplate(says, { me, it: [...new Set(same.map(({ it }) => it))].sort() }), atUs };
  });
}

function declaredTransition(context: NarrationContext, mark: Mark): Transition[] {
  const index = context.session.model.nodeIndex.get(mark.node);
  if (mark.kind !== 'mode' || mark.moved === undefined || index === undefined) return [];
  const { machine, change } = mark.moved;
  const [key, policy = ''] = machine.split('/');
  const { kind } = context.session.model.nodes[index];
  const answers =
    policy === '' ? kind.narration?.answers : context.session.model.policies.get(policy)?.answers;
  if (!answers || !Object.hasOwn(answers, change.to)) return [];
  const it = context.session.model.nodeIndex.has(key) ? key : '';
  return [{ says: answers[change.to], me: mark.node, it, atUs: mark.atUs }];
}

/** The reaction that ended the failures: one that came about when the last failed request was sent, or soon after. */
export function reactionThatEndedFailures(answers: readonly Reaction[], lastLostUs: number): Reaction | null {
  const near = ({ atUs }: Reaction): boolean =>
    atUs >= lastLostUs - 0.5 * US_PER_S && atUs <= lastLostUs + 1.5 * US_PER_S;
  return answers.find((one) => !one.isNote && near(one)) ?? null;
}

/** Says that the invariant which the loss of a leader puts at risk has held; else null. */
export function describeHeldInvariant(context: NarrationContext): NarrationPart[] | null {
  const risks = context.target && kindNarrationOf(context, context.target)?.leads?.risks;
  const { invariants } = context.session.model;
  const index = invariants.findIndex(({ id }) => id === risks);
  return index >= 0 && context.world.invariants[index].brokenAtUs < 0
    ? say`${invariants[index].title} this time`
    : null;
}
