/**
 * The line that speaks: what followed from the newest deed of the user. It is a function of a session at its playhead, so
 * it is the same however the run came there.
 */
import { ALL_CLIENTS, type ChartContext } from '../../scenario/signals';
import type { Session } from '../session';
import { asDrawn } from './as-drawn';
import { newestDeed } from './deed';
import { alsoWords, deedWords, done } from './deed-words';
import { factsOf, type Facts, type Said } from './facts';
import { lossOf } from './harm';
import { afterwards } from './healed';
import { Look } from './look';
import { capital, node, say, textOf } from './parts';
import { lastedWords } from './quantities';
import { RULES } from './rules';
import { weakSpike } from './spike';
import type { Told, ToldPart } from './told';
import { Without } from './without';

export { Without };

/**
 * The line at the playhead; null before the first deed, when the lab's invitation stands there.
 * @param without runs on beside the session, and tells what was not the deed's work
 */
export function tell(
  session: Session,
  without = new Without(),
  charts: ChartContext = ALL_CLIENTS,
): Told | null {
  const deed = newestDeed(session);
  if (!deed) return null;
  const facts = factsOf(new Look(session, deed, charts), () => without.at(session, deed));
  const drawn = (parts: ToldPart[]): ToldPart[] => asDrawn(session, deed, parts);
  const sentence = (parts: ToldPart[]): ToldPart[] => capital(drawn(parts));
  const weak = weakSpike(facts.look);
  const head = sentence(weak ?? healedBySystem(facts) ?? deedWords(session.model, deed));
  const first = facts.answers.at(0);
  const about = {
    aboutInput: deed.input.id,
    deed: textOf(sentence(weak ? say`Spike at ${node(deed.input.target)}` : done(session.model, deed.input))),
    answer: first ? { atUs: first.atUs, text: textOf(drawn(first.parts)).split(/, which |: /)[0] } : null,
  };
  const said = deed.healedUs === null ? firstOf(facts) : afterwards(facts);
  if (!said) return { parts: say`${head}.`, rule: 'healing', tone: 'calm', ...about };
  const { rule, tone, parts } = said;
  // Beside another fault, trouble may be the work of both.
  const isShared = deed.healedUs === null && deed.alsoOpen.length > 0 && rule !== 'none' && rule !== 'early';
  const names = (one: ToldPart[]): boolean => textOf(parts).includes(textOf(one));
  const open = isShared ? alsoWords(deed.alsoOpen) : null;
  const addition = said.addition ?? (open && !names(open) ? open : null);
  const more = addition ? say`. ${sentence(addition)}` : [];
  return { parts: say`${head}. ${sentence(parts)}${more}.`, rule, tone, ...about };
}

/** The deed and its end, when a node has ended it and not the user. */
function healedBySystem({ look: { deed, session }, answers }: Facts): ToldPart[] | null {
  const { healedUs, input } = deed;
  const by = answers.find((answer) => answer.atUs === healedUs);
  if (!by || input.untilUs === healedUs || session.branch.inputs.some((one) => one.atUs === healedUs))
    return null;
  return say`${done(session.model, input)}, and ${by.parts} after ${lastedWords(by.atUs - input.atUs)}`;
}

function firstOf(facts: Facts): Said | null {
  for (const rule of RULES) {
    const said = rule(facts);
    if (said) return lossFirst(facts, said);
  }
  return null;
}

/** Good news gives way to a lasting loss. */
function lossFirst({ look }: Facts, said: Said): Said {
  const isGood = said.tone === 'good' || ['none', 'early', 'needless', 'answer'].includes(said.rule);
  const loss = isGood ? (lossOf(look) ?? olderLoss(look)) : said.rule === 'unaffected' && olderLoss(look);
  if (!loss) return said;
  return { rule: 'harm', tone: 'warn', parts: loss, addition: said.tone === 'calm' ? null : said.parts };
}

/** The lasting loss since the oldest fault that is still open. */
function olderLoss({ session, deed, charts }: Look): ToldPart[] | null {
  const input = deed.alsoOpen.at(-1);
  const loss =
    input && lossOf(new Look(session, { ...deed, input, beganUs: input.atUs, alsoOpen: [] }, charts));
  return loss ? say`${loss} since the first fault` : null;
}
