/** Where cards stand. There is no free placing: a card is in a lane, and only the order of places counts. */
import { GRID } from '../scenario/system/drawn-grid';
import { lanesAlong } from '../scenario/system/flow';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { cardOf, cardsOf, type DrawnCard } from '../scenario/cards/cards';
import { reached, type DrawnLink } from './links';

/** Names of cards, lane by lane from the left, and in each from the top. */
export type Lanes = readonly (readonly string[])[];

/** A place in a lane, or, without `row`, a new lane before that one. */
export interface Spot {
  lane: number;
  row?: number;
}

export function lanesOf(scenario: Scenario): Lanes {
  const cards = cardsOf(scenario).toSorted((a, b) => a.front.at[1] - b.front.at[1]);
  const places = [...new Set(cards.map(({ front }) => front.at[0]))].sort((a, b) => a - b);
  return places.map((x) => cards.filter(({ front }) => front.at[0] === x).map(({ name }) => name));
}

/** Tells whether the places are lanes already. Those of a lab or a file can be anywhere. */
export function isArranged(scenario: Scenario): boolean {
  const isDrawn = scenario.nodes.some(({ part }) => part);
  return cardsOf(scenario).every(
    ({ front: { at } }) => at[0] % GRID.lane === 0 && (isDrawn || at[1] % GRID.row === 0),
  );
}

export function arranged(scenario: Scenario, lanes: Lanes): Scenario {
  const places = new Map<ScenarioNode, ScenarioNode['at']>();
  for (const [lane, names] of lanes.filter((one) => one.length > 0).entries()) {
    let row = 0;
    for (const { front, members, nodes } of names.flatMap((name) => cardOf(scenario, name) ?? [])) {
      for (const node of nodes) {
        const depth = node.kind === front.kind ? 0 : members.includes(node) ? 1 : 2;
        places.set(node, [
          lane * GRID.lane + depth * GRID.inner,
          (row + Math.max(0, members.indexOf(node))) * GRID.row,
        ]);
      }
      row += members.length;
    }
  }
  const nodes = scenario.nodes.map((node) => {
    const at = places.get(node) ?? node.at;
    return at.join() === node.at.join() ? node : { ...node, at };
  });
  return { ...scenario, nodes };
}

/** Puts a card at a spot of the lanes as they are, whether it is in them or not. */
export function placed(lanes: Lanes, name: string, { lane, row }: Spot): Lanes {
  const others = (names: readonly string[]): string[] => names.filter((one) => one !== name);
  if (row === undefined || lane >= lanes.length) return lanes.map(others).toSpliced(lane, 0, [name]);
  return lanes.map((names, i) =>
    i === lane ? [...others(names.slice(0, row)), name, ...others(names.slice(row))] : others(names),
  );
}

/** The place of a part that the user has not placed: below its like, or else behind what usually calls it. */
export function usualSpot(scenario: Scenario, rank: number): Spot {
  const rankOf = (card?: DrawnCard): number => card?.part?.rank ?? -1;
  const ranks = lanesOf(scenario).map((names) => names.map((name) => rankOf(cardOf(scenario, name))));
  const lane = ranks.findIndex((some) => some.includes(rank));
  if (lane >= 0) return { lane, row: ranks[lane].length };
  return { lane: rank === 0 ? 0 : ranks.findLastIndex((some) => some.some((one) => one < rank)) + 1 };
}

/** Moves the end of a new link, and what it leads to, until requests go from left to right. */
export function flowing(scenario: Scenario, links: readonly DrawnLink[], from: string, to: string): Scenario {
  const lanes = lanesOf(scenario);
  const laneOf = new Map(lanes.flatMap((names, lane) => names.map((name) => [name, lane] as const)));
  const at = (name: string): number => laneOf.get(name) ?? 0;
  const forward = links.filter((link) => at(link.from) < at(link.to));
  if (at(from) < at(to) || reached(forward, [to]).has(from)) return scenario;
  laneOf.set(to, at(from) + 1);
  for (const name of lanes.flat())
    for (const link of forward)
      if (link.from === name) laneOf.set(link.to, Math.max(at(link.to), at(name) + 1));
  const length = Math.max(...laneOf.values()) + 1;
  return arranged(
    scenario,
    Array.from({ length }, (_, lane) => lanes.flat().filter((name) => at(name) === lane)),
  );
}

/** Lanes in which each card stands behind its callers, and one without callers just before what it calls. */
export function byFlow(scenario: Scenario, links: readonly DrawnLink[]): Scenario {
  const names = cardsOf(scenario)
    .toSorted((a, b) => a.front.at[1] - b.front.at[1])
    .map(({ name }) => name);
  const next = new Map(names.map((name) => [name, new Set<string>()]));
  for (const { from, to } of links) next.get(from)?.add(to);
  const lanes = lanesAlong(
    next,
    names.filter((name) => !links.some(({ to }) => to === name)),
    [],
  );
  return arranged(
    scenario,
    names.map((_, lane) => names.filter((name) => lanes.get(name) === lane)),
  );
}
