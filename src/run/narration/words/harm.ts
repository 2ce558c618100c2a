/** The words for violated invariants, permanent losses and other harm. */
import { grouped, listed } from '../../../nodes/wording/phrases';
import {
  briefForm,
  claim,
  event,
  link,
  MAX_WORDS,
  node,
  running,
  say,
  wordCount,
} from '../../shared/narration-parts';
import { actionNoun } from '../action-words';
import type { Amount, FactOf, Violation } from '../facts';
import type { NarrationPart, Statement } from '../narration';
import { countPart, earlier, splitTotal, still, type Scene } from './onset';

/** While the run plays, the title of the invariant stands for a longer message. Three words are added to this one. */
const MAX_BRIEF_WORDS = MAX_WORDS - 3;
const MAX_PEERS = 3;

function whereWords(shares: Amount['shares']): NarrationPart[] {
  if (shares.length < 2) return shares.flatMap(({ id }) => say` at ${node(id)}`);
  const each = shares.map(({ id, count }) => say`${grouped(count)} at ${node(id)}`);
  return say` (${each.reduce((all, one) => say`${all}, ${one}`)})`.map((part) => ({ ...part, brief: '' }));
}

/** Harm that the healthy system has too is not all the work of the fault. */
function usualWords({ tightness }: Scene, { exceedsUsual }: Amount): string {
  if (exceedsUsual === undefined || (exceedsUsual && tightness > 0)) return '';
  return exceedsUsual ? ', more than usual' : ', as happens without a fault too';
}

function totalWords(scene: Scene, amount: Amount): NarrationPart[] {
  const { count, harm, shares, isGauge } = amount;
  const { told, period } = isGauge ? { told: count, period: [] } : splitTotal(scene, amount);
  const why = harm.because === undefined || scene.tightness > 0 ? '' : `: ${harm.because}`;
  return say`${countPart(told, harm.one, harm.many)}${told === count ? whereWords(shares) : []}${period}${why || usualWords(scene, amount)}`;
}

type Level = Pick<Amount, 'count' | 'harm' | 'shares' | 'isNew' | 'peers'>;

/** `12 jobs are still queued at broker`. */
function levelWords({ count, harm, shares, isNew, peers = [] }: Level): NarrationPart[] {
  const [one, many] = [harm.one, harm.many].map((words) => (isNew ? words : still(words)));
  const others = peers.length > MAX_PEERS ? 'others of its group' : listed(peers);
  const words = say`${countPart(count, one, many)}`;
  if (peers.length === 0) return say`${words}${whereWords(shares)}`;
  // Without numbers, one place among equal ones would mislead.
  const where = say`${whereWords(shares)}, and about as many at ${others}`;
  return say`${words}${where.map((part) => ({ ...part, brief: '' }))}`;
}

/** The singular and the word "still" come and go with the gauge's value, so each form holds while it is above 0. */
function levelForms(level: Level, prefix: string): NarrationPart[][] {
  return (level.count > 0 ? [1, 2] : []).flatMap((count) =>
    [true, false].flatMap((isNew) =>
      [level.shares, []].map(
        (shares) => say`${prefix}${levelWords({ ...level, count, isNew, shares, peers: [] })}`,
      ),
    ),
  );
}

export function levelStatement(level: Level): Statement {
  return { parts: levelWords(level), alsoTrue: levelForms(level, '') };
}

export function harmWords(
  scene: Scene,
  { amount, others = [], succeeds }: FactOf<'harm' | 'pastHarm'>,
): Statement {
  const prefix = succeeds && scene.tightness === 0 ? 'requests succeed, but ' : '';
  const alsoTrue = [amount, ...others]
    .filter(({ isGauge }) => isGauge)
    .flatMap((level) => levelForms(level, prefix));
  if (amount.isGauge) return { parts: say`${prefix}${levelWords(amount)}`, alsoTrue };
  // All in the past tense, the sentence may stay until it has been read.
  const parts = say`${running(prefix, prefix && 'requests succeeded, but ')}${totalWords(scene, amount)}`;
  return { parts, brief: (amount.own === 0 ? claim : event)(parts), alsoTrue };
}

/** An invariant's own words. As a link, a node's id keeps its small letter at the start of the sentence. */
function violationWords({ session }: Scene, { says, title }: Violation, words = says): NarrationPart[] {
  if (says === null || words === null) return say`the invariant “${title}” is violated`;
  const [subject] = words.split(' ');
  const clause = words.replace(/\.$/, '');
  return session.model.nodeIndex.has(subject)
    ? say`${node(subject)}${clause.slice(subject.length)}`
    : say`${clause}`;
}

function briefViolation(scene: Scene, violation: Violation): NarrationPart[] {
  const words = briefForm(violationWords(scene, violation, violation.brief));
  if (wordCount(words) <= MAX_BRIEF_WORDS) return words;
  return violation.isFinding ? say`the check of your code failed` : violationWords(scene, violation, null);
}

export function damageWords(scene: Scene, fact: FactOf<'violation' | 'loss'>): Statement {
  const { kind, violations, told, losses } = fact;
  // The count of a loss is on the chart, whereas its first case may be a request or a key that nothing shows.
  const lost = losses.flatMap((loss, i) => say`${i > 0 ? '; ' : ''}${totalWords(scene, loss)}`);
  // A gauge can fall again, and a count of 0 can rise.
  const briefOf = losses.some(({ isGauge, own }) => isGauge || own === 0) ? claim : event;
  if (!told || (kind === 'loss' && lost.length > 0)) return { parts: lost, brief: briefOf(lost) };
  // Among several violations, the loss may belong to another one.
  const isCounted = violations.length === 1 && lost.length > 0;
  const isOlder = told.atUs < scene.actionUs && !told.isFinding;
  const short = isCounted ? briefForm(lost) : briefViolation(scene, told);
  let words = isCounted ? lost : violationWords(scene, told);
  // A count goes on growing, so it is not only earlier.
  const isCounting = told.metric !== undefined;
  const { input, firstFaultUs } = scene.action;
  const since =
    firstFaultUs < input.atUs ? 'since the first fault' : say`since ${actionNoun(scene.action, true)} began`;
  const older = (parts: NarrationPart[]): NarrationPart[] =>
    isCounting ? say`${parts} ${since}` : earlier(parts);
  if (isOlder) words = older(isCounting ? words : violationWords(scene, told, told.brief));
  const see = (text: string): NarrationPart => link(text, { event: told.event });
  return {
    parts: say`${words} ${see(told.isFinding || scene.tightness > 0 ? '(see why)' : '(see the first case)')}`,
    brief: {
      parts: say`${isOlder ? older(short) : short} ${see('(see why)')}`,
      mayStay: true,
      violation: isOlder ? undefined : told.event,
    },
  };
}
