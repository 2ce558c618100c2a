/** The step at which a replicated log went wrong, from the writes to the disks. */
import { isCrash } from '../invariants/support/spells';
import { brief, isNested, jsonOf, parsed } from '../words';
import { causeAt, isServed, NO_KEY, OTHER_VALUE, outcomeOf, seconds, type Op } from '../workloads/operation';
import type { Change } from './changes';
import type { Facts } from './facts';
import { groupBy } from './group-by';
import { decidingStep, writtenBy } from './key-history';
import { leavesOfJson, numberChanges } from './leaves';
import {
  keyWords,
  passageOf,
  placeOfWrite,
  stepIn,
  triggerOf,
  triggerSentence,
  writeWords,
} from './node-step';
import { arrowOf, askedBy, type Reason } from './reason';

/** A stored value with more letters is no vote, and no length of a log. */
const SMALL = 200;

/** A change of one entry. The entries are JSON, and empty for none. */
type EntryWrite = { change: Change; index: number; before: string; after: string };

/** A log is an array of objects under one key, or has a numbered key for each entry. */
function entriesIn(key: string, json: string): Map<number, string> {
  const [value, number] = [parsed(json), /\d+/.exec(key)?.[0]];
  if (!isNested(value)) return new Map();
  if (number !== undefined) return new Map([[Number(number), json]]);
  const list: unknown = [value, ...Object.values(value as Record<string, unknown>)].find(
    (one) => Array.isArray(one) && one.some(isNested),
  );
  return new Map(Array.isArray(list) ? list.map((entry, index) => [index, JSON.stringify(entry)]) : []);
}

export function entryWrites({ changes }: Facts): EntryWrite[] {
  const known = new Map<string, Map<number, string>>();
  return changes.flatMap((change) => {
    if (change.before === change.after) return [];
    const name = `${change.node} ${change.key}`;
    const [old, now] = [known.get(name) ?? new Map<number, string>(), entriesIn(change.key, change.after)];
    known.set(name, now);
    return [...new Set([...old.keys(), ...now.keys()])]
      .map((index) => ({ change, index, before: old.get(index) ?? '', after: now.get(index) ?? '' }))
      .filter(({ before, after }) => before !== after);
  });
}

const entryWords = (json: string): string => brief(parsed(json), 48);

/** The field by that name; else the first number of an entry that is not nested. */
function termOf(json: string): number {
  const numbers = [...leavesOfJson(json)].filter(
    ([path, one]) => typeof one === 'number' && path.lastIndexOf('.') === 0,
  );
  return Number((numbers.find(([path]) => /term/i.test(path)) ?? numbers.at(0))?.[1]);
}

function blamed(change: Change, rest: string, facts: Facts, what?: string): Reason {
  const [place, { says, arrows }] = [placeOfWrite(change, facts), triggerSentence(change, facts)];
  const did = what ? `${change.node} ${what}${place.words}` : writeWords(change, place);
  return { cause: causeAt(change, `${did}.${says}${rest}`, place.line), arrows };
}

/** An event that left a log shorter, or a stored number lower, and stored no other entry. */
export function truncated(writes: readonly EntryWrite[], facts: Facts): Reason | undefined {
  const byEvent = groupBy(writes, ({ change }) => change.event);
  const rejections = rejectionsOf(facts);
  for (const [event, changes] of groupBy(facts.changes, (change) => change.event)) {
    const net = [...groupBy(byEvent.get(event) ?? [], ({ index }) => index).values()]
      .map((all) => ({ ...all[0], after: all[all.length - 1].after }))
      .filter(({ before, after }) => before !== after);
    if (net.some(({ after }) => after !== '') || rejections.has(event)) continue;
    const rest = ' It stored no entry that differed from its own.';
    if (net.length > 0) {
      const removed =
        net.length === 1
          ? `entry ${net[0].index}`
          : `entries ${net[0].index} to ${net[net.length - 1].index}`;
      return blamed(net[0].change, rest, facts, `removed ${removed} from ${keyWords(net[0].change)}`);
    }
    for (const all of groupBy(changes, ({ key }) => key).values()) {
      const whole = { ...all[all.length - 1], before: all[0].before };
      if (whole.before.length <= SMALL && [...numberChanges(whole).values()].some((step) => step < 0))
        return blamed(whole, rest, facts);
    }
  }
  return undefined;
}

/** A follower may drop the entries that conflict with a request which it rejects. */
const rejectionsOf = ({ sendings }: Facts): Set<number> =>
  new Set(sendings.flatMap(({ event, message }) => (/:false\b/.test(jsonOf(message)) ? event : [])));

/** An entry that a majority had stored was replaced, or a node appended behind an entry that its leader does not have. */
export function diverged(writes: readonly EntryWrite[], facts: Facts): Reason | undefined {
  const logs = new Map(facts.ids.map((id) => [id, new Map<number, string>()]));
  const replicated = new Map<string, EntryWrite>();
  const authors = new Map<string, string>();
  for (const write of writes) {
    const { change, index, before, after } = write;
    const log = logs.get(change.node);
    if (!log) continue;
    log.set(index, after);
    const majority = replicated.get(`${index} ${before}`);
    if (after === '') continue;
    const reason = majority && replaced(write, majority, writes, facts);
    if (reason) return reason;
    const holders = [...logs.values()].filter((one) => one.get(index) === after).length;
    if (holders > facts.ids.length / 2 && !replicated.has(`${index} ${after}`))
      replicated.set(`${index} ${after}`, write);
    // An entry has one predecessor in all logs: the one that it had where it was first stored.
    const [own, first] = [log.get(index - 1) ?? '', authors.get(`${index} ${after}`)];
    if (first === undefined) authors.set(`${index} ${after}`, own);
    else if (own && first && own !== first) {
      const rest = ` Its entry ${index - 1} is ${entryWords(own)}, but the leader’s was ${entryWords(first)}.`;
      return blamed(change, rest, facts, `stored entry ${index}`);
    }
  }
  return undefined;
}

/** @param majority the write with which the old entry reached a majority */
function replaced(
  write: EntryWrite,
  majority: EntryWrite,
  writes: readonly EntryWrite[],
  facts: Facts,
): Reason | undefined {
  const { change, index, before, after } = write;
  if (termOf(after) <= termOf(before)) {
    const rest = ` A majority had stored the old entry by ${seconds(majority.change.atUs)}.`;
    return blamed(
      change,
      rest,
      facts,
      `replaced entry ${index}, ${entryWords(before)}, with ${entryWords(after)}`,
    );
  }
  // A later leader may replace an entry that a majority has only got from an earlier one, unless that one committed it.
  const first = writes.find((one) => one.index === index && one.after === before)?.change;
  const step = first?.op && isServed(first.op) ? decidingStep(first.op, facts) : undefined;
  if (!step || step.event > change.event) return undefined;
  const { words, line, arrows } = triggerOf(step, facts);
  const says = `${change.node} replaced entry ${index}, ${entryWords(before)}, with ${entryWords(after)}. ${step.node} had answered its request at ${seconds(step.atUs)}, ${words}.`;
  return { cause: causeAt(change, says, line), arrows };
}

/** A node stored a vote for a candidate whose log was behind its own, and that candidate went on to lead. */
export function votedForOlderLog(writes: readonly EntryWrite[], facts: Facts): Reason | undefined {
  const byNode = groupBy(writes, ({ change }) => change.node);
  const entries = new Set(writes.map(({ change }) => change));
  for (const vote of facts.changes) {
    if (vote.before === vote.after || vote.after.length > SMALL || entries.has(vote)) continue;
    const named = [...leavesOfJson(vote.after).values()];
    const candidate = facts.ids.find((id) => id !== vote.node && named.includes(id));
    const step = candidate && stepIn(vote.node, vote.event, facts);
    const request = step && step.from === candidate && passageOf(step, facts);
    if (!request) continue;
    const [own, other] = [
      lastEntry(byNode.get(vote.node), vote.event),
      lastEntry(byNode.get(candidate), request.event),
    ];
    if (!(own.term > other.term || (own.term === other.term && own.index > other.index))) continue;
    const next = byNode
      .get(candidate)
      ?.find(({ change, after }) => change.event > vote.event && after !== '');
    if (!next || writes.find(({ after }) => after === next.after) !== next) continue;
    if (mayHaveReloadedTail(vote, byNode.get(vote.node) ?? [], facts)) continue;
    const place = placeOfWrite(vote, facts);
    const says = `${vote.node} voted for ${candidate}${place.words}. Its own log ${endWords(own)}, and that of ${candidate} ${endWords(other)}. Then ${candidate} appended entries as the leader.`;
    return { cause: causeAt(vote, says, place.line), arrows: [arrowOf(request, { isWrong: true })] };
  }
  return undefined;
}

/** The voter has restarted with further entries on its disk behind the last that it stored, so its log's end is unknown. */
function mayHaveReloadedTail(vote: Change, writes: readonly EntryWrite[], facts: Facts): boolean {
  const earlier = writes.filter(({ change }) => change.event <= vote.event);
  const last = earlier.findLast(({ after }) => after !== '');
  if (!last || !earlier.findLast(({ index }) => index === last.index + 1)?.after) return false;
  return facts.spells.some(
    (one) =>
      isCrash(one) && one.target === vote.node && last.change.event < one.event && one.event < vote.event,
  );
}

type LogEnd = { index: number; term: number };

const endWords = ({ index, term }: LogEnd): string =>
  index < 0 || term === 0 ? 'was empty' : `ended at entry ${index} of term ${term}`;

/** The entry that a node stored last is the end of its log. */
function lastEntry(writes: readonly EntryWrite[] | undefined, event: number): LogEnd {
  const last = writes?.findLast(({ change, after }) => change.event <= event && after !== '');
  return last ? { index: last.index, term: termOf(last.after) } : { index: -1, term: 0 };
}

/** A node answered a request whose entry it had replaced. */
export function answeredForReplaced(
  ops: readonly Op[],
  writes: readonly EntryWrite[],
  facts: Facts,
): Reason | undefined {
  const byOp = groupBy(writes, ({ change }) => change.op);
  for (const op of ops) {
    const own = byOp.get(op)?.find(({ after }) => after !== '');
    if (!own || op.end === 'none' || (!isServed(op) && op.code !== NO_KEY && op.code !== OTHER_VALUE))
      continue;
    const { node } = own.change;
    const now = writes.findLast(
      (one) => one.index === own.index && one.change.node === node && one.change.event <= op.event,
    );
    if (!now || now.after === own.after || now.after === '' || decidingStep(op, facts)?.node !== node)
      continue;
    const place = placeOfWrite(own.change, facts);
    const says = `${node} stored ${askedBy(op)} as entry ${own.index}${place.words}. At ${seconds(now.change.atUs)} it replaced that entry with ${entryWords(now.after)}. It still answered the request, with ${outcomeOf(op)}.`;
    return {
      cause: causeAt(own.change, says, place.line),
      arrows: triggerSentence(now.change, facts).arrows,
    };
  }
  return undefined;
}

/** One node appended the same write at two places. */
export function appendedTwice(
  writes: readonly EntryWrite[],
  isAtStake: (entry: string) => boolean,
  facts: Facts,
): Reason | undefined {
  const firsts = new Map<Op, EntryWrite>();
  for (const write of writes) {
    const { op, node } = write.change;
    if (!op || writtenBy(op) === undefined || !isAtStake(write.after)) continue;
    const first = firsts.get(op) ?? write;
    firsts.set(op, first);
    if (first.change.node === node && first.index !== write.index && first.after === write.after)
      return blamed(
        write.change,
        ` It had stored the same as entry ${first.index}.`,
        facts,
        `stored ${askedBy(op)} as entry ${write.index}`,
      );
  }
  return undefined;
}
