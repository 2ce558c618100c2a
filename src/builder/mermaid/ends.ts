/** Replaces the arrows that end at subgraphs and at junctions by arrows between boxes. */
import { LIMITS } from '../../scenario/formats/scenarios/schema';
import type { Arrow, Diagram } from './diagram';
import { tierOf } from './roles';

/** The role of a box by its own clues; empty if they say nothing. */
export type RoleOf = (id: string) => string;

const SERVICE_TIER = tierOf('service');

/** Connected junctions are one bundle of lines, which leads from some of its ends to the others. */
function throughJunctions({ arrows, junctions }: Diagram, roleOf: RoleOf): Arrow[] {
  const left = new Set(junctions);
  const all = arrows.filter(({ from, to }) => !left.has(from) && !left.has(to));
  for (const first of left) {
    const bundle = new Set([first]);
    for (const id of bundle) {
      left.delete(id);
      for (const { from, to } of arrows)
        if (from === id || to === id) for (const end of [from, to]) if (left.has(end)) bundle.add(end);
    }
    const ends = arrows
      .filter(({ from, to }) => bundle.has(from) !== bundle.has(to))
      .map((arrow) => ({
        arrow,
        isTail: bundle.has(arrow.to),
        id: bundle.has(arrow.to) ? arrow.from : arrow.to,
      }));
    const pointed = ends.filter(({ arrow }) => !arrow.isUndirected);
    const tier = Math.min(...ends.map(({ id }) => tierOf(roleOf(id))));
    const choices = [
      ends.filter((end) => (pointed.includes(end) ? end.isTail : pointed.some(({ isTail }) => !isTail))),
      ends.filter(({ id }) => tierOf(roleOf(id)) === tier),
      ends.filter(({ isTail }) => isTail),
      ends.slice(0, 1),
    ];
    const tails = choices.find(({ length }) => length > 0 && length < ends.length) ?? [];
    for (const tail of tails)
      for (const { arrow, id } of all.length > LIMITS.arrows
        ? []
        : ends.filter((end) => !tails.includes(end))) {
        const isUndirected = arrow.isUndirected && tail.arrow.isUndirected;
        all.push({ ...arrow, from: tail.id, to: id, text: arrow.text || tail.arrow.text, isUndirected });
      }
  }
  return all;
}

/**
 * The lists end soon after the limit of links.
 * @returns `possible`, with an arrow for each box of a subgraph, and those of them that are `meant`: requests enter a
 * subgraph at the boxes that no other box in it calls, and leave it from its last services
 */
export function arrowsBetweenBoxes(
  diagram: Diagram,
  roleOf: RoleOf,
): { possible: Arrow[]; meant: Set<Arrow> } {
  const arrows = throughJunctions(diagram, roleOf);
  const isActive = (id: string): boolean => tierOf(roleOf(id)) <= SERVICE_TIER;
  const narrowed = (ids: string[], keeps: (id: string) => boolean): string[] =>
    ids.some(keeps) ? ids.filter(keeps) : ids;
  const endsAt = (name: string): Record<'all' | 'entries' | 'exits', string[]> => {
    const all = diagram.boxes
      .filter(({ id, within }) => id === name || within.includes(name))
      .map(({ id }) => id);
    const inner =
      all.length > 1 ? arrows.filter(({ from, to }) => all.includes(from) && all.includes(to)) : [];
    const active = narrowed(all, isActive);
    return {
      all,
      entries: narrowed(all, (id) => !inner.some(({ to }) => to === id)),
      exits: narrowed(active, (id) => !inner.some(({ from, to }) => from === id && active.includes(to))),
    };
  };
  const ends = new Map(
    [...new Set(arrows.flatMap(({ from, to }) => [from, to]))].map((id) => [id, endsAt(id)]),
  );
  const [possible, meant] = [[] as Arrow[], new Set<Arrow>()];
  for (const arrow of arrows) {
    const [tail, head] = [ends.get(arrow.from), ends.get(arrow.to)];
    if (!tail || !head || possible.length > LIMITS.arrows) continue;
    for (const from of tail.all)
      for (const to of head.all) {
        const one = { ...arrow, from, to };
        possible.push(one);
        if (tail.exits.includes(from) && head.entries.includes(to)) meant.add(one);
      }
  }
  return { possible, meant };
}
