/**
 * The narration: the user's newest action, what users notice since, and why. It measures facts, chooses among them,
 * and only then finds words. It is a function of the session at its playhead, so it is the same however the run got
 * there.
 */
import { isFaultName, takesDown, type ActionName, type Input } from '../../kernel/shared/input';
import { parseSentRequest } from '../../kernel/shared/sent-request';
import { ALL_CLIENTS, type ChartContext } from '../../scenario/lab/signals';
import { describeSentRequest } from '../../scenario/text/input-label';
import type { Session } from '../session';
import { claim, event, node, say, withLinks } from '../shared/narration-parts';
import { describeOutcome, findOutcome, type Outcome } from './action-outcome';
import { describeInput, describeLatestAction, describeRejection } from './action-words';
import { NarrationContext } from './context';
import { firstEffect } from './effect';
import type { Fact } from './facts';
import { measureWaits } from './measure/cause';
import { isOver, measureAftermath, measureFacts, measureLingering } from './measure/index';
import { findSelfHealing } from './measure/reactions';
import type { Narration, Opening } from './narration';
import { formatSeconds } from '../shared/quantities';
import { byRank, chooseFacts, inReadingOrder, LEADERSHIP, ruleOf, toneOf, TROUBLE } from './ranking';
import { describeSpike } from './spike';
import { newestActions, type RejectedAction, type UserAction } from './user-action';
import { Visibility } from './visibility';
import { tellFacts, type Frame } from './words/text';

const TONES_WORST_FIRST = ['bad', 'warn', 'good', 'calm'] as const;
/** The rules that the page acts on. If any fact has one, the narration has it, whatever comes first. */
const LEADING_RULES: readonly Narration['rule'][] = [
  'invariant',
  'outage',
  'errors',
  'notRecovered',
  'recovered',
];
/** The inputs that ask the system to do something, as opposed to faults and settings. */
const OPERATIONS: readonly ActionName[] = ['do', 'add', 'remove', 'join', 'leave'];

/** The narration at the playhead; null before the first action. */
export function narrate(session: Session, charts: ChartContext = ALL_CLIENTS): Narration | null {
  return narrateWithFacts(session, charts)?.narration ?? null;
}

/** The narration, and the facts that it tells, in their order. */
export function narrateWithFacts(
  session: Session,
  charts: ChartContext = ALL_CLIENTS,
): { narration: Narration; facts: Fact[] } | null {
  const visibility = new Visibility(session, charts.scope);
  const { action, rejection, request } = newestActions(session, visibility);
  const subject = (rejection ?? action)?.input ?? request;
  if (!subject) return null;
  const alone = (input: Input): NarrationContext =>
    new NarrationContext(
      session,
      { input, firstFaultUs: input.atUs, healedUs: null, alsoHealed: [], alsoOpen: [] },
      charts,
      visibility,
      null,
    );
  const context = action
    ? new NarrationContext(session, action, charts, visibility, rejection)
    : alone(subject);
  const outcome = action && !rejection ? describeOutcome(context) : null;
  const sent = request ? [describeRequest(alone(request))] : [];
  const refusal = rejection ? describeRejection(session.model, rejection) : [];
  const frame: Frame = {
    subject,
    opening:
      action && !rejection
        ? (outcome ?? describeAction(context))
        : ((rejection ? undefined : sent.at(0)) ?? { parts: refusal, action: event(refusal) }),
    open: action ? otherOpenFaults(action, rejection) : [],
    // After an earlier action the request comes last, so that it does not read as the cause of that action's effects.
    last: action ? sent.map(({ parts }) => parts) : [],
  };
  const measured = action ? measureFacts(context) : request ? measureAftermath(context) : [];
  const chosen = chooseFacts(measured.filter((fact) => !readsAsSuccess(fact, rejection, outcome)));
  const { facts, parts, brief } = tellFacts(context, frame, chosen, [...measured, ...measureWaits(context)]);
  // A chart of a protocol's events is cryptic without their sentence.
  const untold = measured.filter(({ kind }) => kind !== 'protocolEvent');
  const narration: Narration = {
    parts,
    brief,
    ...judge(context, chosen, outcome, action ? 'healing' : 'reaction', rejection !== null),
    example: measured.flatMap((fact) => ('cause' in fact ? (fact.cause?.example ?? []) : [])).at(0),
    effect:
      firstEffect(chosen, measured, context.startUs) ??
      firstEffect(byRank([...untold, ...measureLingering(context)]), [], context.startUs),
    ...(measured.some(({ kind }) => kind === 'outage' || kind === 'errors') && {
      failing: isOver(context) ? 'afterFault' : 'duringFault',
    }),
    tellsLeader: measured.some(({ kind }) => LEADERSHIP.includes(kind)),
    aboutInput: subject.id,
  };
  return { narration, facts: inReadingOrder(facts) };
}

/** What the narration is mainly about, and its tone. */
function judge(
  context: NarrationContext,
  facts: readonly Fact[],
  outcome: Outcome | null,
  otherwise: Narration['rule'],
  isRejected: boolean,
): Pick<Narration, 'rule' | 'tone'> {
  const all = [
    ...(outcome?.tone === 'warn' ? [outcome] : []),
    ...inReadingOrder(facts).map((fact) => ({
      rule: isOver(context) && TROUBLE.includes(fact.kind) ? 'notRecovered' : ruleOf(fact),
      tone: toneOf(fact),
    })),
  ];
  const rules = all.map(({ rule }) => rule);
  const rule =
    LEADING_RULES.find((one) => rules.includes(one)) ??
    (isRejected ? 'rejected' : rules.at(0)) ??
    outcome?.rule ??
    otherwise;
  const tone =
    rule === 'recovered' ? 'good' : TONES_WORST_FIRST.find((worst) => all.some((one) => one.tone === worst));
  return { rule, tone: tone ?? 'calm' };
}

/** Whether a fact would read as the success of an action that has not worked, or not yet. */
function readsAsSuccess(fact: Fact, rejection: RejectedAction | null, outcome: Outcome | null): boolean {
  const rule = ruleOf(fact);
  if (outcome?.rule === 'tooEarly') return rule === 'noImpact';
  const hasNotWorked = rejection ? OPERATIONS.includes(rejection.input.action) : outcome?.tone === 'warn';
  return (
    hasNotWorked &&
    (['noImpact', 'tooEarly', 'recovered'].includes(rule) || (rule === 'reaction' && toneOf(fact) === 'calm'))
  );
}

function describeRequest(context: NarrationContext): Opening {
  const outcome = findOutcome(context);
  const sent = parseSentRequest(String(context.action.input.args[1] ?? '')) ?? {};
  const to = sent.server ? say` to ${node(sent.server)}` : '';
  const done = say`You sent ${describeSentRequest(sent, context.charts.keys)}${to}`;
  if (!outcome) return { parts: done, action: event(done) };
  const result = withLinks(outcome.says);
  return { parts: say`${done}: ${result}`, action: event(done), remark: claim(result) };
}

/** The first sentence: the action, or its end. */
function describeAction(context: NarrationContext): Opening {
  const { action, session } = context;
  const healing = findSelfHealing(context);
  const spike = healing ? null : describeSpike(context);
  if (spike) return spike;
  const parts = healing
    ? say`${describeInput(session.model, action.input)}, and ${healing.parts} after ${formatSeconds(healing.atUs - action.input.atUs)}`
    : describeLatestAction(session.model, action);
  // Many other faults are told in the present tense, which is false as soon as they end.
  return { parts, action: takesDown(action.input.action) ? event(parts) : claim(parts) };
}

/** The active faults that the first sentence does not tell. */
function otherOpenFaults(
  { input, healedUs, alsoOpen }: UserAction,
  rejection: RejectedAction | null,
): readonly Input[] {
  const isOpen = healedUs === null && isFaultName(input.action);
  // A rejection names the fault that has stopped its node.
  const isUntold = ({ action, target }: Input): boolean =>
    target !== rejection?.input.target || !(takesDown(action) || action === 'pause');
  if (!isOpen) return alsoOpen.filter(isUntold);
  // That a node is slow or paused means nothing once it is down.
  const others = alsoOpen.filter(
    ({ action, target }) => target !== input.target || (action !== input.action && !takesDown(input.action)),
  );
  return rejection ? [input, ...others].filter(isUntold) : others;
}
