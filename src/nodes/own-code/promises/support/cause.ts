/** Finds the earlier event that a learner should look at. Each sentence says only what happened in the run. */
import { envelopeIn } from '../../messages';
import { itemsOf } from '../../own-clients/state';
import { shown } from '../../workloads/answers';
import type { Cause as Earlier, Finding } from '../../workloads/operation';
import type { Memo, Passage } from './memo';

type Cause = Earlier & { passage?: Passage };

export function causeOf(finding: Finding, memo: Memo): Cause | undefined {
  const { symptom, earlier, nodes } = finding;
  const passages = itemsOf(memo.passages);
  if (symptom === 'missing') return missing(finding, passages);
  if (symptom === 'too high') return repeated(passages) ?? crashOf(nodes, 0, memo);
  if (symptom === 'too low') {
    const all = memo.crashes.map(({ node }) => node);
    const lost = passages.findLast(({ isLost, message }) => isLost && message.to === nodes[0]);
    return overwritten(passages) ?? (lost && sent(lost, '. It never arrived.')) ?? crashOf(all, 0, memo);
  }
  return earlier && (crashOf(nodes.slice(0, 1), earlier.events, memo) ?? earlier);
}

function crashOf(nodes: readonly string[], afterEvent: number, { crashes }: Memo): Cause | undefined {
  const crash = crashes.findLast(({ node, events }) => nodes.includes(node) && events > afterEvent);
  return (
    crash && {
      says: `${crash.node} crashed here, and kept only its disk.`,
      atUs: crash.atUs,
      events: crash.events,
      line: 0,
    }
  );
}

function sent(passage: Passage, rest: string, what = `“${shown(passage.message.type)}”`): Cause {
  const { message, event } = passage;
  return {
    passage,
    says: `${message.from} sent ${what} to ${message.to} here${rest}`,
    atUs: message.sentAtUs,
    events: event,
    line: envelopeIn(message.body)?.line ?? 0,
  };
}

const jsonOf = ({ message }: Passage): string => envelopeIn(message.body)?.json ?? '';
const contentOf = (passage: Passage): string => jsonOf(passage).replace(/"(msg_id|in_reply_to)":\d+/g, '');

function carriersOf(value: string, passages: readonly Passage[]): Passage[] {
  const pattern = new RegExp(`[[:,"]${value}[\\]},"]`);
  return passages.filter((one) => pattern.test(contentOf(one)));
}

/** The first event in which each node got the value that one of them lacks. */
export function arrivalsOf(
  { symptom, value = '', nodes, earlier }: Finding,
  { passages }: Memo,
): Map<string, number> {
  if (symptom !== 'missing') return new Map();
  const arrivals = new Map([[nodes[1], earlier?.events ?? 0]]);
  for (const { isLost, message, ended } of carriersOf(value, itemsOf(passages)))
    if (!isLost && !arrivals.has(message.to)) arrivals.set(message.to, ended);
  return arrivals;
}

function missing(
  { nodes: [node, origin], value = '', earlier }: Finding,
  passages: readonly Passage[],
): Cause | undefined {
  const carrying = carriersOf(value, passages);
  const arrivalAt = (id: string): Passage | undefined =>
    carrying.find(({ isLost, message }) => !isLost && message.to === id);
  const arrival = arrivalAt(node);
  if (arrival) return sent(arrival, `. It arrived, but ${node} does not list it.`, value);
  const lost =
    carrying.findLast(({ message }) => message.to === node) ??
    carrying.findLast(({ message }) => message.to !== origin && !arrivalAt(message.to));
  if (!lost) return earlier && { ...earlier, says: `${earlier.says} No message took it to ${node}.` };
  const tries = new Set(
    carrying.flatMap(({ message }) => (message.link === lost.message.link ? message.number : [])),
  ).size;
  return sent(
    lost,
    tries === 1 ? ', once. It never arrived.' : `, for the last of ${tries} times. It never arrived.`,
    value,
  );
}

/** A message that arrived twice, or an answer that was lost. */
function repeated(passages: readonly Passage[]): Cause | undefined {
  const arrived = new Set<string>();
  for (const one of passages) {
    const isAnswer = jsonOf(one).includes('"in_reply_to":');
    if (one.isLost && isAnswer)
      return sent(one, '. This answer was lost, though the request had been handled.');
    if (one.isLost || isAnswer) continue;
    const name = `${one.message.link} ${one.message.number}`;
    if (arrived.has(name)) return sent(one, '. It arrived twice.');
    arrived.add(name);
  }
  return undefined;
}

/** A write to the store that came after another node's write, which its sender had not read. */
function overwritten(passages: readonly Passage[]): Cause | undefined {
  const keys = new Map<string, { writer: string; readers: string[] }>();
  for (const one of passages) {
    const { from, to, type } = one.message;
    if (one.isLost || to !== 'lin-kv') continue;
    const key = /"key":[^,}]*/.exec(jsonOf(one))?.[0] ?? '';
    const last = keys.get(key);
    if (type === 'read') last?.readers.push(from);
    if (type !== 'write') continue;
    if (last && !last.readers.includes(from))
      return sent(one, `. It replaced a write of ${last.writer} that ${from} had not read.`);
    keys.set(key, { writer: from, readers: [from] });
  }
  return undefined;
}
