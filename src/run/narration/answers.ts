/**
 * Finds how the system reacted to an action: a new leader, state transitions for which a kind or policy declares a
 * sentence, and log notes of a type that did not occur before.
 */
import type { KindNarration } from '../../kernel/narration';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { machinesOf } from '../cards/summaries';
import type { Mark } from '../history/marks';
import { endsOf } from './group-faults';
import type { Look } from './look';
import { fill, node, say } from './parts';
import type { NarrationPart } from './narration';

export interface Answered {
  parts: NarrationPart[];
  atUs: number;
  /** It is known only from a note in the log, so it may not be a remedy. */
  isNote?: boolean;
}

/** The reactions since a time: a new leader first, then those about the action's target, or else any declared one. */
export function answersOf(look: Look, sinceUs: number): Answered[] {
  const { action } = look.action.input;
  const ends = endsOf(look.action.input);
  const led = newLeader(look, sinceUs);
  const news = look.marks
    .filter(({ atUs }) => atUs >= sinceUs)
    // An isolated node considers all others dead, which is not a reaction of the system.
    .filter((mark) => !(action === 'isolate' && ends.includes(mark.node)));
  const turns = news.flatMap((mark) => turnOf(look, mark));
  const notes = news.filter(({ kind, about = '' }) => kind === 'note' && ends.includes(about));
  const about = [
    ...together(turns.filter(({ it }) => ends.includes(it))),
    ...notes
      .filter((note) => !isUsual(look, note))
      .map((note) => ({ parts: noteWords(look, note), atUs: note.atUs, isNote: true })),
  ];
  // A reaction to the target of another fault is not a reaction to this one.
  const others = look.action.alsoOpen.flatMap(endsOf);
  const rest = together(turns.filter(({ it }) => !others.includes(it)));
  return [...(led ? [led] : []), ...(about.length > 0 ? about : rest)];
}

/** Whether the same node wrote such a note, apart from its numbers, before the action. */
function isUsual({ marks, usualFromUs, atUs }: Look, note: Mark): boolean {
  const sort = ({ node, text }: Mark): string => `${node} ${text.replace(/\d+/g, '#')}`;
  return marks.some(
    (one) => one.atUs >= usualFromUs && one.atUs < atUs && one.kind === 'note' && sort(one) === sort(note),
  );
}

/** A note as a clause: its node is the subject, unless the note has one of its own. */
function noteWords({ session }: Look, { node: id, text }: Mark): NarrationPart[] {
  const [first, ...rest] = text.split(' ');
  if (first === id) return say`${node(id)} ${rest.join(' ')}`;
  if (session.model.nodeIndex.has(first)) return say`${node(id)} sees that ${node(first)} ${rest.join(' ')}`;
  if (/^(the|a|an|no|\d+)$/i.test(first))
    return say`${node(id)} sees that ${first.toLowerCase()} ${rest.join(' ')}`;
  return /^[a-z]/.test(text) ? say`${node(id)} ${text}` : say`${node(id)} reports: “${text}”`;
}

/** A different node has become the leader since a time; else null. */
export function newLeader(look: Look, sinceUs: number): Answered | null {
  for (const one of look.world.nodes) {
    const leads = kindNarrationOf(look, one)?.leads;
    if (!one.up || leads === undefined || one.mode !== leads.mode) continue;
    const turns = look.marks.filter(({ kind, moved }) => kind === 'mode' && moved?.change.to === leads.mode);
    const now = turns.findLast((mark) => mark.node === one.id);
    const before = turns.findLast(({ atUs }) => atUs < look.atUs);
    if (now && now.atUs >= sinceUs && before?.node !== one.id)
      return { parts: say`${node(one.id)} ${leads.says}`, atUs: now.atUs };
  }
  return null;
}

/** Says that there is no leader, if there was one before the action; else null. */
export function leaderless(look: Look): NarrationPart[] | null {
  for (const one of look.world.nodes) {
    const leads = kindNarrationOf(look, one)?.leads;
    if (leads === undefined) continue;
    const turn = look.marks.findLast(
      ({ atUs, moved }) => atUs < look.atUs && moved?.change.to === leads.mode,
    );
    const isLed = look.world.nodes.some(
      (node) => node.up && node.kind === one.kind && node.mode === leads.mode,
    );
    if (turn && !isLed) return say`nobody ${leads.says}`;
  }
  return null;
}

/**
 * Describes a state machine, such as a circuit breaker, that has left its normal state since the action and has not
 * returned to it. Machines about a node that is down are ignored.
 */
export function notBack(look: Look): NarrationPart[] | null {
  const { sim, model } = look.session;
  for (const one of look.world.nodes) {
    for (const { id, mode, sinceUs } of machinesOf(sim, one)) {
      const [key, policy = ''] = id.split('/');
      const until = policy === '' ? kindNarrationOf(look, one)?.until : model.policies.get(policy)?.until;
      const it = look.world.nodes.find((other) => other.id === key);
      if (until && mode !== until.mode && sinceUs >= look.atUs && it?.up !== false)
        return fill(until.says, { me: one.id, it: it?.id ?? '' });
    }
  }
  return null;
}

export function kindNarrationOf(look: Look, one: SimNode): KindNarration | undefined {
  return look.kindOf(one).narration;
}

/** A state transition with its sentence template, and the node ids for `{me}` and `{it}`. */
interface Turn {
  says: string;
  me: string;
  it: string;
  atUs: number;
}

/** Makes each sentence name all nodes to which the same was done: `ops took s1, s2 and s3 out`. */
function together(turns: readonly Turn[]): Answered[] {
  return turns.map(({ says, me, atUs }) => {
    const same = turns.filter((one) => one.says === says && one.me === me && one.it !== '');
    return { parts: fill(says, { me, it: [...new Set(same.map(({ it }) => it))].sort() }), atUs };
  });
}

function turnOf(look: Look, mark: Mark): Turn[] {
  const index = look.session.model.nodeIndex.get(mark.node);
  if (mark.kind !== 'mode' || mark.moved === undefined || index === undefined) return [];
  const { machine, change } = mark.moved;
  const [key, policy = ''] = machine.split('/');
  const { kind } = look.session.model.nodes[index];
  const answers = policy === '' ? kind.narration?.answers : look.session.model.policies.get(policy)?.answers;
  if (!answers || !Object.hasOwn(answers, change.to)) return [];
  const it = look.session.model.nodeIndex.has(key) ? key : '';
  return [{ says: answers[change.to], me: mark.node, it, atUs: mark.atUs }];
}

/** The reaction that ended the failures: one that came about when the last failed request was sent, or soon after. */
export function endedBy(answers: readonly Answered[], lastLostUs: number): Answered | null {
  const near = ({ atUs }: Answered): boolean =>
    atUs >= lastLostUs - 0.5 * US_PER_S && atUs <= lastLostUs + 1.5 * US_PER_S;
  return answers.find((one) => !one.isNote && near(one)) ?? null;
}

/** Says that the invariant which the loss of a leader puts at risk has held; else null. */
export function keptInvariant(look: Look): NarrationPart[] | null {
  const risks = look.victim && kindNarrationOf(look, look.victim)?.leads?.risks;
  const { invariants } = look.session.model;
  const index = invariants.findIndex(({ id }) => id === risks);
  return index >= 0 && look.world.invariants[index].brokenAtUs < 0
    ? say`${invariants[index].title} this time`
    : null;
}
