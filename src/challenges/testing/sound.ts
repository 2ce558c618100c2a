/** What a design needs to do each task, worked out on paper. It reads the drawing, and runs nothing. */
import { cardsOf } from '../../scenario/cards/cards';
import { valuesOf } from '../../builder/kinds';
import { drawnLinks, isCall, reached } from '../../builder/links';
import type { ParamValues } from '../../kernel/shared/params';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import type { Challenge } from '../shared/types';

function factsOf(design: Scenario) {
  const links = drawnLinks(kinds, design);
  const sources = cardsOf(design).filter(({ part }) => part?.id === 'clients');
  const used = reached(
    links,
    sources.map(({ name }) => name),
  );
  const cards = cardsOf(design).filter((card) => used.has(card.name) && !sources.includes(card));
  const of = (parts: string) => cards.filter(({ part }) => parts.split(' ').includes(part?.id ?? ''));
  return {
    cards,
    /** The servers of these parts that requests can reach, with those that an autoscaler can start. */
    count: (parts: string): number => of(parts).flatMap(({ members }) => members).length,
    has: (parts: string, test: (values: ParamValues) => unknown): boolean =>
      of(parts).some(({ nodes }) => nodes.some((node) => test(valuesOf(kinds, node)))),
    leads: (from: string, to: string): boolean => reached(links, [from]).has(to),
    queuesFor: (to: string): boolean => of('queue topic').some(({ name }) => reached(links, [name]).has(to)),
    waitsFor: (to: string): boolean =>
      reached(
        links.filter(isCall),
        sources.map(({ name }) => name),
      ).has(to),
    callTo: (to: string) => cards.map(({ front }) => front.callSettings?.[to]).find(Boolean) ?? {},
    isScaled: links.some(({ type }) => type === 'members'),
  };
}

type Need = (facts: ReturnType<typeof factsOf>) => unknown;

const sparesDatabase: Need = ({ count }) => count('cache cdn') > 0;
/** Requests can do without a cache, and a quorum needs three. */
const hasSpares: Need = ({ cards, count }) =>
  (count('replica') > 1 || count('key-value') > 2) &&
  cards.every((card) => card.count > 1 || card.part?.id === 'cache');

const NEEDS: Readonly<Record<string, Need>> = {
  hundred: ({ count }) => count('service cache cdn') > 1,
  sale: ({ count }) => count('cdn') > 0 || (count('cache') > 0 && count('service') > 2),
  'one-down': hasSpares,
  // Sixty requests a second hold a worker for 30 ms and the timeout.
  'slow-friend': ({ has, count, callTo, waitsFor }) =>
    waitsFor('partner') &&
    (callTo('partner').optional === true || has('service', (api) => api.fallback)) &&
    (callTo('partner').connections !== undefined ||
      has(
        'service',
        (api) =>
          api.breaker ||
          api.bulkhead ||
          0.06 * (30 + Number(callTo('partner').timeoutMs ?? api.downstreamTimeoutMs)) < 4 * count('service'),
      )),
  // 50 requests are one second of work, which is as long as the clients wait.
  storm: ({ has }) =>
    has('service', (api) => Number(api.queueCapacity) <= 50 || api.discipline !== 'fifo' || api.patienceMs),
  greedy: ({ has }) => has('limiter', ({ limitPer }) => limitPer !== 'everyone'),
  mails: ({ queuesFor }) => queuesFor('post'),
  hot: sparesDatabase,
  tide: ({ isScaled }) => isScaled,
  fresh: ({ cards, count }) =>
    cards.some((card) => card.part?.id === 'cdn' && card.count === 1) ||
    (count('cdn') === 0 && count('cache') > 0),
  keep: ({ has }) => has('key-value', (db) => db.readLevel === 'quorum' && db.writeLevel === 'quorum'),
  // A server does at most 133 of the 200 requests a second, so two must be left.
  region: (facts) => hasSpares(facts) && (facts.count('service') > 2 || facts.count('cdn') > 1),
  'cold-cache': ({ count }) => count('cache') > 1 || count('cdn') > 1,
  'sick-bank': ({ has, count, leads, callTo, waitsFor }) =>
    waitsFor('bank') &&
    // Twelve orders a second hold a worker each until the timeout, and all other work takes four.
    (has(
      'service',
      (api) =>
        0.012 * Number(callTo('bank').timeoutMs ?? api.downstreamTimeoutMs) + 4 <= 4 * count('service'),
    ) ||
      !leads('lookers', 'bank') ||
      callTo('bank').connections !== undefined ||
      has('service', (api) => api.breaker || (api.bulkhead && api.bulkheadPermits < api.workers))),
  'buyers-first': ({ has, count }) => has('service', (api) => api.sheds) || count('cdn limiter') > 0,
  // A slow server without a queue refuses most requests, and they go to another.
  limping: ({ has }) =>
    has('service', (api) => api.queueCapacity === 0) ||
    has('balancer', (lb) => lb.ejection || !['roundRobin', 'random'].includes(String(lb.strategy))),
  flaky: ({ has, callTo, waitsFor }) =>
    waitsFor('partner') &&
    has('service', (api) => (api.retry || callTo('partner').attempts) && (api.retryBudget || api.breaker)),
  failover: ({ has }) =>
    has('replica', (db) => db.waitsFor === 'some' || (db.waitsFor === 'all' && db.fallsBackMs)),
  writes: ({ count }) => count('shard') > 1,
  votes: ({ has, queuesFor }) =>
    queuesFor('db') && has('queue', ({ memoryOnly, delivery }) => !memoryOnly && delivery === 'atLeastOnce'),
};

export const isSound = ({ id }: Challenge, design: Scenario): boolean => Boolean(NEEDS[id](factsOf(design)));
