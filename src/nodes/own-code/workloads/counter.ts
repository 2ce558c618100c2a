/** A read may be behind, but never ahead. At the end it is the sum of the confirmed adds, and of any with an open outcome. */
import { TIMEOUT_US } from '../shared/rules';
import { isWhole, shown } from './answers';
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

const deltaOf = ({ ask }: Op): number => ask.delta ?? 0;
const sumOf = (ops: readonly Op[]): number => ops.reduce((sum, op) => sum + deltaOf(op), 0);
const isAdd = ({ ask }: Op): boolean => ask.type === 'add';
const isRead = (op: Op): boolean => op.ask.type === 'read' && isOk(op);

export const counter: Workload = {
  fields: ['value'],
  ask: (_number, below) => (below(3) > 0 ? { type: 'add', delta: 1 + below(5) } : { type: 'read' }),
  final: () => ({ type: 'read' }),
  judge: (op, { ops, isSettled }) => {
    if (!isRead(op)) return null;
    const [value] = op.got;
    if (isWhole(value)) return isSettled ? outOfRange(op, ops.filter(isAdd)) : null;
    return {
      says: `${op.node} reads ${shown(value)}. The field value must be a whole number${value === 'null' ? ', and NaN travels as null' : ''}.`,
      nodes: [op.node],
    };
  },
  review: (history) => {
    const adds = history.ops.filter(isAdd);
    return (
      replayLate(counter.judge, history) ??
      firstOf(history.ops.filter(isRead), (op) => impossible(op, adds)) ??
      firstOf(history.lasts, (op) => outOfRange(op, adds) ?? noSum(op, adds)) ??
      diverged(history, adds)
    );
  },
};

/** The adds that a last read must count, and those that it may. */
function parted(last: Op, adds: readonly Op[]): { must: Op[]; may: Op[] } {
  const isMust = (op: Op): boolean => isOk(op) && (!op.isLate || isDue(op, last));
  return { must: adds.filter(isMust), may: adds.filter((op) => !isMust(op) && !isRefused(op)) };
}

/** A refused add, if those are enough to explain an excess. */
function refusalFor(excess: number, adds: readonly Op[]): Pick<Finding, 'earlier'> {
  const refused = adds.filter(isRefused);
  if (excess <= 0 || excess > sumOf(refused)) return {};
  const op = refused.find((one) => deltaOf(one) === excess) ?? refused[0];
  const all = refused.length > 1 ? ` The rejected adds come to ${sumOf(refused)}.` : '';
  return {
    earlier: causeAt(
      op,
      `${op.node} rejected “add ${deltaOf(op)}” with error ${op.code}, ${NOT_DONE}.${all}`,
    ),
  };
}

function outOfRange(op: Op, adds: readonly Op[]): Finding | null {
  const [{ must, may }, [value]] = [parted(op, adds), op.got];
  const [least, most] = [sumOf(must), sumOf(must) + sumOf(may)];
  const isHigh = Number(value) > most;
  if (!isHigh && Number(value) >= least) return null;
  const sum = least === most ? least : isHigh ? `at most ${most}` : `at least ${least}`;
  const late = isHigh ? 0 : sumOf(must.filter(({ isLate }) => isLate));
  const note = late > 0 ? ` Of that, ${late} was acknowledged after a client’s timeout.` : '';
  return {
    says: `${op.node} reads ${value} at the end, but the adds come to ${sum}.${note}`,
    nodes: [op.node],
    value: String(isHigh ? most : least),
    expected: String(sum),
    actions: [{ node: op.node, value }],
    ops: [op],
    symptom: isHigh ? 'too high' : 'too low',
    ...refusalFor(Number(value) - most, adds),
  };
}

/** An add counts whole or not at all. */
function noSum(op: Op, adds: readonly Op[]): Finding | null {
  const [{ must, may }, [value]] = [parted(op, adds), op.got];
  const rest = Number(value) - sumOf(must);
  // Bit n is set when some of the adds come to n.
  const sums = may.reduce((bits, one) => bits | (bits << BigInt(deltaOf(one))), 1n);
  if ((sums >> BigInt(rest)) & 1n) return null;
  return {
    says: `${op.node} reads ${value} at the end. The acknowledged adds come to ${sumOf(must)}, and no choice of those that may count gives ${rest} more.`,
    nodes: [op.node],
    actions: [{ node: op.node, value }],
    ops: [op],
    symptom: 'wrong sum',
  };
}

/** An add with an open outcome counts on all nodes or on none. It may still be spreading in its first final round. */
function diverged({ ops, lasts }: History, adds: readonly Op[]): Finding | null {
  const [low, ...rest] = lasts.toSorted((a, b) => Number(a.got[0]) - Number(b.got[0]));
  const high = rest.at(-1);
  if (!high || high.got[0] === low.got[0]) return null;
  const roundUs = Math.min(...lasts.map(({ askedUs }) => askedUs));
  const before = ops.findLast((op) => op.finalTry === 1 && op.askedUs < roundUs - TIMEOUT_US);
  const { may } = parted(low, adds);
  if (!before || may.some((op) => isOk(op) || op.askedUs > before.askedUs)) return null;
  const gap = Number(high.got[0]) - Number(low.got[0]);
  const add = may.findLast((op) => op.node === high.node && deltaOf(op) <= gap) ?? may[0];
  return {
    says: `${low.node} reads ${low.got[0]} at the end, but ${high.node} reads ${high.got[0]}. An add without a response must count on all nodes or on none.`,
    nodes: [low.node, high.node],
    actions: [low, high].map(({ node, got }) => ({ node, value: got[0] })),
    ops: [low, high],
    symptom: 'diverged',
    earlier: causeAt(add, `${add.node} had got “add ${deltaOf(add)}”, and never acknowledged it.`),
  };
}

function impossible(op: Op, adds: readonly Op[]): Finding | null {
  const sent = adds.filter(({ askedUs }) => askedUs <= op.atUs);
  const [value, most] = [Number(op.got[0]), sumOf(sent.filter((one) => !isRefused(one)))];
  if (value >= 0 && value <= most) return null;
  const read = `${op.node} read ${op.got[0]} at ${seconds(op.atUs)}`;
  const about = { nodes: [op.node], ops: [op] };
  if (value < 0) return { ...about, says: `${read}, but every add is above 0.`, expected: 'at least 0' };
  return {
    ...about,
    says: `${read}, but the adds sent until then come to ${most}${sent.some(isRefused) ? ', without the rejected ones' : ''}.`,
    expected: `at most ${most}`,
    symptom: 'too high',
    ...refusalFor(value - most, sent),
  };
}
