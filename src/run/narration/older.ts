/** Harm that is the work of an older fault: the run without the newest action has it too. */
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

/** Two runs differ a little by chance. An action adds to an impact when it makes it larger by this part. */
const MORE = 0.1;
/** What piles up differs more: it must be so many times larger. */
const MUCH_MORE = 1.25;
/** An outage has begun before an action when no answer came for so long. */
const SILENT_US = 500_000;

/** The impact that goes on, with its real cause; null when there is none, or the newest action has a part in it. */
export function impactOfEarlierFault(facts: Facts): Sentence | null {
  const { look } = facts;
  // Clients that do not run ask no more, so they lose no more.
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
  // Failed requests come first, whatever else the action does.
  if (impactsMore && sentence.rule === 'harm') return null;
  if (there && isAlone) return { ...sentence, addition: impactsMore ? ownWords(look) : null };
  // Until the run without the action is known, the line blames no single fault.
  const open = alsoWords(look.action.alsoOpen);
  const addition = there ? say`it would be so without this ${actionNoun(look.action)} too: ${open}` : open;
  return { ...(impactWords(older, []) ?? sentence), addition };
}

/** An outage that began before the newest action is counted from its beginning, also when that action adds to it. */
function olderOutage(older: Facts, { look, fate }: Facts): Sentence | null {
  const down = older.look.atUs < look.atUs && !fate.wasHealthy ? outage(older) : null;
  const hit = older.fate.from.length > 0 ? older.fate.from : sourcesOf(look);
  const isUnbroken = hit.every(
    ({ id }) => look.count(`${id}.requests.completed`, look.atUs - SILENT_US) === 0,
  );
  return down && isUnbroken ? { ...down, addition: alsoWords(look.action.alsoOpen) } : null;
}

/** The work that nobody does without the newest victim. */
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

/** The same rule speaks in both runs, and about no clients that fare well in the other one. */
function isSameNews(here: Facts, there: Facts): boolean {
  const hit = there.fate.from.map(({ id }) => id);
  const { from } = here.fate;
  return (
    impactWords(here, [])?.rule === impactWords(there, [])?.rule &&
    (hit.length === 0 || (from.length > 0 && from.every(({ id }) => hit.includes(id))))
  );
}

/** All was calm before the older fault, and nothing but the newest action was done since. */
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

/** Requests fare worse than in the run without the action. */
function losesMore(here: Look, there: Look): boolean {
  // Requests that were under way can be lost by the action too.
  const [lost, lostThere] = [here, there].map((look) => lostSince(look, look.atUs - look.patienceUs));
  if (lost - lostThere > MORE * lostSince(there, there.atUs)) return true;
  // Clients that wait for an answer before they ask again lose few requests, but they get fewer answers.
  return !isSourceHit(here) && MUCH_MORE * answersSince(here) + 1 < answersSince(there);
}

/** Something else is worse than in the run without the action. */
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

/** Requests since a time that have failed or are overdue. */
function lostSince(look: Look, fromUs: number): number {
  const dueUs = Math.max(fromUs, look.nowUs - look.patienceUs);
  const { asked, answered } = look.asked(fromUs, dueUs);
  return asked - answered + look.asked(dueUs).givenUp;
}

function answersSince(look: Look): number {
  return look.count('requests.completed', look.atUs);
}
