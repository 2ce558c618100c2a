/** Checks that a design has the given parts as they were given, and otherwise only parts on offer. */
import { groupOf } from '../../scenario/cards/cards';
import { specOf, valuesOf, type Kinds } from '../../builder/kinds';
import { isListed, PALETTE, partById, type Part } from '../../scenario/cards/palette';
import { coerceValue } from '../../kernel/shared/params';
import type { ScenarioNode } from '../../scenario/system/types';
import { counted } from '../../scenario/text/wording';
import { allNodes, nodesOf } from './design';
import { withoutFormerValues } from './former-values';
import type { Challenge } from './types';

/** The same text for the same data, in whatever order its fields stand. */
export function canonical(data: unknown): string {
  return JSON.stringify(data ?? null, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}

/** A design may do without these on any component, at its own risk. */
const SAFEGUARDS = ['skipsDead', 'outlivesWitness', 'spread', 'returnsAtOnce', 'dropsCancelled'];

const sharesOf = ({ callSettings = {} }: ScenarioNode) =>
  Object.fromEntries(
    Object.entries(callSettings).flatMap(([to, { share = 1 }]) => (share < 1 ? [[to, share] as const] : [])),
  );

/**
 * What must change to make a node like its pattern.
 * @param links the references that may differ
 */
function differences(
  kinds: Kinds,
  node: ScenarioNode,
  pattern: ScenarioNode,
  free: readonly string[],
  links: 'all' | 'ports',
): string[] {
  const own = valuesOf(kinds, withoutFormerValues(node, pattern.params, free));
  const wanted = valuesOf(kinds, pattern);
  const params = Object.entries(specOf(kinds, node).params).flatMap(([name, spec]) => {
    // An external service is free of charge, so it must not do the work of the design.
    const isLink =
      spec.type === 'ref' &&
      !spec.isOwnGroup &&
      pattern.part !== 'partner' &&
      (links === 'all' || spec.port !== undefined);
    const isAsWanted = coerceValue(spec, own[name]) === coerceValue(spec, wanted[name]);
    if (isLink || isAsWanted || isListed([...free, ...SAFEGUARDS], name)) return [];
    return `${name} must be ${JSON.stringify(wanted[name])}, not ${JSON.stringify(own[name])}`;
  });
  const fields = (['operations', 'routing', 'memoryLimitBytes'] as const)
    .filter((field) => canonical(node[field]) !== canonical(pattern[field]))
    .map((field) => `${field} must ${pattern[field] ? 'stay as given' : 'be left out'}`);
  const hasShares = canonical(sharesOf(node)) !== canonical(sharesOf(pattern));
  return [...params, ...fields, ...(hasShares ? ['the traffic share of a link cannot be changed'] : [])];
}

export function offPalette(kinds: Kinds, node: ScenarioNode, part: Part): string[] {
  const { id, group, at } = node;
  const pattern = { id, group, at, kind: part.kind, part: part.id, params: part.params };
  return differences(kinds, node, pattern, part.free, 'all');
}

/** The parts on offer, and the routers and helpers that come with them. */
export function offeredIn({ offers }: Challenge): string[] {
  return offers.flatMap((id) => {
    const trio = partById(id)?.trio;
    return trio ? [id, trio.router, trio.helper] : id;
  });
}

/** The entry whose values the node has. What it calls itself decides only when it has the values of none. */
export function truePart(kinds: Kinds, node: ScenarioNode, offered: readonly string[]): Part | undefined {
  const distance = (part: Part): number => {
    const { length } = offPalette(kinds, node, part);
    return length === 0 ? 0 : part.id === node.part ? 0.5 : length + (offered.includes(part.id) ? 0 : 1000);
  };
  return PALETTE.filter(({ kind }) => kind === node.kind)
    .sort((a, b) => distance(a) - distance(b))
    .at(0);
}

function givenProblems(kinds: Kinds, { given }: Challenge, nodes: readonly ScenarioNode[]): string[] {
  return Object.entries(given).flatMap(([name, piece]) => {
    const [wanted, own] = [nodesOf(name, piece), nodes.filter((node) => groupOf(node) === name)];
    if (own.length === 0) return `The given component ${name} is missing. Put it back, with this name.`;
    const shape = (some: readonly ScenarioNode[]) => some.map(({ id, kind }) => `${id} ${kind}`).join();
    if (shape(own) !== shape(wanted))
      return `${name} is given: it must be ${counted(wanted.length, 'node')} of the kind ${wanted[0].kind}, called ${wanted.map(({ id }) => id).join(', ')}.`;
    return own.flatMap((node, i) => {
      const { present = true } = wanted[i];
      const wrong = differences(kinds, node, wanted[i], piece.free ?? [], 'ports');
      if ((node.present ?? true) !== present) wrong.push(`present must be ${String(present)}`);
      return wrong.length > 0 ? `${name} is given: ${wrong.join('; ')}.` : [];
    });
  });
}

/** The nodes, each with the part that it really is, and a sentence for each thing that is not allowed. */
export function checkParts(kinds: Kinds, challenge: Challenge, drawn: readonly ScenarioNode[]) {
  const [offered, given] = [offeredIn(challenge), allNodes(challenge.given)];
  const problems = givenProblems(kinds, challenge, drawn);
  const titles = PALETTE.filter(({ id, family }) => family && offered.includes(id)).map(({ title }) => title);
  const nodes = drawn.map((node): ScenarioNode => {
    const name = groupOf(node);
    if (name in challenge.given) {
      const pattern = given.find(({ id }) => id === node.id);
      return {
        ...withoutFormerValues(node, pattern?.params, challenge.given[name].free),
        part: pattern?.part,
      };
    }
    const part = truePart(kinds, node, offered);
    if (!part || !offered.includes(part.id)) {
      const rest = titles.length > 0 ? `On offer: ${titles.join(', ')}.` : 'No component can be added here.';
      problems.push(`${name} (${part?.title ?? node.kind}) is not on offer. Remove it. ${rest}`);
    } else {
      const wrong = offPalette(kinds, node, part);
      if (wrong.length > 0) problems.push(`${name} is not the ${part.title} on offer: ${wrong.join('; ')}.`);
    }
    return { ...withoutFormerValues(node, part?.params, part?.free), part: part?.id };
  });
  return { nodes, problems };
}
