/** An input may name a zone or a group in place of its nodes. */
import { actionSpec, parseLinkTarget, parseSides, type Input } from '../../kernel/shared/input';
import type { Model } from '../../kernel/model';

/** The ids that a name stands for. A node's own id comes first, and a spare member is hit only by `join` and `add`. */
function idsOf({ nodes, nodeIndex }: Model, name: string, withSpares: boolean): string[] {
  const inZone = nodes.filter(({ zone }) => zone === name);
  if (inZone.length > 0) return inZone.map(({ id }) => id);
  const members = nodeIndex.has(name) ? [] : nodes.filter(({ group }) => group === name);
  const hit = members.filter(({ present }) => present || withSpares);
  return hit.length > 0 ? hit.map(({ id }) => id) : [name];
}

/** The links that are there between two names. The target itself when there is none, so that its refusal names it. */
function linksOf(model: Model, target: string): string[] {
  const ends = parseLinkTarget(target);
  if (!ends) return [target];
  const { nodes, nodeIndex, linkMatrix } = model;
  const [starts, stops] = [ends.from, ends.to].map((name) => idsOf(model, name, true));
  const isLinked = (a: string, b: string): boolean =>
    linkMatrix[(nodeIndex.get(a) ?? NaN) * nodes.length + (nodeIndex.get(b) ?? NaN)] >= 0;
  const links = starts.flatMap((a) =>
    stops
      // Inside one group, each link is named once.
      .filter((b) => isLinked(a, b) && !(ends.both && ends.from === ends.to && a > b))
      .map((b) => `${a}${ends.both ? '<->' : '->'}${b}`),
  );
  const isPlain = nodeIndex.has(ends.from) && nodeIndex.has(ends.to);
  return links.length > 0 && !isPlain ? links : [target];
}

function targetsOf(model: Model, { action, target }: Input): string[] {
  const aim = actionSpec(action).target;
  const sides = aim === 'sides' || aim === 'any' ? parseSides(target) : null;
  if (sides) {
    const spelt = sides.map((side) => side.flatMap((name) => idsOf(model, name, true)));
    return [spelt.join() === sides.join() ? target : spelt.map((side) => side.join(',')).join(' | ')];
  }
  if (aim === 'link' || (aim === 'any' && parseLinkTarget(target))) return linksOf(model, target);
  return aim === 'node' || aim === 'source' || aim === 'any'
    ? idsOf(model, target, action === 'join' || action === 'add')
    : [target];
}

/** The same inputs on nodes: `crash web` becomes a crash of each member, and a partition lists them. */
export function onNodes(model: Model, inputs: readonly Input[]): Input[] {
  return inputs.flatMap((input) =>
    targetsOf(model, input).map((target, i) => ({
      ...input,
      target,
      id: i > 0 ? `${input.id}-${i}` : input.id,
    })),
  );
}
