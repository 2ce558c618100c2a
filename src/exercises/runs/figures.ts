/** The figures of a run without faults, and their limits. */
import { US_PER_S } from '../../kernel/shared/time';
import { unseenForUs } from '../../nodes/own-code/workloads/broadcast';
import { isServed, type Op } from '../../nodes/own-code/workloads/operation';
import { paidShare } from '../../nodes/own-code/workloads/payment';
import { allowedAtOneNode, allowedShare } from '../../nodes/own-code/workloads/rate-limit';
import type { Exercise } from '../shared/list';
import type { Figure } from '../shared/types';

type FigureId = keyof Exercise['limits'];

const WORDS: Record<
  FigureId,
  { title: string; unit: string; says: (value: number, limit: number) => string }
> = {
  messages: {
    title: 'Messages per operation',
    unit: '',
    says: (value, limit) =>
      limit === 0
        ? 'Your nodes send messages to each other. This exercise allows none.'
        : `Your nodes need ${value} messages per operation. The limit is ${limit}. This average includes the reads.`,
  },
  answered: {
    title: 'Success rate',
    unit: '%',
    says: (value, limit) =>
      `Without faults, your nodes serve ${value} % of the requests. They must serve ${limit} %.`,
  },
  median: {
    title: 'Seen by all, median',
    unit: 's',
    says: (value, limit) =>
      `Half of the values need ${value} s or more to reach all nodes. The limit is ${limit} s.`,
  },
  longest: {
    title: 'Seen by all, max',
    unit: 's',
    says: (value, limit) => `A value needs ${value} s to reach all nodes. The limit is ${limit} s.`,
  },
  allowed: {
    title: 'Tokens used',
    unit: '%',
    says: (value, limit) =>
      `Without faults, your nodes allow only ${value} % of the requests that the bucket has tokens for. They must allow ${limit} %.`,
  },
  paid: {
    title: 'Orders paid',
    unit: '%',
    says: (value) => `Without faults, only ${value} % of the orders get a receipt. Every order needs one.`,
  },
};

export const answeredShare = (ops: readonly Op[]): number =>
  ops.filter(isServed).length / Math.max(1, ops.length);

/** Values are rounded to the worse side, so that one past its limit never looks equal to it. */
export function figuresOf({ limits }: Exercise, ops: readonly Op[], messages: number): Figure[] {
  const unseen = limits.median === undefined ? [] : unseenForUs(ops);
  const seconds = (us = 0): number => Math.ceil((100 * us) / US_PER_S) / 100;
  const values: Record<FigureId, number> = {
    messages: Math.ceil((10 * messages) / ops.length) / 10,
    answered: Math.floor((100 * ops.filter(isServed).length) / ops.length),
    median: seconds(unseen.at(unseen.length >> 1)),
    longest: seconds(unseen.at(-1)),
    allowed: Math.floor(100 * allowedShare(ops)),
    paid: Math.floor(100 * paidShare(ops)),
  };
  return (Object.entries(limits) as [FigureId, number][]).map(([id, limit]) => ({
    id,
    title: WORDS[id].title,
    unit: WORDS[id].unit,
    value: values[id],
    limit,
    isMinimum: WORDS[id].unit === '%',
  }));
}

/** A node needs no other one for these, and their tasks ask for an answer to each. */
const ALWAYS_ANSWERED = ['echo', 'generate'];

/** The first limit that is passed, with its sentence. Nodes that refuse all writes would break no rule. */
export function pastLimit(
  figures: readonly Figure[],
  ops: readonly Op[],
): { id: string; says: string } | undefined {
  for (const type of new Set(ops.map(({ ask }) => ask.type))) {
    const asked = ops.filter(({ ask }) => ask.type === type);
    if (answeredShare(asked) < (ALWAYS_ANSWERED.includes(type) ? 1 : 0.5))
      return {
        id: 'answered',
        says: `Without faults, your nodes serve only ${asked.filter(isServed).length} of ${asked.length} requests “${type}”. The others fail or take over 1 s.`,
      };
  }
  const past = figures.find(({ value, limit, isMinimum }) => (isMinimum ? value < limit : value > limit));
  if (past) return { id: past.id, says: WORDS[past.id as FigureId].says(past.value, past.limit) };
  const tokens = figures.find(({ id }) => id === 'allowed');
  return tokens && wastedAtOneNode(tokens, ops);
}

/** The average of a run can hide that a single gateway cannot use the whole bucket. */
function wastedAtOneNode({ id, limit }: Figure, ops: readonly Op[]): ReturnType<typeof pastLimit> {
  const { allowed, ideal, share } = allowedAtOneNode(ops);
  if (100 * share >= limit) return undefined;
  return {
    id,
    says: `When all requests come to one gateway, it allows only ${allowed} of the ${ideal} that the bucket has tokens for. It must allow ${limit} %.`,
  };
}
