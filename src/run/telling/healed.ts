/** The rules of the line after a deed has been undone. */
import { US_PER_S } from '../../kernel/time';
import { answersOf } from './answers';
import { harmOf } from './harm';
import { say } from './parts';
import { shareWords } from './quantities';
import { brokenPromise, lossWords, slowness, type Facts, type Said } from './rules';
import type { ToldPart } from './told';

/** What the system did about the fault and has not taken back: the reason why the harm goes on. */
function stillInForce({ look, answers }: Facts): ToldPart[] | null {
  return answers.length > 0 ? null : (answersOf(look, look.atUs).at(0)?.parts ?? null);
}

/** The words about a deed that has been undone, and about its cost. They say nothing more while that is not known. */
export function afterwards(facts: Facts): Said | null {
  const { look, fate } = facts;
  const { since, share } = fate;
  const broken = brokenPromise(facts);
  if (broken) return broken;
  const cost = since.givenUp > 0 ? say`${lossWords(facts, since.givenUp)} meanwhile` : null;
  const still = { rule: 'still', tone: 'warn', addition: cost } as const;
  if (look.sinceUs < Math.max(US_PER_S, look.patienceUs)) return null;
  if (share !== null && share > 0.08 && !fate.coming)
    return {
      ...still,
      addition: stillInForce(facts) ?? cost,
      parts:
        share > 0.93 && fate.silent
          ? say`but still nobody gets an answer`
          : say`but ${shareWords(share)} still gets no answer`,
    };
  const rest = slowness(look) ?? harmOf(look, true);
  if (rest) return { ...still, parts: say`but ${rest}` };
  const well = { rule: 'well', tone: 'good' } as const;
  if (cost) return { ...well, parts: say`all is answered again`, addition: cost };
  return { ...well, parts: harmOf(look, false) ?? say`all is as before` };
}
