/** Head sampling in a service: the traces that it sends on, and the errors for which it has made none. */
import { kindName, stateOf } from '../../../kernel/index';
import type { Span } from '../../../patterns/telemetry/spans';
import type { Arrow } from '../../display/details/arrows';
import type { Seen, Watched } from '../../display/details/contract';
import { hasFaultyLink, remark } from '../../display/details/notes';
import { sentOf } from '../../display/details/sent';
import { pileOf, type Vessel } from '../../display/details/vessel';
import type { ServiceState } from './state';
import type { ServiceContext } from './context';

type Service = Seen<ServiceState, ServiceContext['params']>;

const COLLECTOR = kindName<{ undecided: Map<string, Span[]> }>('collector');
const ERRORS = ['failed', 'rejected', 'timedOut'];

export const isFailedRoot = ({ parentId, error }: Span): boolean => parentId === '' && error !== '';

export function samplingWords({ params }: Service): string {
  return params.sampleRatio < 1 ? 'head sampling' : 'traces all';
}

/** The errors that clients were sent so far, without those whose trace the collector has, holds or is about to get. */
export function untracedPile(seen: Watched, collector: string): Vessel {
  const { nodes } = seen.world;
  const total = (metric: string): number => Math.round(seen.count(metric, seen.nowUs));
  const errors = nodes
    .filter(({ id, params }) => params.exportsTo === collector && nodes.some((one) => one.params.to === id))
    .flatMap(({ id }) => ERRORS.map((how) => total(`${id}.requests.${how}`)))
    .reduce((sum, count) => sum + count, 0);
  const pending = [
    ...seen
      .named(collector)
      .flatMap((one) => [...(stateOf(one, COLLECTOR)?.undecided.values() ?? [])].flat()),
    ...sentOf(seen).flatMap(({ message: { type, body }, fate }) =>
      type === 'span' && fate === 'on-its-way' ? (body as Span) : [],
    ),
  ];
  const level = Math.max(0, errors - total(`${collector}.errorsKept`) - pending.filter(isFailedRoot).length);
  const pile = pileOf('errors without a trace', level, () => ({ look: 'wrong' }));
  return { ...pile, isDamage: true, note: remark('calm', 'since the start') };
}

/** It is shown only on request. */
export function sampling(seen: Service): Vessel | null {
  return seen.shows.includes('sampling') ? untracedPile(seen, seen.params.exportsTo) : null;
}

/** The shares of the requests whose traces go to the collector, and do not. */
export function samplingArrows({ node, params, shows, named, world }: Watched<Service['params']>): Arrow[] {
  const collector = shows.includes('sampling') ? named(params.exportsTo).at(0) : undefined;
  if (!node.up || !collector?.up || hasFaultyLink(world, node, collector)) return [];
  const [ends, percent] = [{ from: node.id, to: collector.id }, Math.round(100 * params.sampleRatio)];
  if (params.sampleRatio === 1) return [{ ...ends, text: 'every trace|all', look: 'asks' }];
  const rest: Arrow = {
    ...ends,
    text: `set to skip ${100 - percent} %|skips ${100 - percent} %|${100 - percent} %`,
    look: 'dim',
    fate: 'lost',
  };
  return params.sampleRatio > 0
    ? [{ ...ends, text: `set to trace ${percent} %|traces ${percent} %|${percent} %`, look: 'asks' }, rest]
    : [rest];
}
