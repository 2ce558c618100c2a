/**
 * The narration: one or two sentences about what followed from the user's latest action. It is a function of the
 * session at its playhead, so it is the same however the run got there.
 */
import { ALL_CLIENTS, type ChartContext } from '../../scenario/signals';
import type { Session } from '../session';
import { withDiagramNames } from './as-drawn';
import { newestAction } from './user-action';
import { describeOpenFaults, describeLatestAction, describeInput } from './action-words';
import { collectFacts, type Facts, type Sentence } from './facts';
import { describePermanentLoss } from './impact';
import { narrateAfterHealing } from './healed';
import { NarrationContext } from './context';
import { capitalizeSentence, node, say, textOf } from './parts';
import { formatSeconds } from './quantities';
import { RULES } from './rules';
import { describeWeakSpike } from './spike';
import type { Narration, NarrationPart } from './narration';
import { CounterfactualRun } from './counterfactual';

export { CounterfactualRun };

/**
 * The narration at the playhead; null before the first action.
 * @param counterfactual simulates the run without the action, to tell which impact the action did not cause
 */
export function narrate(
  session: Session,
  counterfactual = new CounterfactualRun(),
  charts: ChartContext = ALL_CLIENTS,
): Narration | null {
  const action = newestAction(session);
  if (!action) return null;
  const facts = collectFacts(new NarrationContext(session, action, charts), () =>
    counterfactual.worldAt(session, action),
  );
  const drawn = (parts: NarrationPart[]): NarrationPart[] => withDiagramNames(session, action, parts);
  const sentence = (parts: NarrationPart[]): NarrationPart[] => capitalizeSentence(drawn(parts));
  const weak = describeWeakSpike(facts.context);
  const head = sentence(weak ?? describeSelfHealing(facts) ?? describeLatestAction(session.model, action));
  const first = facts.reactions.at(0);
  const about = {
    aboutInput: action.input.id,
    action: textOf(
      sentence(
        weak ? say`Spike at ${node(action.input.target)}` : describeInput(session.model, action.input),
      ),
    ),
    answer: first ? { atUs: first.atUs, text: textOf(drawn(first.parts)).split(/, which |: /)[0] } : null,
  };
  const result = action.healedUs === null ? applyFirstRule(facts) : narrateAfterHealing(facts);
  if (!result) return { parts: say`${head}.`, rule: 'healing', tone: 'calm', ...about };
  const { rule, tone, parts } = result;
  // With another fault active, the impact may be due to both.
  const isShared =
    action.healedUs === null && action.alsoOpen.length > 0 && rule !== 'none' && rule !== 'early';
  const mentions = (one: NarrationPart[]): boolean => textOf(parts).includes(textOf(one));
  const open = isShared ? describeOpenFaults(action.alsoOpen) : null;
  const addition = result.addition ?? (open && !mentions(open) ? open : null);
  const more = addition ? say`. ${sentence(addition)}` : [];
  return { parts: say`${head}. ${sentence(parts)}${more}.`, rule, tone, ...about };
}

/** Describes the action and its end, when the system has healed the fault and not the user. */
function describeSelfHealing({ context: { action, session }, reactions }: Facts): NarrationPart[] | null {
  const { healedUs, input } = action;
  const by = reactions.find((answer) => answer.atUs === healedUs);
  if (!by || input.untilUs === healedUs || session.branch.inputs.some((one) => one.atUs === healedUs))
    return null;
  return say`${describeInput(session.model, input)}, and ${by.parts} after ${formatSeconds(by.atUs - input.atUs)}`;
}

function applyFirstRule(facts: Facts): Sentence | null {
  for (const rule of RULES) {
    const sentence = rule(facts);
    if (sentence) return prioritizeLoss(facts, sentence);
  }
  return null;
}

/** A permanent loss takes precedence over good news. */
function prioritizeLoss({ context }: Facts, sentence: Sentence): Sentence {
  const isGood = sentence.tone === 'good' || ['none', 'early', 'needless', 'answer'].includes(sentence.rule);
  const loss = isGood
    ? (describePermanentLoss(context) ?? describeEarlierLoss(context))
    : sentence.rule === 'unaffected' && describeEarlierLoss(context);
  if (!loss) return sentence;
  return {
    rule: 'harm',
    tone: 'warn',
    parts: loss,
    addition: sentence.tone === 'calm' ? null : sentence.parts,
  };
}

/** Describes the permanent loss since the oldest fault that is still active. */
function describeEarlierLoss({ session, action, charts }: NarrationContext): NarrationPart[] | null {
  const input = action.alsoOpen.at(-1);
  const loss =
    input &&
    describePermanentLoss(
      new NarrationContext(session, { ...action, input, beganUs: input.atUs, alsoOpen: [] }, charts),
    );
  return loss ? say`${loss} since the first fault` : null;
}
