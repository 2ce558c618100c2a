/** The top-level variables of a program in a cause: those that a step changed, and those that a restart lost. */
import { isStart, type Variable } from '../own-node/replay';
import { isNested, jsonOf, parsed } from '../words';
import { seconds } from '../workloads/operation';
import { differenceWords, valueWords } from './changes';
import type { Facts } from './facts';
import { leavesOfJson } from './leaves';
import type { Spell } from '../invariants/support/memo';
import { inLine, keyWords, stepAt, triggerOf, turningPoint, type NodeStep } from './node-step';
import type { Reason } from './reason';
import { reloadOf, restartAfter } from './restart';
import { isCrash } from '../invariants/support/spells';

const MOST = { letters: 70, crashes: 3, messages: 30, named: 2 };

type Changed = Variable & { before: string };

function changedAt(node: string, index: number, { replayOf }: Facts): Changed[] {
  if (index < 1) return [];
  const earlier = replayOf(node).variablesAfter(index - 1);
  return replayOf(node)
    .variablesAfter(index)
    .flatMap((one) => {
      const before = earlier.find(({ name }) => name === one.name)?.json ?? one.json;
      return before === one.json ? [] : { ...one, before };
    });
}

const nameWords = ({ name, line }: Variable): string => `\`${name}\` (line ${line})`;

/**
 * A sentence, after a space, on the variables that a step changed; empty unless it is short.
 * @param lines if they use some of those variables, the others are left out
 */
export function changedInMemory(
  { node, index }: NodeStep,
  facts: Facts,
  lines: readonly number[] = [],
): string {
  const [all, names] = [changedAt(node, index, facts), facts.replayOf(node).wordsIn(lines)];
  const used = all.filter(({ name }) => names.has(name));
  const words = (used.length > 0 ? used : all)
    .map((one) => `${nameWords(one)}: ${differenceWords(one.before, one.json)}`)
    .join('; ');
  return words === '' || words.length > MOST.letters ? '' : ` That step changed ${words}.`;
}

/** The numbers and strings of an earlier value that a later one lacks. A number that has grown is not lacking. */
function lacking(earlier: string, later: string): unknown[] {
  const now = leavesOfJson(later);
  return [...leavesOfJson(earlier)].flatMap(([path, value]) => {
    const other = now.get(path);
    const hasGrown = typeof value === 'number' && typeof other === 'number' && other > value;
    return value === null || value === other || hasGrown ? [] : [value];
  });
}

type Lost = Changed & { crash: Spell; weight: number; isNeverLoaded: boolean };

/**
 * What a restart lost. A variable weighs 4 if the step of the cause changed it, 2 if the node did not get it back, and 1
 * if it went into messages or responses.
 */
function lostIn(crash: Spell, causeEvent: number, facts: Facts): Lost[] {
  const [node, restart] = [crash.target, restartAfter(crash, facts)];
  const replay = facts.replayOf(node);
  const lost = changedAt(node, restart, facts).filter(({ before, json }) => lacking(before, json).length > 0);
  if (lost.length === 0) return [];
  const next = replay.inputs.findIndex((input, i) => i > restart && isStart(input));
  const [first, last] = [0, (next < 0 ? replay.inputs.length : next) - 1].map((i) =>
    replay.variablesAfter(i),
  );
  const step = replay.inputs.findIndex(({ event }) => event === causeEvent);
  const ofStep = step < restart ? changedAt(node, step, facts) : [];
  const words = new Set(
    [facts.sendings, facts.replies]
      .flatMap((all) =>
        all
          .filter(({ message, event }) => message.from === node && event < crash.event)
          .slice(-MOST.messages),
      )
      .flatMap(({ message }) =>
        jsonOf(message)
          .replace(/"(src|dest|msg_id|in_reply_to)":[^,}]*/g, '')
          .split(/\W+/),
      ),
  );
  const reads = replay.lookups(restart).filter(({ isDisk }) => isDisk);
  return lost.map((one) => {
    const jsonIn = (all: readonly Variable[]): string =>
      all.find(({ name }) => name === one.name)?.json ?? '';
    const isSent =
      words.has(one.name) || lacking(one.before, one.json).some((leaf) => words.has(String(leaf)));
    const isRebuilt = lacking(one.before, jsonIn(last)).length === 0;
    return {
      ...one,
      crash,
      weight: (jsonIn(ofStep) ? 4 : 0) + (isRebuilt ? 0 : 2) + (isSent ? 1 : 0),
      isNeverLoaded: one.json === jsonIn(first) && !reads.some(({ line }) => line === one.line),
    };
  });
}

function lostWords(one: Lost): string {
  const [before, after] = [parsed(one.before), parsed(one.json)];
  const isInPart = isNested(before) && isNested(after) && Object.keys(after).length > 0;
  if (!isInPart) return `set ${nameWords(one)} from ${valueWords(before)} back to ${valueWords(after)}`;
  return Array.isArray(before) && Array.isArray(after) && after.length < before.length
    ? `cut ${nameWords(one)} from ${before.length} entries to ${after.length}`
    : `reset ${nameWords(one)}: ${differenceWords(one.before, one.json)}`;
}

/** The step that last changed a variable which is loaded from the disk, if no write followed. */
function unsavedChange({ name, line, before, crash }: Lost, facts: Facts) {
  const [node, restart] = [crash.target, restartAfter(crash, facts)];
  const replay = facts.replayOf(node);
  const keys = replay.lookups(restart).flatMap((one) => (one.isDisk && one.line === line ? one.key : []));
  const write = facts.changes.findLast(
    ({ holder, key, event }) =>
      holder === node && event < crash.event && (keys.length === 0 || keys.includes(key)),
  );
  const saved = replay.inputs.findLastIndex(
    (input, i) => i < restart && (isStart(input) || input.event === write?.event),
  );
  const isFinal = (index: number): boolean =>
    replay.variablesAfter(index).some((one) => one.name === name && one.json === before);
  if (saved < 0 || isFinal(saved)) return undefined;
  const step = stepAt(node, turningPoint(saved, restart - 1, isFinal), facts);
  const trigger = triggerOf(step, facts);
  const says = ` ${node} had last changed \`${name}\` at ${seconds(step.atUs)}, ${trigger.words}, and did not save it after that.`;
  return { ...trigger, says, event: step.event };
}

/** Sentences, after a space, if an object in a lost variable was on the disk and the restart did not read it. */
function unreadWords({ before, json, crash }: Lost, facts: Facts): string {
  const writes = facts.changes.filter(({ holder, event }) => holder === crash.target && event < crash.event);
  const stored = [...new Map(writes.map((one) => [one.key, one])).values()].find(
    ({ after }) => /^[[{]../.test(after) && before.includes(after) && !json.includes(after),
  );
  const reload = stored && reloadOf(stored, crash, facts);
  return !reload || reload.isRead
    ? ''
    : ` ${crash.target} had stored ${keyWords(stored)}${inLine(stored.line)}. ${reload.says}`;
}

/**
 * Adds to a cause that blames a crash the variable that the restart did not bring back.
 * @param effectOf further sentences on what followed from that crash, each after a space
 */
export function withLostVariable(reason: Reason, effectOf: (crash: Spell) => string, facts: Facts): Reason {
  const crashes = (reason.told ?? []).filter((one) => isCrash(one) && one.ended !== Infinity);
  if (crashes.length === 0) return reason;
  const cause = { ...reason.cause, isOfCrash: true as const };
  const all = crashes
    .slice(0, MOST.crashes)
    .flatMap((crash) => lostIn(crash, cause.events, facts))
    .filter(({ weight }) => weight >= (cause.line > 0 ? 3 : 1))
    .sort((a, b) => b.weight - a.weight);
  const best = all.at(0);
  if (!best) return { ...reason, cause };
  const named = all.filter(({ crash, weight }) => crash === best.crash && weight === best.weight);
  const lost = named.slice(0, MOST.named).map(lostWords).join(', and ');
  const change = best.isNeverLoaded ? undefined : unsavedChange(best, facts);
  const unsaved = change?.event === cause.events ? undefined : change;
  const why = unsaved?.says ?? (cause.line === 0 ? unreadWords(best, facts) : '');
  const says = `${cause.says} The restart of ${best.crash.target} ${lost}.${why}${effectOf(best.crash)}`;
  if (unsaved?.line && cause.line === 0)
    return {
      ...reason,
      cause: { ...cause, says, line: unsaved.line },
      arrows: reason.arrows ?? unsaved.arrows,
    };
  // Collections are filled after their declaration, so a write that the cause has found is the better line.
  const isOfWrite = isNested(parsed(best.json)) && facts.changes.some(({ line }) => line === cause.line);
  const isAtFault = best.isNeverLoaded && named.length === 1 && !isOfWrite;
  const line = cause.line === 0 || isAtFault ? best.line : cause.line;
  return { ...reason, cause: { ...cause, says, line } };
}
