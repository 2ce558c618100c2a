/** Attributes ongoing impact to an earlier fault, when a replay without the latest action shows the same impact. */
import { takesDown, type Input } from '../../kernel/input';
import { alsoWords, actionNoun } from './action-words';
import { factsOf, type Facts, type Sentence } from './facts';
import { endsOf, inputsIn } from './group-faults';
import { impactOf, impactsOf, lossOf, newestBreak } from './impact';
import { Look } from './look';
import { hasEnded, lossWords, outage, soFar, waits } from './losses';
import { node, say } from './parts';
import { sourcesOf } from './requests';
import { slowness } from './slowness';
import type { NarrationPart } from './narration';

/** Two runs differ a little at random. The action adds to the failures only if it raises them by this fraction. */
const MORE = 0.1;
/** Backlogs and throughput vary more, so they must differ by this factor. */
const MUCH_MORE = 1.25;
/** An outage began before the action if no request has succeeded since this long before it. */
const SILENT_US = 500_000;

/**
 * The rule for impact that an earlier fault causes; null when there is none, or the latest action contributes to it.
 */
export function impactOfEarlierFault(facts: Facts): Sentence | null {
  const { look } = facts;
  // Stopped clients send no requests, so a fault that stops them causes no further failures.
  const oldest = look.action.alsoOpen.findLast((one) => !stopsSource(look, one));
  if (!oldest || sourcesOf(look).every(({ up }) => !up)) return null;
  const action = { ...look.action, input: oldest, beganUs: oldest.atUs, alsoOpen: [] };
  const olderIn = ({ world }: Look): Facts =>
    factsOf(new Look(look.session, action, look.charts, world), () => null);
  const older = olderIn(look);
  const isAlone = isOnlyCause(older, look);
  const sentence = impactWords(older, isAlone ? say` because ${alsoWords([oldest])}` : []);
  if (!sentence) return null;
  const there = facts.there();
  if (there && (losesMore(look, there) || !isSameNews(older, olderIn(there))))
    return olderOutage(older, facts);
  const impactsMore = there !== null && addsImpact(look, there);
  // Failed requests take precedence, whatever else the action does.
  if (impactsMore && sentence.rule === 'harm') return null;
  if (there && isAlone) return { ...sentence, addition: impactsMore ? ownWords(look) : null };
  // Until the run without the action is available, the narration blames no single fault.
  const open = alsoWords(look.action.alsoOpen);
  const addition = there ? say`it would be so without this ${actionNoun(look.action)} too: ${open}` : open;
  return { ...(impactWords(older, []) ?? sentence), addition };
}

/** An outage that began before the latest action is counted from its beginning, even if that action adds to it. */
function olderOutage(older: Facts, { look, fate }: Facts): Sentence | null {
  const down = older.look.atUs < look.atUs && !fate.wasHealthy ? outage(older) : null;
  const hit = older.fate.from.length > 0 ? older.fate.from : sourcesOf(look);
  const isUnbroken = hit.every(
    ({ id }) => look.count(`${id}.requests.completed`, look.atUs - SILENT_US) === 0,
  );
  return down && isUnbroken ? { ...down, addition: alsoWords(look.action.alsoOpen) } : null;
}

/** Describes the work that is not done while the latest action's target is unavailable. */
function ownWords(look: Look): NarrationPart[] | null {
  const missed = look.victim && look.isVictimGone ? look.kindOf(look.victim).narration?.missed : undefined;
  return missed === undefined ? null : say`without ${node(look.action.input.target)}, ${missed}`;
}

function stopsSource(look: Look, input: Input): boolean {
  return (
    (takesDown(input.action) || input.action === 'pause') &&
    sourcesOf(look).some(({ id }) => endsOf(input).includes(id))
  );
}

/** Whether the same rule applies in both runs, and no client is affected only in the run with the action. */
function isSameNews(here: Facts, there: Facts): boolean {
  const hit = there.fate.from.map(({ id }) => id);
  const { from } = here.fate;
  return (
    impactWords(here, [])?.rule === impactWords(there, [])?.rule &&
    (hit.length === 0 || (from.length > 0 && from.every(({ id }) => hit.includes(id))))
  );
}

/** Whether the system was healthy before the earlier fault, and the latest action is the only input since. */
function isOnlyCause(
  { look: { action, usualFromUs }, fate }: Facts,
  { session, nowUs, action: newest }: Look,
): boolean {
  const own = [action.input, newest.input].flatMap(inputsIn);
  const others = session.branch.inputs.filter((one) => !one.muted && !own.includes(one) && one.atUs <= nowUs);
  return fate.wasHealthy && others.every(({ atUs, untilUs }) => (untilUs ?? atUs) < usualFromUs);
}

function impactWords(older: Facts, because: NarrationPart[]): Sentence | null {
  const { look, fate } = older;
  const comma = because.length > 0 ? say`,${because}` : [];
  const down = outage(older, because);
  if (down) return { ...down, addition: null };
  const waiting = waits(older);
  if (waiting) return { ...waiting, parts: say`${waiting.parts}${because}`, addition: null };
  if (fate.since.givenUp > 0 && !hasEnded(older))
    return { rule: 'loses', tone: 'bad', parts: say`${lossWords(older)} ${soFar(older)}${comma}` };
  const impact = impactOf(look, true, 'so far') ?? slowness(look);
  if (!impact) return null;
  const loss = lossOf(look);
  return { rule: 'harm', tone: 'warn', parts: say`${loss ? say`${loss} so far` : impact}${comma}` };
}

/** Whether requests fare worse than in the run without the action. */
function losesMore(here: Look, there: Look): boolean {
  // The action can also fail requests that were already in flight.
  const [lost, lostThere] = [here, there].map((look) => lostSince(look, look.atUs - look.patienceUs));
  if (lost - lostThere > MORE * lostSince(there, there.atUs)) return true;
  // Closed-loop clients see few failures, but their throughput drops.
  return !isSourceHit(here) && MUCH_MORE * answersSince(here) + 1 < answersSince(there);
}

/** Whether an impact metric, the latency or an invariant is worse than in the run without the action. */
function addsImpact(here: Look, there: Look): boolean {
  const impactsThere = impactsOf(there);
  return (
    [...impactsOf(here)].some(([name, size]) => size > MUCH_MORE * (impactsThere.get(name) ?? 0)) ||
    (slowness(here) !== null && slowness(there) === null) ||
    (newestBreak(here) !== null && newestBreak(there) === null)
  );
}

function isSourceHit(look: Look): boolean {
  return look.victim !== undefined && look.isVictimGone && look.kindOf(look.victim).isSource === true;
}

/** The number of requests since a time that have failed or are overdue. */
function lostSince(look: Look, fromUs: number): number {
  const dueUs = Math.max(fromUs, look.nowUs - look.patienceUs);
  const { asked, answered } = look.asked(fromUs, dueUs);
  return asked - answered + look.asked(dueUs).givenUp;
}

function answersSince(look: Look): number {
  return look.count('requests.completed', look.atUs);
}
