/** The answers of the system to an action: declared changes of state, and news in the log that there was none of before. */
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
  /** Only a note in the log tells of it, so it need not be a remedy. */
  isNote?: boolean;
}

/** The answers to the action: another leader first, then those about the victim, else any declared one. */
export function answersOf(look: Look, sinceUs: number): Answered[] {
  const { action } = look.action.input;
  const ends = endsOf(look.action.input);
  const led = newLeader(look, sinceUs);
  const news = look.marks
    .filter(({ atUs }) => atUs >= sinceUs)
    // A node that is cut off takes all others for dead: that is no answer.
    .filter((mark) => !(action === 'isolate' && ends.includes(mark.node)));
  const turns = news.flatMap((mark) => turnOf(look, mark));
  const notes = news.filter(({ kind, about = '' }) => kind === 'note' && ends.includes(about));
  const about = [
    ...together(turns.filter(({ it }) => ends.includes(it))),
    ...notes
      .filter((note) => !isUsual(look, note))
      .map((note) => ({ parts: noteWords(look, note), atUs: note.atUs, isNote: true })),
  ];
  // What is done about the victim of another fault is no answer to this one.
  const others = look.action.alsoOpen.flatMap(endsOf);
  const rest = together(turns.filter(({ it }) => !others.includes(it)));
  return [...(led ? [led] : []), ...(about.length > 0 ? about : rest)];
}

/** Tells whether notes of the same sort came before the action. */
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

/** Somebody else now has the mode that one node has for all others. */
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

/** One node had the mode that one has for all others, and now none has it. */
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

/** A machine that has left its usual mode since the action, about a node that runs, and is not back in it. */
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

/** A change of state with its declared sentence, and the names in it. */
interface Turn {
  says: string;
  me: string;
  it: string;
  atUs: number;
}

/** Each sentence names all nodes to which the same was done: `ops took s1, s2 and s3 out`. */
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

/** An answer is why losses ended when it came as the last lost request was asked, or soon after. */
export function endedBy(answers: readonly Answered[], lastLostUs: number): Answered | null {
  const near = ({ atUs }: Answered): boolean =>
    atUs >= lastLostUs - 0.5 * US_PER_S && atUs <= lastLostUs + 1.5 * US_PER_S;
  return answers.find((one) => !one.isNote && near(one)) ?? null;
}

/** The invariant that the loss of this node has put at risk, when it has held. */
export function keptInvariant(look: Look): NarrationPart[] | null {
  const risks = look.victim && kindNarrationOf(look, look.victim)?.leads?.risks;
  const { invariants } = look.session.model;
  const index = invariants.findIndex(({ id }) => id === risks);
  return index >= 0 && look.world.invariants[index].brokenAtUs < 0
    ? say`${invariants[index].title} this time`
    : null;
}
