/** The narration rules that apply while an action is in effect. The first rule that returns a sentence wins. */
import { unaffectedBy } from '../../kernel/contract';
import { meanOf, quantile } from '../../kernel/histogram';
import { takesDown } from '../../kernel/input';
import { findingIn } from '../../kernel/invariant';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { absenceWords } from './absence';
import { alsoWords, actionNoun } from './action-words';
import { leaderless, newLeader, kindNarrationOf } from './answers';
import { explanation } from './explanation';
import type { Facts, Sentence } from './facts';
import { endsOf } from './group-faults';
import { impactOf, newestBreak } from './impact';
import type { Look } from './look';
import { blame, ended, failedBefore, loses, lossWords, outage, waits } from './losses';
import { impactOfEarlierFault } from './older';
import { link, say, withLinks } from './parts';
import { countWords, lastedWords, timeWords } from './quantities';
import { sourcesOf } from './requests';
import { chartedClients, higherLatencyWords } from './signal-words';
import { FEWEST_ANSWERS, slowness } from './slowness';
import type { NarrationPart } from './narration';

/** A violated invariant is narrated for this long. After that a badge shows it, and other rules apply again. */
const INVARIANT_US = 6 * US_PER_S;

type Rule = (facts: Facts) => Sentence | null;

export const RULES: readonly Rule[] = [
  brokenInvariant,
  impactOfEarlierFault,
  acted,
  crashedSource,
  unaffected,
  absent,
  missed,
  outage,
  waits,
  ended,
  loses,
  takeover,
  waitsForLeader,
  answered,
  holdsUp,
  slower,
  impacted,
  needless,
  unasked,
  early,
  unnoticed,
];

/** An invariant that was violated recently, since the action. A counterexample is quoted in full, and stays. */
export function brokenInvariant(facts: Facts): Sentence | null {
  const { look } = facts;
  const found = findingIn({ model: look.session.model, world: look.world });
  if (found && found.atUs >= look.atUs) {
    const parts = say`${found.says.replace(/\.$/, '')} ${link('(see why)', { event: found.event })}`;
    return { rule: 'invariant', tone: 'bad', parts };
  }
  const broken = newestBreak(look);
  if (!broken || look.nowUs - broken.atUs >= INVARIANT_US) return null;
  const parts = say`${broken.parts} ${link('(see the first case)', { event: broken.event })}`;
  const { alsoOpen, healedUs } = look.action;
  const said = { rule: 'invariant', tone: 'bad', parts } as const;
  if (alsoOpen.length === 0) return { ...said, addition: explanation(look) ?? lostSoFar(facts) };
  const there = healedUs === null ? facts.there() : null;
  const open = alsoWords(alsoOpen);
  return there && newestBreak(there)?.id === broken.id
    ? { ...said, addition: say`it would be so without this ${actionNoun(look.action)} too: ${open}` }
    : { ...said, addition: open };
}

function lostSoFar(facts: Facts): NarrationPart[] | null {
  return facts.fate.since.givenUp > 0 ? say`${lossWords(facts)} ${blame(facts)}` : null;
}

function acted(facts: Facts): Sentence | null {
  const { look } = facts;
  const { action, args } = look.action.input;
  if (action !== 'do' || !look.victim) return null;
  const count = (metric: string): number => Math.round(look.count(metric, look.atUs));
  const told = kindNarrationOf(look, look.victim)?.afterAction?.({
    action: String(args[0]),
    actor: look.victim,
    nodes: look.world.nodes.filter(({ present }) => present),
    isAlone: look.action.alsoOpen.length === 0,
    count,
  });
  return told
    ? { rule: 'action', tone: told.tone, parts: withLinks(told.says), addition: lostSoFar(facts) }
    : null;
}

function crashedSource(facts: Facts): Sentence | null {
  const { look } = facts;
  const { victim } = look;
  if (!victim || !takesDown(look.action.input.action) || look.kindOf(victim).isSource !== true) return null;
  const areOthers = sourcesOf(look).some((one) => one.up && one.pauses === 0 && one !== victim);
  if (areOthers && look.action.alsoOpen.length > 0 && outage(facts)) return null;
  // The other clients may be in neither the diagram nor the charts.
  const charted = chartedClients(look);
  const isLastCharted = charted.includes(victim) && charted.every(({ up }) => !up);
  const others = isLastCharted ? say`it sends no more requests` : say`only the other clients still ask`;
  const parts = areOthers ? others : say`nobody asks any more`;
  return { rule: 'source', tone: 'calm', parts };
}

function unaffected({ look }: Facts): Sentence | null {
  const { victim, action: userAction } = look;
  if (!victim) return null;
  const reasons = unaffectedBy(look.kindOf(victim), victim.params);
  const { action } = userAction.input;
  if (!Object.hasOwn(reasons, action)) return null;
  return { rule: 'unaffected', tone: 'calm', parts: say`nothing changes: it ${reasons[action]}` };
}

function takeover(facts: Facts): Sentence | null {
  const { look } = facts;
  const led = newLeader(look, look.atUs);
  if (!led) return null;
  const { alsoOpen } = look.action;
  // Another fault may have caused the change, so the time since this one means nothing.
  if (alsoOpen.length > 0)
    return { rule: 'takeover', tone: 'good', parts: say`${led.parts} now`, addition: alsoWords(alsoOpen) };
  const parts = say`${led.parts} after ${lastedWords(led.atUs - look.atUs)}`;
  return { rule: 'takeover', tone: 'good', parts, addition: explanation(look) ?? unhurt(facts) };
}

/** The leader is gone, and no node has taken over yet. */
function waitsForLeader({ look }: Facts): Sentence | null {
  const parts = leaderless(look);
  const { alsoOpen } = look.action;
  const addition = parts && (alsoOpen.length > 0 ? alsoWords(alsoOpen) : explanation(look));
  return parts && { rule: 'leaderless', tone: 'warn', parts: say`${parts} now`, addition };
}

function answered(facts: Facts): Sentence | null {
  const { look, answers } = facts;
  const answer = answers.at(0);
  // An impact with its explanation is more informative, so a later rule takes this case.
  if (!answer || (impactOf(look) && explanation(look))) return null;
  const addition = impactOf(look) ?? slowness(look) ?? unhurt(facts);
  return { rule: 'answer', tone: 'warn', parts: answer.parts, addition };
}

/** Says that no request was lost, but only once those that were in flight have had time to end. */
function unhurt(facts: Facts): NarrationPart[] | null {
  const { look, fate } = facts;
  return fate.since.without === 0 &&
    !failedBefore(facts) &&
    look.sinceUs > Math.max(2 * US_PER_S, 2 * look.patienceUs)
    ? say`no request was lost`
    : null;
}

function holdsUp({ look }: Facts): Sentence | null {
  const { action, args } = look.action.input;
  const says =
    action === 'slow' && Number(args[0]) > 1 && look.victim && kindNarrationOf(look, look.victim)?.whileSlow;
  return says ? { rule: 'harm', tone: 'warn', parts: say`${says}`, addition: impactOf(look) } : null;
}

function slower({ look }: Facts): Sentence | null {
  const parts = slowness(look);
  return parts && { rule: 'slower', tone: 'warn', parts, addition: explanation(look) ?? impactOf(look) };
}

function impacted(facts: Facts): Sentence | null {
  const parts = impactOf(facts.look);
  return parts && { rule: 'harm', tone: 'warn', parts, addition: explanation(facts.look) };
}

function absent(facts: Facts): Sentence | null {
  const parts = absenceWords(facts.look, 'whileGone');
  const addition = parts && lostSoFar(facts);
  return parts && { rule: 'harm', tone: addition ? 'bad' : 'warn', parts, addition };
}

/** The target's work is not being done, and no other node of its kind can do it. */
function missed(facts: Facts): Sentence | null {
  const { look } = facts;
  const { victim } = look;
  if (!victim || !look.isVictimGone || hasOthers(look)) return null;
  const says = kindNarrationOf(look, victim)?.missed;
  if (says === undefined) return null;
  const addition = lostSoFar(facts) ?? impactOf(look) ?? goesOn(facts, victim);
  return { rule: 'harm', tone: 'warn', parts: say`${says}`, addition };
}

/** The work that continues without the target, when its counters show that it does. */
function goesOn({ look, fate }: Facts, victim: SimNode): NarrationPart[] | null {
  const work = kindNarrationOf(look, victim)?.goesOn;
  if (!work || fate.since.without > 0) return null;
  const fromUs = Math.max(look.atUs, look.nowUs - US_PER_S);
  const grows = (metric: string): boolean =>
    [metric, ...look.world.nodes.map(({ id }) => `${id}.${metric}`)].some(
      (name) => look.count(name, fromUs) >= 1,
    );
  return work.counters.every(grows) ? say`${work.says}` : null;
}

/** Whether another node of the target's kind is running and reachable. */
function hasOthers({ victim, world, action }: Look): boolean {
  const isCutOff = (id: string): boolean =>
    action.alsoOpen.some((fault) => fault.action === 'isolate' && endsOf(fault).includes(id));
  return world.nodes.some(
    (one) => one.up && one.pauses === 0 && !isCutOff(one.id) && one !== victim && one.kind === victim?.kind,
  );
}

function needless({ look }: Facts): Sentence | null {
  const only = look.victim && kindNarrationOf(look, look.victim)?.neededOnly;
  // Another fault may be just what the node is needed for.
  if (only === undefined || look.action.alsoOpen.length > 0) return null;
  return { rule: 'needless', tone: 'calm', parts: say`nothing follows for now: it is needed only ${only}` };
}

/** No request fails because none is sent or none ends, which must not be reported as good news. */
function unasked({ look, fate }: Facts): Sentence | null {
  const isAnyRunning = sourcesOf(look).some(({ up, pauses }) => up && pauses === 0);
  const isSilent = fate.silent && look.sinceUs >= Math.max(2 * US_PER_S, 2 * look.patienceUs);
  if (isAnyRunning && !isSilent) return null;
  const { alsoOpen } = look.action;
  const { asked, answered, givenUp } = look.asked(0);
  const isWaiting = isAnyRunning && asked > answered + givenUp;
  return {
    rule: isWaiting ? 'waits' : 'source',
    tone: isWaiting ? 'warn' : 'calm',
    parts: isWaiting ? say`no answer comes now` : say`nobody asks now`,
    addition: alsoOpen.length > 0 ? alsoWords(alsoOpen) : null,
  };
}

/** Before twice the latency bound has passed, it is too early to tell. If that takes long, the sentence says why. */
function early({ look }: Facts): Sentence | null {
  const { patienceUs, sinceUs, victim, action, atUs } = look;
  if (sinceUs >= Math.max(2 * US_PER_S, 2 * patienceUs)) return null;
  const said = { rule: 'early', tone: 'calm' } as const;
  if (sinceUs > 2 * US_PER_S)
    return { ...said, parts: say`no client has noticed yet: answers may take ${timeWords(patienceUs)}` };
  const lost = victim && takesDown(action.input.action) ? look.count(`${victim.id}.requests.lost`, atUs) : 0;
  // The metric window that contains the action counts in part, so the count can be fractional.
  const inside = Math.round(lost);
  if (inside === 0) return { ...said, parts: say`no client has noticed yet` };
  const were = `${countWords(inside, 'request')} ${inside === 1 ? 'was' : 'were'}`;
  return { ...said, parts: say`${were} in it; no client has noticed yet` };
}

/** The kind's explanation of why redundancy hides the loss of one node; null when that does not apply. */
function spareOf(look: Look): string | null {
  const { victim } = look;
  if (!victim || !look.isVictimGone) return null;
  return hasOthers(look) ? (kindNarrationOf(look, victim)?.spare ?? null) : null;
}

function unnoticed({ look }: Facts): Sentence {
  const broken = newestBreak(look);
  if (broken) return { rule: 'harm', tone: 'warn', parts: broken.parts };
  const spare = spareOf(look);
  if (spare !== null) return { rule: 'none', tone: 'calm', parts: say`clients notice nothing: ${spare}` };
  const now = look.responseTimes(Math.max(look.atUs, look.nowUs - 5 * US_PER_S), look.nowUs);
  const usual = look.responseTimes(look.usualFromUs, look.atUs);
  const [took, before] = [meanOf(now), meanOf(usual)];
  const said = { rule: 'none', tone: 'calm' } as const;
  const [slowest, slowestBefore] = [quantile(now, 0.99), quantile(usual, 0.99)];
  const isAsBefore = Math.abs(took - before) < 0.1 * before;
  if (isAsBefore && slowest > 1.3 * slowestBefore)
    return { ...said, parts: say`no request fails, and most answers are as fast as before` };
  if (isAsBefore) return { ...said, parts: say`no request fails, and answers are as fast as before` };
  // A few responses may be fast or slow at random.
  const higher =
    took > before && Math.min(now.count, usual.count) >= FEWEST_ANSWERS && higherLatencyWords(look);
  return { ...said, parts: higher ? say`no request fails, but ${higher}` : say`no request fails` };
}
