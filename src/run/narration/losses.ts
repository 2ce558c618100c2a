/** The narration rules about client requests that are pending or have failed. */
import { US_PER_S } from '../../kernel/time';
import { grouped } from '../../nodes/serving/phrases';
import { formatLatency } from '../../scenario/signal-format';
import { firstInputUs } from '../metrics/lesson';
import { endedBy, keptInvariant, newLeader } from './answers';
import { alsoWords, actionNoun } from './action-words';
import { explanation } from './explanation';
import type { Facts, Sentence } from './facts';
import { impactOf, newestBreak } from './impact';
import { link, node, nodes, say } from './parts';
import { countWords, shareWords } from './quantities';
import { refuser } from './refuser';
import { errorsSince, failsAnyway, sourcesOf, type Fate } from './requests';
import { retryLoad } from './retries';
import { currentSignals, errorRateWords, longErrorRateWords } from './signal-words';
import { slowness } from './slowness';
import type { NarrationPart } from './narration';

/** Failures within this time count as recent. */
const RECENT_US = 10 * US_PER_S;
/** Without a reaction that explains it, failures count as over only after this long without any. */
const ENDED_US = 5 * US_PER_S;
/** A new leader may need this long for its first responses. */
const TAKING_OVER_US = US_PER_S;
/** An error rate this far above the baseline is not noise. */
const STILL_FAILING = 0.015;
/** The failures are described by one status when this share of them has it. */
const MOST = 0.97;

const ENDS = {
  timedOut: ['got no answer', 'got no answer'],
  failed: ['got an error', 'got an error'],
  rejected: ['was refused', 'were refused'],
  dropped: ['was dropped', 'were dropped'],
  lost: ['was lost', 'were lost'],
} as const;

/** `14 requests got no answer`: how they failed, and whose they were if other clients are unaffected. */
export function lossWords({ look, fate }: Facts): NarrationPart[] {
  const { since, from } = fate;
  const sources = from.length > 0 ? from : sourcesOf(look);
  const ends = (Object.keys(ENDS) as (keyof typeof ENDS)[]).map((how) => ({
    how,
    count: sources.reduce((sum, { id }) => sum + look.count(`${id}.requests.${how}`, look.atUs), 0),
  }));
  const all = ends.reduce((sum, { count }) => sum + count, 0);
  const how = ends.find(({ count }) => count > MOST * all)?.how;
  const words = how ? ENDS[how][since.givenUp === 1 ? 0 : 1] : 'failed';
  const by = how === 'rejected' ? refuser(look) : null;
  return say`${requests(fate, since.givenUp)}${whose(from)} ${words}${by ? say` by ${node(by.id)}` : ''}`;
}

/**
 * The words after a count of failures. The lesson's chart counts from the first input, so they say when this count
 * starts at a later one.
 */
export function soFar(facts: Facts): string {
  const { look, fate } = facts;
  const sources = fate.from.length > 0 ? fate.from : sourcesOf(look);
  const onChart = errorsSince(look, look.metrics, sources, Math.min(look.atUs, firstInputUs(look.session)));
  if (failedBefore(facts) || onChart > fate.since.givenUp) return 'since then';
  const shown = look.asked(fate.since.fromUs, Math.max(0, look.nowUs - RECENT_US));
  return shown.givenUp > 0 ? 'in all' : 'so far';
}

/** Whether some recent failures are from before the action. */
export function failedBefore({ look, fate: { since } }: Facts): boolean {
  const fromUs = Math.max(0, look.nowUs - RECENT_US);
  return look.asked(fromUs, since.fromUs).givenUp > 0;
}

export function requests({ since, from }: Fate, count: number): NarrationPart {
  const whose = from.length > 0 && { from: from.map(({ id }) => id) };
  return link(countWords(count, 'request'), { asked: [since.fromUs, Infinity], ...whose });
}

export function whose(from: Fate['from']): NarrationPart[] {
  return from.length === 0 ? [] : say` from ${nodes(from.map(({ id }) => id))}`;
}

/** The system's reaction, or its role in the impact. Another active fault comes first: it may take both to fail. */
function cause(facts: Facts): NarrationPart[] | null {
  const { look, answers } = facts;
  const { alsoOpen } = look.action;
  return alsoOpen.length > 0
    ? alsoWords(alsoOpen)
    : (explanation(look) ?? notEnough(facts) ?? answers.at(0)?.parts ?? impactOf(look));
}

/** A new leader sounds like the end of the incident, so this says when the error rate is still raised long after. */
function notEnough({ look, fate }: Facts): NarrationPart[] | null {
  const led = newLeader(look, look.atUs);
  const fromUs = look.dueUs - RECENT_US;
  if (!led || fromUs < led.atUs + ENDED_US || fate.silent || fate.from.length > 0) return null;
  const { answered, givenUp } = look.asked(fromUs, look.dueUs);
  const share = givenUp / Math.max(1, answered + givenUp);
  return share > fate.usualShare + STILL_FAILING
    ? say`${led.parts}, but ${longErrorRateWords(look, RECENT_US / US_PER_S)}`
    : null;
}

/** Compares the error rate with the share of requests that needed the target, to tell a plain loss from a cascade. */
function reach({ look, fate: { share, since, from }, through }: Facts): NarrationPart[] | null {
  if (from.length > 0 || share === null || share < 0.05 || since.without < 5) return null;
  const it = node(look.action.input.target);
  if (through !== null && through > 0.93) return say`every request goes through ${it}`;
  const errorRate = errorRateWords(look, from);
  if (errorRate && through !== null && Math.min(share, currentSignals(look, from).errorRate) > through + 0.3)
    return say`${errorRate}, though only ${shareWords(through)} requests needed ${it} before`;
  if (through !== null && look.action.input.action === 'slow') return say`${it} answers too late`;
  if (through !== null && share > through / 2 && !refuser(look))
    return say`they are those that need ${it}: about ${shareWords(through)}`;
  return errorRate;
}

/** Adds how a kill differs from a crash: calls are rejected at once, so nobody waits for a timeout. */
function refused(facts: Facts): NarrationPart[] | null {
  const share = reach(facts);
  if (facts.look.action.input.action !== 'kill' || !facts.look.victim) return share;
  return share ? say`${share}. Its machine refuses calls at once` : say`its machine refuses calls at once`;
}

/** The rule for a total outage. @param because names the cause, when that is not the latest action */
export function outage(facts: Facts, because: NarrationPart[] = []): Sentence | null {
  const { fate, look } = facts;
  const { since, share, from } = fate;
  if (!fate.silent || fate.coming || since.givenUp === 0 || (share !== null && share < 1)) return null;
  // A leader that has just taken over has had no time to respond.
  if (newLeader(look, Math.max(look.atUs, look.nowUs - TAKING_OVER_US))) return null;
  const who = from.length === 0 ? say`nobody is` : say`no request${whose(from)} is`;
  const parts = say`${who} served${because.length > 0 ? because : ' any more'}: ${requests(fate, since.givenUp)} failed ${blame(facts)}`;
  return { rule: 'outage', tone: 'bad', parts, addition: storm(facts) ?? cause(facts) ?? refused(facts) };
}

/** Describes a retry storm. An unavailable node is the cause itself, however often it is retried. */
function storm({ look }: Facts): NarrationPart[] | null {
  return look.isVictimGone || look.action.alsoOpen.length > 0 ? null : retryLoad(look);
}

export function waits(facts: Facts): Sentence | null {
  const { since, isStuck } = facts.fate;
  if (since.givenUp > 0 || since.without < (isStuck ? 1 : 3)) return null;
  const parts = inFlightWords(facts);
  return parts && { rule: 'waits', tone: 'warn', parts, addition: cause(facts) };
}

/** `12 requests are in flight, the oldest for 2.3 s`; null when there is none. */
export function inFlightWords({ look, fate }: Facts): NarrationPart[] | null {
  const { inFlight, waitingMs } = currentSignals(look, fate.from);
  if (inFlight === 0) return null;
  const rest = inFlight === 1 ? 'has been in flight' : 'are in flight, the oldest';
  return say`${requests(fate, inFlight)}${whose(fate.from)} ${rest} for ${formatLatency(waitingMs)}`;
}

/** Whether the failures have stopped: responses arrive, and the newest requests that are due have not failed. */
export function hasEnded({ look, fate: { since, share, silent } }: Facts): boolean {
  return !silent && (share === 0 || look.dueUs - since.lastUs >= 2 * US_PER_S);
}

/** The rule for failures that have stopped. */
export function ended(facts: Facts): Sentence | null {
  const { fate, look, answers } = facts;
  const { since } = fate;
  if (since.givenUp === 0 || since.lastUs > look.dueUs || !hasEnded(facts)) return null;
  const quietUs = look.dueUs - since.lastUs;
  const lost = lossWords(facts);
  const by = endedBy(answers, since.lastUs);
  if (!by && quietUs < ENDED_US) return null;
  const spare =
    by && look.victim && look.isVictimGone ? look.kindOf(look.victim).narration?.spare : undefined;
  const why = spare === undefined ? slowness(look) : say`since then all are answered: ${spare}`;
  const addition =
    newestBreak(look)?.parts ??
    keptInvariant(look) ??
    impactOf(look) ??
    why ??
    say`since then all are answered`;
  return by
    ? { rule: 'until', tone: 'warn', parts: say`${lost} until ${by.parts}`, addition }
    : {
        rule: 'over',
        tone: 'warn',
        parts: failsAnyway(fate) ? say`${lost} ${blame(facts)}` : lost,
        addition,
      };
}

/** The words after the number of failed requests: since when they count, and how many the action caused. */
export function blame(facts: Facts): string {
  const { look, fate, byAction } = facts;
  if (byAction === null || byAction === fate.since.givenUp) return soFar(facts);
  const same = byAction < 0 ? 'fewer than' : 'as many as';
  const part = byAction > 0 ? `${grouped(byAction)} of them because of` : `${same} without`;
  return `since then, ${part} this ${actionNoun(look.action)}`;
}

export function loses(facts: Facts): Sentence | null {
  const { fate, look } = facts;
  if (fate.since.givenUp === 0) return null;
  const parts = say`${lossWords(facts)} ${blame(facts)}`;
  return { rule: 'loses', tone: 'bad', parts, addition: cause(facts) ?? refused(facts) ?? slowness(look) };
}
