/** A component that passes each request to one of several others. */
import type { Route } from '../../nodes/toolkit/shared/operations';
import { cardOf, changed } from '../../scenario/cards/cards';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';
import { readAmount } from '../../scenario/text/number';
import type { Kinds } from '../kinds';
import { drawnLinks } from '../links';
import { settle, type Edit } from '../settle';
import { isKept, type Link } from './arrows';
import { isAmong, type Guess, type Names } from './parts';
import { PASS_THROUGH } from './roles';

/** A service with these values holds no request back. */
export const PASSING = { workers: 1000, serviceTimeMs: 1 } as const;

export const isPassThrough = ({ part, params }: ScenarioNode): boolean =>
  part === 'service' && params?.workers === PASSING.workers && params.serviceTimeMs === PASSING.serviceTimeMs;

/** The operations of a service name whom it calls. */
const BY_OPERATIONS = { calls: '', data: '', events: '' };
const ROUTING_WORKERS = 200;

/** Neither end of a range such as `10-20%` is a share. */
const PERCENT = /(?<![\d.,]|\b\d+[-–e])\.?\d[\d.,]*\s?%|(?<=\D[.,])\d[\d.,]*\s?%/;

export function percentOf({ arrow }: Link): number {
  const text = PERCENT.exec(arrow?.text ?? '')?.[0] ?? '';
  return readAmount(text, { unit: '%' }, text.includes(',') ? ',' : '.').value;
}

/** A balancer whose two arrows have shares keeps both groups. An export names the second group last. */
export function secondGroupOf(guess: Guess, links: readonly Link[], isExport: boolean): Link | undefined {
  const own = links.filter((one) => isKept(one) && one.from === guess);
  if (guess.part !== 'balancer' || own.length !== 2 || own[0].to === own[1].to) return undefined;
  const [first, last] = own.map(percentOf);
  if (!(Math.abs(first + last - 100) < 1)) return undefined;
  guess.because.push(`It splits traffic as its arrows say, ${first} % and ${last} %.`);
  return own[isExport || last <= first ? 1 : 0];
}

export interface Split {
  guess: Guess;
  /** They add up to 1. */
  shares: Map<Guess, number>;
  /** The links that become routes of a balancer or a gateway. Its one other target takes the rest. */
  routed: Link[];
}

/** Undefined for a component that has one target, or calls all its targets. */
export function splitOf(guess: Guess, links: readonly Link[]): Split | undefined {
  const own = links.filter((one) => isKept(one) && one.from === guess);
  const isWeighed = own.every((one) => percentOf(one) > 0);
  const weights = new Map(own.map((one) => [one.to, isWeighed ? percentOf(one) : 1]));
  const hasRoutes = isAmong(['balancer', 'api-gateway'], guess);
  const splits = hasRoutes || guess.part === PASS_THROUGH || (isWeighed && guess.part === 'service');
  if (weights.size < 2 || !splits) return undefined;
  guess.because.push(
    isWeighed
      ? `It sends the percentages on its arrows, ${[...weights.values()].join(' % and ')} %.`
      : `It sends an equal share to each of its ${weights.size} targets.`,
  );
  const sum = [...weights.values()].reduce((a, b) => a + b, 0);
  const rest = (own.find(({ to }) => to.part !== 'object-store') ?? own[0]).to;
  const routed = hasRoutes ? own.filter(({ to }) => to !== rest) : [];
  return { guess, shares: new Map([...weights].map(([to, weight]) => [to, weight / sum])), routed };
}

/** Its other links are drawn already. */
export function withSplit(kinds: Kinds, scenario: Scenario, split: Split, names: Names): Edit {
  const nameOf = (one: Guess): string => names.get(one) ?? '';
  const { guess, shares, routed } = split;
  const nodes = cardOf(scenario, nameOf(guess))?.nodes ?? [];
  if (routed.length > 0) {
    const routing = Object.fromEntries(
      routed.map(({ to }): [string, Route] => [nameOf(to), { share: shares.get(to) }]),
    );
    return settle(
      kinds,
      scenario,
      changed(scenario, nodes, (node) => ({ ...node, routing })),
    );
  }
  const targets = drawnLinks(kinds, scenario).filter(({ from }) => from === nameOf(guess));
  const ways = [...shares]
    .filter(([to]) => targets.some((link) => link.to === nameOf(to)))
    .map(([to, share]) => ({ share, steps: [{ calls: [{ to: nameOf(to) }] }] }));
  const workers = guess.part === PASS_THROUGH ? PASSING.workers : ROUTING_WORKERS;
  const value = changed(scenario, ways.length > 0 ? nodes : [], (node) => ({
    ...node,
    params: { ...node.params, ...BY_OPERATIONS, workers },
    operations: { read: ways, write: ways },
  }));
  return { ok: true, value };
}
