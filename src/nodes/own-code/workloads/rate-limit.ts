/** A token bucket that all nodes share. */
import { US_PER_MS, US_PER_S } from '../../../kernel/index';
import { FINAL_TRIES, TIMEOUT_US } from '../shared/rules';
import { shown } from './answers';
import { replay } from './history';
import { isOk, seconds, type Finding, type Known, type Op, type Workload } from './operation';

export const TOKENS = 5;
export const TOKEN_US = US_PER_S / 5;
/** Clocks count whole milliseconds. */
const ROUNDING_US = US_PER_MS;

/**
 * The requests come in bursts. Each pause is long enough to fill the bucket and more. The second burst goes to one
 * node, for which a third of the tokens is too little. A moment before it, that node gets a request or two: tokens that
 * it takes in advance are then left over, on top of a full bucket.
 */
const BURSTS = [
  { fromUs: 0, untilUs: 1_500_000, isToOne: false },
  { fromUs: 2_300_000, untilUs: 2_340_000, isToOne: true },
  { fromUs: 3_000_000, untilUs: 4_200_000, isToOne: true },
  { fromUs: 5_600_000, untilUs: Infinity, isToOne: false },
];

export const SHARED_BURSTS_AT_US = BURSTS.filter(({ isToOne }) => !isToOne).map(({ fromUs }) => fromUs);

/** The most tokens that a bucket can give in a span of time, with the fraction of the next one. */
export const tokensIn = (us: number): number => TOKENS + (us + ROUNDING_US) / TOKEN_US;

export const isAllowed = (op: Op): boolean => isOk(op) && op.got[0] === 'true';

export const rateLimit: Workload = {
  fields: ['allowed'],
  ask: () => ({ type: 'take' }),
  receivers: (nowUs, ids) => {
    const burst = BURSTS.find(({ fromUs, untilUs }) => fromUs <= nowUs && nowUs < untilUs);
    return burst ? ids.slice(burst.isToOne ? -1 : 0) : [];
  },
  final: () => ({ type: 'take' }),
  asksTwice: true,
  review: (history) => replay(rateLimit.judge, history),
  judge: (op, known) => {
    if (!isOk(op)) return null;
    if (isAllowed(op)) return tooMany(op, known);
    if (op.got[0] === 'false') return starved(op, known);
    return {
      says: `${op.node} gave ${shown(op.got[0])} in the field allowed. It must be true or false.`,
      nodes: [op.node],
    };
  },
};

/** With milliseconds if the rounded times would give another number of tokens. */
function spanWords(fromUs: number, untilUs: number, tokens: number): string {
  const [from, until] = [fromUs, untilUs].map((us) => Math.round(parseFloat(seconds(us)) * US_PER_S));
  const isClear = TOKENS + Math.floor((until - from) / TOKEN_US) === tokens;
  const words = (us: number): string => (isClear ? seconds(us) : `${(us / US_PER_S).toFixed(3)} s`);
  return `From ${words(fromUs)} to ${words(untilUs)}`;
}

/** A token is taken at some time between request and answer. So only what lies wholly within a span counts for it. */
function tooMany(op: Op, { ops }: Known): Finding | null {
  const allowed = [...ops, op].filter(isAllowed);
  const starts = allowed.toSorted((a, b) => b.askedUs - a.askedUs);
  for (const { atUs: untilUs } of allowed.filter(({ atUs }) => atUs >= op.atUs)) {
    const ended = starts.filter(({ atUs }) => atUs <= untilUs);
    for (const [index, first] of ended.entries()) {
      const most = Math.floor(tokensIn(untilUs - first.askedUs));
      if (index < most) continue;
      return {
        says: `${spanWords(first.askedUs, untilUs, most)}, your nodes allowed ${index + 1} requests. The bucket has only ${most} tokens for that time. It holds ${TOKENS}, and gains one in each full 200 ms.`,
        nodes: [op.node],
        actions: [{ node: op.node, value: 'true' }],
        expected: 'false',
        symptom: 'too many',
        span: ended.slice(0, index + 1).reverse(),
      };
    }
  }
  return null;
}

/** One try may lose against another node, so only two denials count. */
function starved(op: Op, { ops, isSettled }: Known): Finding | null {
  if (!isSettled || op.finalTry < FINAL_TRIES) return null;
  if (ops.some((one) => one.node === op.node && one.askedUs >= op.askedUs - TIMEOUT_US && isAllowed(one)))
    return null;
  return {
    says: `At the end, ${op.node} denies a request, although the bucket has had time to fill.`,
    nodes: [op.node],
    expected: 'true',
  };
}

/** The number of requests that one bucket without any delay would allow. */
function idealCount(ops: readonly Op[]): number {
  let [fullAtUs, ideal] = [0, 0];
  for (const askedUs of ops.map((op) => op.askedUs).sort((a, b) => a - b)) {
    const nextUs = Math.max(fullAtUs, askedUs) + TOKEN_US;
    if (nextUs - askedUs <= TOKENS * TOKEN_US) [fullAtUs, ideal] = [nextUs, ideal + 1];
  }
  return ideal;
}

/** The allowed requests, as a share of those that the ideal bucket would allow. */
export const allowedShare = (ops: readonly Op[]): number =>
  Math.min(1, ops.filter(isAllowed).length / idealCount(ops));

/** The use of tokens in the long burst to one node. Its last token may come just too late for a bucket with delays. */
export function allowedAtOneNode(ops: readonly Op[]): { allowed: number; ideal: number; share: number } {
  const burst = BURSTS.findLast(({ isToOne }) => isToOne) ?? BURSTS[0];
  const own = ops.filter(({ askedUs }) => burst.fromUs <= askedUs && askedUs < burst.untilUs);
  const [allowed, ideal] = [own.filter(isAllowed).length, idealCount(own)];
  return { allowed, ideal, share: (allowed + 1) / ideal };
}
