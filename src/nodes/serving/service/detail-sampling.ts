/** Head sampling in a service: the traces that it sends on, and the errors for which it has made none. */
import type { Arrow } from '../details/arrows';
import type { Seen, Watched } from '../details/contract';
import { hasFaultyLink, remark } from '../details/notes';
import { MOST_ITEMS, type Vessel } from '../details/vessel';
import type { ServiceState } from './state';
import type { ServiceContext } from './context';

type Service = Seen<ServiceState, ServiceContext['params']>;

/** Errors and traces are counted over so many real seconds. */
export const RECENT_SEC = 10;

export function samplingWords({ params }: Service): string {
  return params.sampleRatio < 1 ? 'head sampling' : 'traces all';
}

/** Errors without a trace. */
export function untracedPile(level: number): Vessel {
  return {
    is: 'vessel',
    name: 'errors without a trace',
    holds: 'items',
    level,
    limit: null,
    isDamage: true,
    items: Array.from({ length: Math.min(level, MOST_ITEMS) }, (_, id) => ({ id, text: '', look: 'wrong' })),
  };
}

/** It is shown only on request. */
export function sampling({ params, shows, count, secondUs }: Service): Vessel | null {
  if (!shows.includes('sampling')) return null;
  const words = params.sampleRatio < 1 ? 'it picks traces at the start' : 'it traces every request';
  return {
    ...untracedPile(Math.round(count('untracedErrors', RECENT_SEC * secondUs))),
    note: remark('calm', words),
  };
}

/** The shares of the requests whose traces go to the collector, and do not. */
export function samplingArrows({ node, params, shows, named, world }: Watched<Service['params']>): Arrow[] {
  const collector = shows.includes('sampling') ? named(params.exportsTo).at(0) : undefined;
  if (!node.up || !collector?.up || hasFaultyLink(world, node, collector)) return [];
  const [ends, percent] = [{ from: node.id, to: collector.id }, Math.round(100 * params.sampleRatio)];
  if (params.sampleRatio === 1) return [{ ...ends, text: 'every trace|all', look: 'asks' }];
  const rest: Arrow = {
    ...ends,
    text: `${100 - percent} % not traced|${100 - percent} %`,
    look: 'dim',
    fate: 'lost',
  };
  return params.sampleRatio > 0
    ? [{ ...ends, text: `${percent} % traced|${percent} %`, look: 'asks' }, rest]
    : [rest];
}
