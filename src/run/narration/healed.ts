/** The narration rules that apply after a fault has been healed: has the system recovered, and at what cost? */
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

/** Requests count as still failing if one did within this time before `dueUs`. */
const STILL_US = 0.5 * US_PER_S;

/** A reaction to the fault that the system has not reverted, which explains why the impact continues. */
function stillInForce({ look, answers }: Facts): NarrationPart[] | null {
  return answers.length > 0 ? null : (answersOf(look, look.atUs).at(0)?.parts ?? null);
}

/** Describes the requests from the time of the fault that are still pending. */
function leftOver({ look, fate }: Facts): NarrationPart[] | null {
  const { asked, answered, givenUp } = look.asked(fate.since.fromUs, look.action.healedUs ?? 0);
  const waiting = asked - answered - givenUp;
  return waiting > 0
    ? say`${countWords(waiting, 'request', 'requests')} from the time of the fault may still time out`
    : null;
}

/** Describes a continuing outage. Its failures are counted from its beginning. */
function stillNobody(facts: Facts): NarrationPart[] {
  const { fate } = facts;
  const { since, from } = fate;
  const who = from.length === 0 ? say`nobody` : say`no request${whose(from)}`;
  const size =
    since.givenUp > 0 ? say`${requests(fate, since.givenUp)} failed ${soFar(facts)}` : inFlightWords(facts);
  return say`but still ${who} is served${size ? say`: ${size}` : ''}`;
}

/** Describes the failures when many of the newest requests still do not succeed; else null. */
function stillFailing(facts: Facts): NarrationPart[] | null {
  const { look, fate } = facts;
  const { since, share, from, silent, coming, isStuck } = fate;
  // Closed-loop clients that are waiting send no new requests from which a share could be computed.
  if (share === null && silent && isStuck) return stillNobody(facts);
  if (share === null || share <= 0.08 || (!silent && look.dueUs - since.lastUs >= STILL_US)) return null;
  if (coming && look.action.alsoOpen.length === 0) return null;
  if (share > 0.93 && silent) return stillNobody(facts);
  const words = errorRateWords(look, from, 'is still') ?? inFlightWords(facts);
  return say`but ${words ?? say`some requests${whose(from)} failed a moment ago`}`;
}

/** Names a node that went down by itself, for example out of memory. */
function diedMeanwhile({ world, atUs }: Look): NarrationPart[] | null {
  const down = world.nodes.find(({ present, up, sinceUs }) => present && !up && sinceUs >= atUs);
  return down ? say`${node(down.id)} is down` : null;
}

/** Says why recovery is not certain yet, when the counters do not show that requests succeed as before. */
function unproven({ look, fate: { since, silent, wasHealthy } }: Facts): NarrationPart[] | null {
  if (silent && look.usualCount('requests.completed', US_PER_S) > 0) return say`no answer comes`;
  const isFailing = wasHealthy && since.lastUs > Math.max(look.action.healedUs ?? 0, look.dueUs - STILL_US);
  return isFailing ? say`some requests failed a moment ago` : null;
}

/** The sentence about recovery from a healed fault, and its cost. Null while it is too early to tell. */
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
  // With another fault active, it is unknown which of the two the remaining impact comes from.
  const left = rest && (open ? say`but ${rest}` : say`it is not over yet: ${rest}`);
  if (loss && (rest || open) && !(rest && textOf(rest).includes(textOf(loss))))
    return { ...still, parts: loss, addition: open ?? left };
  if (left) return { ...still, parts: left };
  if (open) return { ...still, parts: open, addition: null };
  return recovered(facts, loss);
}

/** Requests succeed again. The sentence avoids "all is well" if an invariant was violated or data was lost. */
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
