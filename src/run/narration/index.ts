/**
 * The narration: one or two sentences about what followed from the user's latest action. It is a function of the
 * session at its playhead, so it is the same however the run got there.
 */
import { ALL_CLIENTS, type ChartContext } from '../../scenario/signals';
import type { Session } from '../session';
import { asDrawn } from './as-drawn';
import { newestAction } from './user-action';
import { alsoWords, userActionWords, done } from './action-words';
import { factsOf, type Facts, type Sentence } from './facts';
import { lossOf } from './impact';
import { afterwards } from './healed';
import { Look } from './look';
import { capital, node, say, textOf } from './parts';
import { lastedWords } from './quantities';
import { RULES } from './rules';
import { weakSpike } from './spike';
import type { Narration, NarrationPart } from './narration';
import { Without } from './without';

export { Without };

/**
 * The narration at the playhead; null before the first action.
 * @param counterfactual simulates the run without the action, to tell which impact the action did not cause
 */
export function narrate(
  session: Session,
  without = new Without(),
  charts: ChartContext = ALL_CLIENTS,
): Narration | null {
  const action = newestAction(session);
  if (!action) return null;
  const facts = factsOf(new Look(session, action, charts), () => without.at(session, action));
  const drawn = (parts: NarrationPart[]): NarrationPart[] => asDrawn(session, action, parts);
  const sentence = (parts: NarrationPart[]): NarrationPart[] => capital(drawn(parts));
  const weak = weakSpike(facts.look);
  const head = sentence(weak ?? healedBySystem(facts) ?? userActionWords(session.model, action));
  const first = facts.answers.at(0);
  const about = {
    aboutInput: action.input.id,
    action: textOf(
      sentence(weak ? say`Spike at ${node(action.input.target)}` : done(session.model, action.input)),
    ),
    answer: first ? { atUs: first.atUs, text: textOf(drawn(first.parts)).split(/, which |: /)[0] } : null,
  };
  const said = action.healedUs === null ? firstOf(facts) : afterwards(facts);
  if (!said) return { parts: say`${head}.`, rule: 'healing', tone: 'calm', ...about };
  const { rule, tone, parts } = said;
  // With another fault active, the impact may be due to both.
  const isShared =
    action.healedUs === null && action.alsoOpen.length > 0 && rule !== 'none' && rule !== 'early';
  const names = (one: NarrationPart[]): boolean => textOf(parts).includes(textOf(one));
  const open = isShared ? alsoWords(action.alsoOpen) : null;
  const addition = said.addition ?? (open && !names(open) ? open : null);
  const more = addition ? say`. ${sentence(addition)}` : [];
  return { parts: say`${head}. ${sentence(parts)}${more}.`, rule, tone, ...about };
}

/** Describes the action and its end, when the system has healed the fault and not the user. */
function healedBySystem({ look: { action, session }, answers }: Facts): NarrationPart[] | null {
  const { healedUs, input } = action;
  const by = answers.find((answer) => answer.atUs === healedUs);
  if (!by || input.untilUs === healedUs || session.branch.inputs.some((one) => one.atUs === healedUs))
    return null;
  return say`${done(session.model, input)}, and ${by.parts} after ${lastedWords(by.atUs - input.atUs)}`;
}

function firstOf(facts: Facts): Sentence | null {
  for (const rule of RULES) {
    const sentence = rule(facts);
    if (sentence) return lossFirst(facts, sentence);
  }
  return null;
}

/** A permanent loss takes precedence over good news. */
function lossFirst({ look }: Facts, sentence: Sentence): Sentence {
  const isGood = sentence.tone === 'good' || ['none', 'early', 'needless', 'answer'].includes(sentence.rule);
  const loss = isGood ? (lossOf(look) ?? olderLoss(look)) : sentence.rule === 'unaffected' && olderLoss(look);
  if (!loss) return sentence;
  return {
    rule: 'harm',
    tone: 'warn',
    parts: loss,
    addition: sentence.tone === 'calm' ? null : sentence.parts,
  };
}

/** Describes the permanent loss since the oldest fault that is still active. */
function olderLoss({ session, action, charts }: Look): NarrationPart[] | null {
  const input = action.alsoOpen.at(-1);
  const loss =
    input && lossOf(new Look(session, { ...action, input, beganUs: input.atUs, alsoOpen: [] }, charts));
  return loss ? say`${loss} since the first fault` : null;
}
