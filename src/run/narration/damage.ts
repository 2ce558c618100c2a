/** What no healing undoes: violated invariants and permanent losses. */
import { findingIn } from '../../kernel/invariant';
import { US_PER_S } from '../../kernel/shared/time';
import type { NarrationContext } from './context';
import { describeLosses, hasPermanentLoss, type Losses } from './losses';
import type { BriefSentence, NarrationPart, Statement } from './narration';
import { earlier } from './onset';
import { briefForm, event, link, MAX_WORDS, node, say, wordCount } from '../shared/narration-parts';

/** A violation is news for this long. */
const NEWS_US = 6 * US_PER_S;
/** Violations within this time of each other are told as one, by the first: it has often caused the others. */
const TOGETHER_US = US_PER_S;
/** While the run plays, the title of the invariant stands for a longer message. Three words are added to this one. */
const MAX_BRIEF_WORDS = MAX_WORDS - 3;

interface Violation {
  atUs: number;
  event: number;
  parts: NarrationPart[];
  brief: NarrationPart[];
  firstCase: NarrationPart;
}

/** The violated invariant or the permanent loss since the first fault; null when there is none. */
export function describeDamage(context: NarrationContext): Statement | null {
  const { session, world, startUs, actionUs, nowUs } = context;
  // The counterexample of user code is quoted in full.
  const finding = findingIn({ model: session.model, world });
  if (finding && finding.atUs >= startUs) {
    const [says, why] = [
      say`${finding.says.replace(/\.$/, '')}`,
      link('(see why)', { event: finding.event }),
    ];
    const words = fitsBrief(says) ? briefForm(says) : say`the check of your code failed`;
    const isNew = finding.atUs >= actionUs;
    const brief = [{ ...event(say`${isNew ? words : earlier(words)} ${why}`), violation: finding.event }];
    return { rule: 'invariant', tone: 'bad', parts: say`${says} ${why}`, brief };
  }
  const violations = violationsOf(context).filter(({ atUs }) => atUs >= startUs);
  const news = violations.find(({ atUs }) => atUs >= actionUs && nowUs - atUs < NEWS_US);
  // The count of a loss is on the chart, whereas its first case may be a request or a key that nothing shows.
  const loss = describeLosses(context);
  const brief = briefDamage(context, violations, loss?.brief ?? []);
  if (news) {
    // Among several violations, the loss may belong to another one.
    const words = (violations.length === 1 ? loss?.parts : null) ?? news.parts;
    return { rule: 'invariant', tone: 'bad', parts: say`${words} ${news.firstCase}`, brief };
  }
  const first = violations.find(({ atUs }) => atUs >= actionUs) ?? violations.at(0);
  const parts =
    loss?.parts ??
    (first && say`${first.atUs < actionUs ? asOlder(first.parts) : first.parts} ${first.firstCase}`);
  return parts ? { rule: 'loss', tone: 'bad', parts, brief } : null;
}

/** A violation from before the action. If its message is a count, that goes on growing. */
function asOlder(parts: NarrationPart[]): NarrationPart[] {
  return /^\d/.test(parts[0].text) ? say`${parts} since the first fault` : earlier(parts);
}

function fitsBrief(parts: readonly NarrationPart[]): boolean {
  return wordCount(briefForm(parts)) <= MAX_BRIEF_WORDS;
}

/** The newest violation since the action; else the losses; else an earlier violation. */
function briefDamage(
  { actionUs }: NarrationContext,
  violations: readonly Violation[],
  losses: Losses['brief'],
): BriefSentence[] {
  const fromUs = Math.max(actionUs, (violations.at(-1)?.atUs ?? 0) - TOGETHER_US);
  const news = violations.find(({ atUs }) => atUs >= fromUs);
  if (news) {
    const words = losses.find(({ isNew }) => isNew && violations.length === 1)?.parts ?? news.brief;
    return [{ ...event(say`${words} ${link('(see why)', { event: news.event })}`), violation: news.event }];
  }
  return losses.length > 0 ? losses : violations.slice(0, 1).map(({ brief }) => event(earlier(brief)));
}

/** Whether an invariant was violated, or something was lost, at any time of the run. */
export function hasAnyDamage(context: NarrationContext): boolean {
  return violationsOf(context).length > 0 || hasPermanentLoss(context);
}

/** The violated invariants, each with the first sentence of its message. The earliest often caused the others. */
function violationsOf({ world, session, visibility }: NarrationContext): Violation[] {
  const violations = world.invariants.flatMap(({ brokenAtUs: atUs, brokenAtEvent: event, memo }, index) => {
    if (atUs < 0) return [];
    const invariant = session.model.invariants[index];
    if (!visibility.isRelated(invariant.violatedIn?.(memo) ?? '')) return [];
    const [first] = (invariant.headline ?? invariant.says(memo)).split(/(?<=\.) (?=[A-Z])/);
    const hidden = visibility.hiddenIn(say`${first}`);
    if (hidden.some((id) => !visibility.isRelated(id))) return [];
    const byTitle = say`the invariant “${invariant.title}” is violated`;
    const clauseOf = (words: string): NarrationPart[] => {
      if (hidden.length > 0) return byTitle;
      // As a link, a node's id keeps its small letter at the start of the sentence.
      const [subject] = words.split(' ');
      return session.model.nodeIndex.has(subject)
        ? say`${node(subject)}${words.slice(subject.length)}`
        : say`${words}`;
    };
    const parts = clauseOf(first.replace(/\.$/, ''));
    const words = invariant.brief === undefined ? parts : clauseOf(invariant.brief);
    const brief = fitsBrief(words) ? briefForm(words) : byTitle;
    return [{ atUs, event, parts, brief, firstCase: link('(see the first case)', { event }) }];
  });
  return violations.sort((a, b) => a.atUs - b.atUs);
}
