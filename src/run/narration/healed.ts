/** The rules of the line after an action has been undone. */
import { US_PER_S } from '../../kernel/time';
import { absenceWords, comingBack } from './absence';
import { answersOf, notBack } from './answers';
import { alsoWords } from './action-words';
import type { Facts, Sentence } from './facts';
import { impactOf, hasLoss, lossOf } from './impact';
import type { Look } from './look';
import { inFlightWords, lossWords, requests, soFar, whose } from './losses';
import { impactOfEarlierFault } from './older';
import { node, say, textOf } from './parts';
import { countWords } from './quantities';
import { retryLoad } from './retries';
import { brokenInvariant } from './rules';
import { errorRateWords } from './signal-words';
import { slowness } from './slowness';
import type { NarrationPart } from './narration';

/** Requests still fail when one did in this last stretch of those that can be judged. */
const STILL_US = 0.5 * US_PER_S;

/** What the system did about the fault and has not taken back: the reason why the impact goes on. */
function stillInForce({ look, answers }: Facts): NarrationPart[] | null {
  return answers.length > 0 ? null : (answersOf(look, look.atUs).at(0)?.parts ?? null);
}

/** Requests from the time of the fault that are not decided yet. */
function leftOver({ look, fate }: Facts): NarrationPart[] | null {
  const { asked, answered, givenUp } = look.asked(fate.since.fromUs, look.action.healedUs ?? 0);
  const waiting = asked - answered - givenUp;
  return waiting > 0
    ? say`${countWords(waiting, 'request', 'requests')} from the time of the fault may still time out`
    : null;
}

/** The outage is counted from its beginning. */
function stillNobody(facts: Facts): NarrationPart[] {
  const { fate } = facts;
  const { since, from } = fate;
  const who = from.length === 0 ? say`nobody` : say`no request${whose(from)}`;
  const size =
    since.givenUp > 0 ? say`${requests(fate, since.givenUp)} failed ${soFar(facts)}` : inFlightWords(facts);
  return say`but still ${who} is served${size ? say`: ${size}` : ''}`;
}

/** Many of the newest requests get no good answer. */
function stillFailing(facts: Facts): NarrationPart[] | null {
  const { look, fate } = facts;
  const { since, share, from, silent, coming, isStuck } = fate;
  // Users who wait for an answer send no new request that could be judged.
  if (share === null && silent && isStuck) return stillNobody(facts);
  if (share === null || share <= 0.08 || (!silent && look.dueUs - since.lastUs >= STILL_US)) return null;
  if (coming && look.action.alsoOpen.length === 0) return null;
  if (share > 0.93 && silent) return stillNobody(facts);
  const words = errorRateWords(look, from, 'is still') ?? inFlightWords(facts);
  return say`but ${words ?? say`some requests${whose(from)} failed a moment ago`}`;
}

/** A node that went down by itself, such as for lack of memory. */
function diedMeanwhile({ world, atUs }: Look): NarrationPart[] | null {
  const down = world.nodes.find(({ present, up, sinceUs }) => present && !up && sinceUs >= atUs);
  return down ? say`${node(down.id)} is down` : null;
}

/** The counters do not show yet that requests are answered as before. */
function unproven({ look, fate: { since, silent, wasHealthy } }: Facts): NarrationPart[] | null {
  if (silent && look.usualCount('requests.completed', US_PER_S) > 0) return say`no answer comes`;
  const isFailing = wasHealthy && since.lastUs > Math.max(look.action.healedUs ?? 0, look.dueUs - STILL_US);
  return isFailing ? say`some requests failed a moment ago` : null;
}

/** The words about an action that has been undone, and about its cost. They say nothing more while that is not known. */
export function afterwards(facts: Facts): Sentence | null {
  const { look } = facts;
  const broken = brokenInvariant(facts);
  if (broken) return broken;
  const open = look.action.alsoOpen.length > 0 ? alsoWords(look.action.alsoOpen) : null;
  if (look.sinceUs < Math.max(US_PER_S, look.patienceUs))
    return open && { rule: 'healing', tone: 'warn', parts: open };
  const still = { rule: 'still', tone: 'warn', addition: open } as const;
  const failing = stillFailing(facts);
  // A node may end a fault after a newer one has begun. “Without this fault” would then be ambiguous.
  const isNewest = look.action.alsoOpen.every(({ atUs }) => atUs <= look.atUs);
  if (failing)
    return (
      (isNewest ? impactOfEarlierFault(facts) : null) ?? {
        ...still,
        parts: failing,
        addition: open ?? retryLoad(look) ?? stillInForce(facts) ?? impactOf(look, true),
      }
    );
  const rest =
    comingBack(look) ??
    impactOf(look, true) ??
    slowness(look) ??
    leftOver(facts) ??
    (open ? null : (diedMeanwhile(look) ?? notBack(look) ?? unproven(facts)));
  const loss = lossOf(look);
  // Beside an open fault it is not known which of the two this is left from.
  const left = rest && (open ? say`but ${rest}` : say`it is not over yet: ${rest}`);
  if (loss && (rest || open) && !(rest && textOf(rest).includes(textOf(loss))))
    return { ...still, parts: loss, addition: open ?? left };
  if (left) return { ...still, parts: left };
  if (open) return { ...still, parts: open, addition: null };
  return recovered(facts, loss);
}

/** Requests are answered again. That is not all well where an invariant broke, or something was lost for good. */
function recovered(facts: Facts, loss: NarrationPart[] | null): Sentence {
  const { look, fate } = facts;
  const lost = fate.since.givenUp > 0 ? lossWords(facts) : null;
  const answered = say`requests are answered as before`;
  if (loss) {
    const parts = lost ? say`${loss}, and ${lost}` : loss;
    return { rule: 'well', tone: 'warn', parts, addition: say`now ${answered}` };
  }
  const done = impactOf(look, false);
  const both = lost && done ? say`${lost}, and ${done}` : (lost ?? done);
  const wasBroken = look.world.invariants.some(({ brokenAtUs }) => brokenAtUs >= 0 && brokenAtUs < look.atUs);
  return {
    rule: 'well',
    tone: 'good',
    parts: wasBroken || hasLoss(look) ? answered : say`all is well again`,
    addition: absenceWords(look, 'whenBack') ?? (both && say`before that, ${both}`),
  };
}
