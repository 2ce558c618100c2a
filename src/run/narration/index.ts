/**
 * The narration: the user's newest action, and what has been measured since. In this order: a violated invariant or a
 * permanent loss, the system's reaction, and the signals. It is a function of the session at its playhead, so it is the
 * same however the run got there.
 */
import { actionSpec, takesDown, type Input } from '../../kernel/input';
import { ALL_CLIENTS, type ChartContext } from '../../scenario/signals';
import type { Session } from '../session';
import { describeInput, describeLatestAction, describeOpenFaults, describeRejection } from './action-words';
import { withDiagramNames } from './as-drawn';
import { NarrationContext } from './context';
import { describeEffects, withoutDetail } from './effects';
import type { Narration, NarrationPart, Statement } from './narration';
import { capitalizeSentence, say, textOf } from './parts';
import { formatSeconds } from './quantities';
import { findSelfHealing } from './reactions';
import { describeSpike } from './spike';
import { newestActions, type UserAction } from './user-action';
import { Visibility } from './visibility';

const TONES_WORST_FIRST = ['bad', 'warn', 'good', 'calm'] as const;
/** The rules that the page acts on. If any statement has one, the narration has it, whatever comes first. */
const LEADING_RULES: readonly Narration['rule'][] = ['invariant', 'outage', 'errors', 'notRecovered'];
/** About as many characters as fit into three lines. */
const MAX_LENGTH = 205;

/** The narration at the playhead; null before the first action. */
export function narrate(session: Session, charts: ChartContext = ALL_CLIENTS): Narration | null {
  const visibility = new Visibility(session, charts.scope.shown);
  const { action, rejection } = newestActions(session, visibility);
  const subject = rejection ?? action;
  if (!subject) return null;
  const context = action && new NarrationContext(session, action, charts, visibility, rejection !== null);
  const statements: Statement[] = context ? describeEffects(context) : [];
  const opening = rejection
    ? describeRejection(session.model, rejection)
    : context && describeAction(context);
  const open = action ? otherOpenFaults(action, rejection !== null) : [];
  const faults = [subject.input, ...(action?.alsoOpen ?? [])];
  const textWith = (told: readonly Statement[]): NarrationPart[] =>
    [
      opening ?? [],
      ...told.filter(({ followsAction }) => followsAction).map(({ parts }) => parts),
      ...(open.length > 0 ? [describeOpenFaults(open)] : []),
      ...told.filter(({ followsAction }) => !followsAction).map(({ parts }) => parts),
    ]
      .map((parts) =>
        capitalizeSentence(withDiagramNames(session, faults, visibility.withoutHiddenClients(parts))),
      )
      .reduce((text, parts, i) => say`${text}${i > 0 ? ' ' : ''}${parts}.`, []);
  const whole = textWith(statements);
  const rules = statements.map(({ rule }) => rule);
  return {
    parts: textOf(whole).length > MAX_LENGTH ? textWith(withoutDetail(statements)) : whole,
    rule:
      LEADING_RULES.find((rule) => rules.includes(rule)) ??
      (rejection ? 'rejected' : rules.at(0)) ??
      'healing',
    tone: TONES_WORST_FIRST.find((tone) => statements.some((one) => one.tone === tone)) ?? 'calm',
    aboutInput: subject.input.id,
  };
}

/** The first sentence: the action, or its end. */
function describeAction(context: NarrationContext): NarrationPart[] {
  const { action, session } = context;
  const healing = findSelfHealing(context);
  return healing
    ? say`${describeInput(session.model, action.input)}, and ${healing.parts} after ${formatSeconds(healing.atUs - action.input.atUs)}`
    : (describeSpike(context) ?? describeLatestAction(session.model, action));
}

/** The active faults that the first sentence does not tell. */
function otherOpenFaults({ input, healedUs, alsoOpen }: UserAction, isRejection: boolean): readonly Input[] {
  const isOpen = healedUs === null && input.action !== 'set' && actionSpec(input.action)?.lasts === true;
  if (!isOpen) return alsoOpen;
  // That a node is slow or paused means nothing once it is down.
  const others = alsoOpen.filter(
    ({ action, target }) => target !== input.target || (action !== input.action && !takesDown(input.action)),
  );
  return isRejection ? [input, ...others] : others;
}
