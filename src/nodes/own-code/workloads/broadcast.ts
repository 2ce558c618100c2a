/** No node lists an invented or refused value. At the end all list every value that was confirmed or read. */
import { shown, textOf } from './answers';
import { firstOf, isDue, NOT_DONE, replayLate } from './history';
import {
  causeAt,
  isOk,
  isRefused,
  seconds,
  type Finding,
  type History,
  type Op,
  type Workload,
} from './operation';

/** Values begin here, so that they are not taken for the small counts in a learner's messages. */
const FIRST_VALUE = 100;

const isRead = (op: Op): boolean => op.ask.type === 'read' && isOk(op);
const isConfirmed = (op: Op): boolean => op.ask.type === 'broadcast' && isOk(op);
const valuesOf = ({ got }: Op): Set<unknown> => new Set(JSON.parse(got[0]) as unknown[]);

export const broadcast: Workload = {
  fields: ['messages'],
  // In turns, so that messages for an operation can be worked out by hand.
  ask: (number) =>
    number % 2 === 0 ? { type: 'broadcast', message: FIRST_VALUE + number / 2 } : { type: 'read' },
  final: () => ({ type: 'read' }),
  judge: (op, { ops, open, isSettled }) => {
    if (!isRead(op)) return null;
    const { node, got } = op;
    if (!got[0].startsWith('['))
      return {
        says: `${node} responded to a read with ${shown(got[0])} in the field messages. It must be an array.`,
        nodes: [node],
      };
    const has = valuesOf(op);
    const sent = new Set<unknown>([...ops, ...open].map(({ ask }) => ask.message));
    const invented = textOf([...has].find((value) => !sent.has(value)));
    const number = Number(/^"(\d+)"$/.exec(invented)?.[1]);
    if (invented !== '')
      return {
        says: sent.has(number)
          ? `${node} lists the string ${invented}, but the client sent the number ${number}. The keys of an object are always strings.`
          : `${node} has the value ${shown(invented)}, which no client has sent.`,
        nodes: [node],
        value: invented,
      };
    return isSettled ? lacking(op, ops.filter(isConfirmed), ops) : null;
  },
  review: (history) => replayLate(broadcast.judge, history) ?? unconfirmed(history),
};

function lacking(op: Op, confirmed: readonly Op[], ops: readonly Op[]): Finding | null {
  const [{ node }, has] = [op, valuesOf(op)];
  const lacked = confirmed.filter(({ ask }) => !has.has(ask.message));
  if (lacked.length === 0) return null;
  const [first] = lacked;
  const value = textOf(first.ask.message);
  const listed = ops.findLast(
    (one) => one.node === node && one.event < op.event && isRead(one) && valuesOf(one).has(first.ask.message),
  );
  const more = lacked.length > 1 ? ` It lacks ${lacked.length - 1} more.` : '';
  return {
    says: `${node} lacks the value ${value} at the end, which ${first.node === node ? 'it' : first.node} had acknowledged.${more}`,
    nodes: [node, first.node],
    value,
    earlier: listed
      ? causeAt(listed, `${node} still listed ${value}.`)
      : causeAt(first, `${first.node} acknowledged ${value}.`),
    ops: [op, first],
    ...(first.node !== node && !listed && { symptom: 'missing' }),
  };
}

/** The values that were refused, confirmed late, or never confirmed. */
function unconfirmed({ ops, lasts }: History): Finding | null {
  const rest = ops.filter((op) => op.ask.type === 'broadcast' && (!isOk(op) || op.isLate));
  if (rest.length === 0) return null;
  const reads = ops.filter(isRead).map((op) => ({ op, has: valuesOf(op) }));
  return firstOf(rest, (sent) => {
    const value = textOf(sent.ask.message);
    const read = reads.find(({ has }) => has.has(sent.ask.message))?.op;
    if (read && isRefused(sent))
      return {
        says: `${read.node} listed the value ${value} at ${seconds(read.atUs)}, but ${sent.node} rejected it with error ${sent.code}, ${NOT_DONE}.`,
        nodes: [read.node, sent.node],
        value,
        ops: [read, sent],
        earlier: causeAt(sent, `${sent.node} rejected ${value}.`),
      };
    const last = reads.find(({ op, has }) => lasts.includes(op) && !has.has(sent.ask.message))?.op;
    if (!last) return null;
    if (isOk(sent) && isDue(sent, last)) return lacking(last, [sent], ops);
    if (!read || !isDue(read, last)) return null;
    return {
      says: `${last.node} lacks the value ${value} at the end, which ${read.node} listed at ${seconds(read.atUs)}. A value that was read must reach all nodes.`,
      nodes: [last.node, sent.node],
      value,
      ops: [last, sent],
      earlier: causeAt(read, `${read.node} listed ${value}.`),
      ...(last.node !== read.node && last.node !== sent.node && { symptom: 'missing' }),
    };
  });
}

/** For each confirmed value, how long after its request a read still did not give it. Sorted. */
export function unseenForUs(ops: readonly Op[]): number[] {
  const reads = ops
    .filter(({ ask }) => ask.type === 'read')
    .map((op) => ({ op, has: isOk(op) ? valuesOf(op) : new Set() }));
  return ops
    .filter(isConfirmed)
    .map(({ ask, askedUs }) =>
      reads.reduce(
        (most, { op, has }) => (has.has(ask.message) ? most : Math.max(most, op.askedUs - askedUs)),
        0,
      ),
    )
    .sort((a, b) => a - b);
}

/** The neighbours of each node in a square grid. */
export function gridOf(ids: readonly string[]): Record<string, string[]> {
  const side = Math.ceil(Math.sqrt(ids.length));
  const steps = (a: number, b: number): number =>
    Math.abs((a % side) - (b % side)) + Math.abs(Math.floor(a / side) - Math.floor(b / side));
  return Object.fromEntries(ids.map((id, a) => [id, ids.filter((_, b) => steps(a, b) === 1)]));
}
