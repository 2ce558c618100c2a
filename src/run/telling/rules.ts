/** The rules of the line while a deed lasts: the first that has something to say speaks. */
import { unaffectedBy } from '../../kernel/contract';
import { quantile } from '../../kernel/histogram';
import type { Metrics } from '../../kernel/metrics';
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { answersOf, endedBy, leaderless, newLeader, tellsOf, type Answered } from './answers';
import { alsoWords } from './deed-words';
import { harmOf } from './harm';
import type { Look } from './look';
import { link, node, nodes, say } from './parts';
import { countWords, lastedWords, numberWord, shareWords, timeWords } from './quantities';
import { refuser } from './refuser';
import { fateOfRequests, lostByDeed, sourcesOf, type Fate } from './requests';
import type { ToldPart, ToldRule, ToldTone } from './told';

/** The words of a rule: a clause, and at most one more. */
export interface Said {
  rule: ToldRule;
  tone: ToldTone;
  parts: ToldPart[];
  addition?: ToldPart[] | null;
}

/** A broken promise speaks for so long. Then a badge shows it, and the line goes on. */
const PROMISE_US = 6 * US_PER_S;
/** Without a reason it is the end of losses only when there were none for so long. */
const ENDED_US = 3 * US_PER_S;
/** A new leader may need so long for its first answers. */
const TAKING_OVER_US = US_PER_S;
/** Fewer answers give a median by chance. */
const FEWEST_ANSWERS = 30;

/** The facts that the rules share. They are made once a line. */
export interface Facts {
  look: Look;
  fate: Fate;
  answers: readonly Answered[];
  /** The share of requests that went through the node before; null when that says nothing. */
  through: number | null;
  /** The number of requests lost by the deed, when others were lost anyway; null while that is not known. */
  byDeed: number | null;
}

/** @param without gives the numbers of the same run without the deed; null while they are not known */
export function factsOf(look: Look, without: () => Metrics | null): Facts {
  const fate = fateOfRequests(look);
  const isMixed = fate.since.without > 0 && (!fate.wasCalm || look.deed.alsoOpen.length > 0);
  const there = isMixed && look.deed.healedUs === null ? without() : null;
  return {
    look,
    fate,
    byDeed: there && lostByDeed(look, fate, there),
    answers: answersOf(look, look.deed.healedUs ?? look.atUs),
    // It explains the losses of all clients, when there were none before.
    through: fate.from.length === 0 && fate.wasCalm ? throughOf(look) : null,
  };
}

type Rule = (facts: Facts) => Said | null;

export const RULES: readonly Rule[] = [
  brokenPromise,
  crashedSource,
  unaffected,
  missed,
  outage,
  waits,
  ended,
  loses,
  takeover,
  waitsForLeader,
  answered,
  slower,
  harmed,
  needless,
  early,
  unnoticed,
];

/** A promise that broke since the deed, and not long ago. */
export function brokenPromise(facts: Facts): Said | null {
  const { look, fate } = facts;
  const { model } = look.session;
  const broken = look.world.invariants
    .map((state, index) => ({ ...state, promise: model.invariants[index] }))
    .filter(({ brokenAtUs }) => brokenAtUs >= look.atUs && look.nowUs - brokenAtUs < PROMISE_US)
    .sort((a, b) => b.brokenAtUs - a.brokenAtUs)
    .at(0);
  if (!broken) return null;
  const { promise, memo, brokenAtEvent } = broken;
  const [first] = promise.says(memo).split(/(?<=\.) (?=[A-Z])/);
  const parts = say`${first.replace(/\.$/, '')} (${link('a promise is broken', { event: brokenAtEvent })})`;
  const { givenUp } = fate.since;
  const addition = givenUp > 0 ? say`${lossWords(facts, givenUp)} so far` : null;
  return { rule: 'promise', tone: 'bad', parts, addition };
}

function crashedSource({ look }: Facts): Said | null {
  const { victim } = look;
  if (!victim || look.deed.input.action !== 'crash' || look.kindOf(victim).isSource !== true) return null;
  const others = sourcesOf(look).filter((one) => one.up && one !== victim);
  const ids = others.map(({ id }) => id);
  const rest = ids.length > 3 ? say`${numberWord(ids.length)} others` : nodes(ids);
  const parts = ids.length === 0 ? say`nobody asks any more` : say`requests still come from ${rest}`;
  return { rule: 'source', tone: 'calm', parts };
}

function unaffected({ look }: Facts): Said | null {
  const { victim, deed } = look;
  if (!victim) return null;
  const reasons = unaffectedBy(look.kindOf(victim), victim.params);
  const { action } = deed.input;
  if (!Object.hasOwn(reasons, action)) return null;
  return { rule: 'unaffected', tone: 'calm', parts: say`nothing changes: it ${reasons[action]}` };
}

/** The share of requests that came through the node before, by its own count. */
function throughOf(look: Look): number | null {
  const { victim, usualFromUs, atUs } = look;
  if (!victim || look.kindOf(victim).isSource === true) return null;
  const asked = look.count('requests.arrived', usualFromUs, atUs);
  const through = look.count(`${victim.id}.requests.arrived`, usualFromUs, atUs);
  return asked < 20 || through / asked < 0.04 ? null : Math.min(1, through / asked);
}

const ENDS = {
  timedOut: ['got no answer', 'got no answer'],
  failed: ['got an error', 'got an error'],
  rejected: ['was refused', 'were refused'],
  dropped: ['was dropped', 'were dropped'],
  lost: ['was lost', 'were lost'],
} as const;

/** `14 requests got no answer`: how most of them ended, and whose they were when others fare well. */
export function lossWords({ look, fate }: Facts, count: number): ToldPart[] {
  const { since, from } = fate;
  const sources = from.length > 0 ? from : sourcesOf(look);
  const ends = (Object.keys(ENDS) as (keyof typeof ENDS)[]).map((how) => ({
    how,
    count: sources.reduce((sum, { id }) => sum + look.count(`${id}.requests.${how}`, look.atUs), 0),
  }));
  const most = ends.reduce((a, b) => (b.count > a.count ? b : a));
  const words = ENDS[most.count > 0 ? most.how : 'timedOut'][count === 1 ? 0 : 1];
  const by = most.how === 'rejected' && most.count > 0 ? refuser(look) : null;
  return say`${requests(since, count)}${whose(from)} ${words}${by ? say` by ${node(by.id)}` : ''}`;
}

function requests({ fromUs }: Fate['since'], count: number): ToldPart {
  return link(countWords(count, 'request'), { asked: [fromUs, Infinity] });
}

function whose(from: Fate['from']): ToldPart[] {
  return from.length === 0 ? [] : say` from ${nodes(from.map(({ id }) => id))}`;
}

function outage(facts: Facts): Said | null {
  const { fate, look, through } = facts;
  const { since, share, from } = fate;
  if (!fate.silent || fate.coming || since.without === 0 || (share !== null && share < 0.9)) return null;
  // Whoever has just taken over has had no time to answer.
  if (newLeader(look, Math.max(look.atUs, look.nowUs - TAKING_OVER_US))) return null;
  const who = from.length === 0 ? say`nobody gets` : say`no request${whose(from)} gets`;
  const parts = say`${who} an answer any more: ${requests(since, since.without)} so far`;
  const id = look.deed.input.target;
  let addition = cause(facts);
  if (through !== null && through < 0.75)
    addition = say`though only ${shareWords(through)} went through ${node(id)}`;
  else if (!addition && through !== null && through > 0.95)
    addition = say`every request goes through ${node(id)}`;
  addition ??= harmOf(look, false);
  return { rule: 'outage', tone: 'bad', parts, addition };
}

function waits(facts: Facts): Said | null {
  const { since, from, isStuck } = facts.fate;
  if (since.givenUp > 0 || (since.without < 3 && !isStuck)) return null;
  const wait = since.without === 1 ? 'waits' : 'wait';
  const parts = say`${requests(since, since.without)}${whose(from)} ${wait} for an answer`;
  return { rule: 'waits', tone: 'warn', parts, addition: cause(facts) };
}

/** Requests were lost, and of those asked later none is. */
function ended(facts: Facts): Said | null {
  const { fate, look, answers } = facts;
  const { since, share } = fate;
  if (since.givenUp === 0) return null;
  const quietUs = look.nowUs - look.patienceUs - since.lastUs;
  if (!(share !== null && share < 0.03) && quietUs < 2 * US_PER_S) return null;
  const lost = lossWords(facts, since.givenUp);
  const by = endedBy(answers, since.lastUs);
  if (!by && quietUs < ENDED_US) return null;
  if (by)
    return { rule: 'until', tone: 'warn', parts: say`${lost} until ${by.parts}`, addition: slowness(look) };
  return {
    rule: 'over',
    tone: 'warn',
    parts: say`${lost}`,
    addition: slowness(look) ?? say`since then all are answered`,
  };
}

/** The part of the deed in losses of which some would have happened anyway. */
function ofThem(byDeed: number): string {
  return `${byDeed === 0 ? 'none' : String(byDeed)} of them because of this`;
}

function loses(facts: Facts): Said | null {
  const { fate, look, through, byDeed } = facts;
  const { since, share } = fate;
  if (since.givenUp === 0) return null;
  const lost = say`${lossWords(facts, since.givenUp)} so far`;
  const said = { rule: 'loses', tone: 'bad' } as const;
  if (byDeed !== null) return { ...said, parts: say`${lost}, ${ofThem(byDeed)}`, addition: cause(facts) };
  if (share === null || share < 0.05 || since.without < 5)
    return { ...said, parts: lost, addition: cause(facts) ?? harmOf(look) ?? slowness(look) };
  const id = look.deed.input.target;
  const isRefusedElsewhere = lost.some(({ link: at }) => at && 'node' in at && at.node !== id);
  if (through !== null && Math.abs(share - through) < 0.17 && !isRefusedElsewhere)
    return { ...said, parts: say`${lost}, now ${shareWords(through)}: those that go through ${node(id)}` };
  if (through !== null && share > through + 0.3)
    return {
      ...said,
      parts: say`${lost}, now ${shareWords(share)}, though only ${shareWords(through)} went through ${node(id)}`,
    };
  const parts = say`${lost}, now ${shareWords(share)}`;
  return { ...said, parts, addition: cause(facts) ?? harmOf(look) ?? slowness(look) };
}

function takeover(facts: Facts): Said | null {
  const { look } = facts;
  const led = newLeader(look, look.atUs);
  if (!led) return null;
  const parts = say`${led.parts} after ${lastedWords(led.atUs - look.atUs)}`;
  return { rule: 'takeover', tone: 'good', parts, addition: unhurt(facts) };
}

/** Whoever led is gone, and nobody has taken over yet. */
function waitsForLeader({ look }: Facts): Said | null {
  const parts = leaderless(look);
  return parts && { rule: 'leaderless', tone: 'warn', parts: say`${parts} now` };
}

function answered(facts: Facts): Said | null {
  const { look, answers } = facts;
  const answer = answers.at(0);
  if (!answer) return null;
  const addition = harmOf(look) ?? slowness(look) ?? unhurt(facts);
  return { rule: 'answer', tone: 'warn', parts: answer.parts, addition };
}

/** Only when it is sure: those that were under way have had their time. */
function unhurt({ look, fate }: Facts): ToldPart[] | null {
  return fate.since.without === 0 && look.sinceUs > Math.max(2 * US_PER_S, 2 * look.patienceUs)
    ? say`no request was lost`
    : null;
}

/** Answers that take much longer than usual, all or the slowest of them; null when there are too few to say so. */
export function slowness(look: Look): ToldPart[] | null {
  if (look.sinceUs < US_PER_S) return null;
  const usual = look.responseTimes(look.usualFromUs, look.atUs);
  // Where few are asked, it takes longer until there are enough answers.
  const now = [2, 4]
    .map((sec) => Math.max(look.deed.healedUs ?? look.atUs, look.nowUs - sec * US_PER_S))
    .map((fromUs) => look.responseTimes(fromUs, look.nowUs))
    .find(({ count }) => count >= FEWEST_ANSWERS);
  if (!now || usual.count < FEWEST_ANSWERS) return null;
  for (const [share, times, who] of [
    [0.5, 1.5, 'answers take'],
    [0.9, 2, 'one answer in ten takes at least'],
  ] as const) {
    const [before, after] = [quantile(usual, share), quantile(now, share)];
    if (after < times * before || after < before + 20) continue;
    return say`${who} ${timeWords(after * US_PER_MS)} instead of ${timeWords(before * US_PER_MS)}`;
  }
  return null;
}

function slower({ look }: Facts): Said | null {
  const parts = slowness(look);
  return parts && { rule: 'slower', tone: 'warn', parts };
}

function harmed({ look }: Facts): Said | null {
  const parts = harmOf(look);
  return parts && { rule: 'harm', tone: 'warn', parts };
}

/** Nobody does what the node is there for, and no other node of its kind can. */
function missed(facts: Facts): Said | null {
  const { look, fate } = facts;
  const { victim, deed } = look;
  if (!victim || !['crash', 'isolate', 'pause'].includes(deed.input.action) || hasOthers(look)) return null;
  const says = tellsOf(look, victim)?.missed;
  if (says === undefined) return null;
  const addition = fate.since.givenUp > 0 ? say`${lossWords(facts, fate.since.givenUp)} so far` : null;
  return { rule: 'harm', tone: 'warn', parts: say`${says}`, addition };
}

/** Other nodes of the same kind are up. */
function hasOthers({ victim, world }: Look): boolean {
  return world.nodes.some((one) => one.up && one !== victim && one.kind === victim?.kind);
}

function needless({ look }: Facts): Said | null {
  const only = look.victim && tellsOf(look, look.victim)?.neededOnly;
  if (only === undefined) return null;
  return { rule: 'needless', tone: 'calm', parts: say`nothing follows for now: it is needed only ${only}` };
}

/** Before two patiences have passed nobody can know. Where that takes long, the line says why. */
function early({ look }: Facts): Said | null {
  const { patienceUs, sinceUs, victim, deed, atUs } = look;
  if (sinceUs >= Math.max(2 * US_PER_S, 2 * patienceUs)) return null;
  const said = { rule: 'early', tone: 'calm' } as const;
  if (sinceUs > 2 * US_PER_S)
    return { ...said, parts: say`no client has noticed yet: answers may take ${timeWords(patienceUs)}` };
  const lost = victim && deed.input.action === 'crash' ? look.count(`${victim.id}.requests.lost`, atUs) : 0;
  // A window that the deed divides counts in part.
  const inside = Math.round(lost);
  if (inside === 0) return { ...said, parts: say`no client has noticed yet` };
  const were = `${countWords(inside, 'request')} ${inside === 1 ? 'was' : 'were'}`;
  return { ...said, parts: say`${were} in it; no client has noticed yet` };
}

/** The answer to it, or another fault that is still there, first of all when requests were lost before. */
function cause({ look, fate, answers }: Facts): ToldPart[] | null {
  const [first] = look.deed.alsoOpen;
  const other = look.deed.alsoOpen.length === 0 ? null : alsoWords(first);
  const answer = answers.at(0)?.parts ?? null;
  return fate.wasCalm ? (answer ?? other) : (other ?? answer);
}

/** Why one of several can be spared; null when that says nothing here. */
function spareOf(look: Look): string | null {
  const { victim, deed } = look;
  if (!victim || !['crash', 'isolate', 'pause'].includes(deed.input.action)) return null;
  return hasOthers(look) ? (tellsOf(look, victim)?.spare ?? null) : null;
}

function unnoticed({ look }: Facts): Said {
  const spare = spareOf(look);
  if (spare !== null) return { rule: 'none', tone: 'calm', parts: say`clients notice nothing: ${spare}` };
  const now = look.responseTimes(Math.max(look.atUs, look.nowUs - 2 * US_PER_S), look.nowUs);
  const usual = look.responseTimes(look.usualFromUs, look.atUs);
  const [took, before] = [quantile(now, 0.5), quantile(usual, 0.5)];
  const said = { rule: 'none', tone: 'calm' } as const;
  const words = timeWords(took * US_PER_MS);
  if (Math.abs(took - before) < 0.1 * before)
    return { ...said, parts: say`clients notice nothing: answers take ${words} as before` };
  // A few answers may be fast or slow by chance.
  if (took > before && Math.min(now.count, usual.count) >= FEWEST_ANSWERS)
    return {
      ...said,
      parts: say`clients hardly notice: answers take ${words} instead of ${timeWords(before * US_PER_MS)}`,
    };
  return { ...said, parts: say`clients notice nothing` };
}
