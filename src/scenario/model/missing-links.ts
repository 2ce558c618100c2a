/** Adds the links that a scenario leaves out although its nodes need them. */
import type { AnyNodeKind } from '../../kernel/node/contract';
import { parseParamTarget, type Input } from '../../kernel/shared/input';
import { defaultParams } from '../../kernel/shared/params';
import { communicatingPairs } from '../../kernel/shared/required-links';
import type { ScenarioLink, ScenarioNode } from '../system/types';
import { calleesOf } from '../../nodes/toolkit/shared/operations';

/** The builder knows the parameters of the kinds, but not their code. */
interface ParamCatalogue {
  kind: (name: string) => Pick<AnyNodeKind, 'params'> | undefined;
}

type Action = Pick<Input, 'action' | 'target' | 'args'>;

/** Fills in the references that the nodes leave out, and that have a node to default to. */
export function withDefaultRefs(catalogue: ParamCatalogue, nodes: readonly ScenarioNode[]): ScenarioNode[] {
  return nodes.map((node) => {
    let filled = node;
    for (const [name, spec] of Object.entries(catalogue.kind(node.kind)?.params ?? {})) {
      if (spec.type !== 'ref' || !spec.defaultsTo || node.params?.[name] !== undefined) continue;
      const { kind, same, where } = spec.defaultsTo;
      const values = Object.entries({ ...where, [same]: node.params?.[same] });
      const named = nodes.find(
        (other) => other.kind === kind && values.every(([param, value]) => other.params?.[param] === value),
      );
      if (named) filled = { ...filled, params: { ...filled.params, [name]: named.id } };
    }
    return filled;
  });
}

/**
 * A link for every two nodes that talk to each other because of a parameter and have no link in any direction. The
 * new links have the default properties. Those for references that inputs change come last, so that the run before
 * these inputs stays the same.
 */
export function missingLinks(
  catalogue: ParamCatalogue,
  nodes: readonly ScenarioNode[],
  links: readonly ScenarioLink[],
  inputs: readonly Action[] = [],
): readonly ScenarioLink[] {
  const linked = new Set(links.flatMap(({ between: [a, b] }) => [`${a} ${b}`, `${b} ${a}`]));
  const missing: ScenarioLink[] = [];
  for (const [a, b] of [...nodes, ...repointed(catalogue, nodes, inputs)].flatMap((node) =>
    talksIn(catalogue, node, nodes),
  )) {
    if (a === b || linked.has(`${a} ${b}`)) continue;
    linked.add(`${a} ${b}`).add(`${b} ${a}`);
    missing.push({ between: [a, b] });
  }
  return missing;
}

/** The nodes whose references these inputs change, each with its new reference. */
function repointed(
  catalogue: ParamCatalogue,
  nodes: readonly ScenarioNode[],
  inputs: readonly Action[],
): ScenarioNode[] {
  return inputs.flatMap(({ action, target, args: [value] }) => {
    const knob = action === 'set' ? parseParamTarget(target) : null;
    if (!knob) return [];
    return nodes
      .filter(({ id, group }) => id === knob.node || group === knob.node)
      .filter(({ kind }) => catalogue.kind(kind)?.params[knob.param]?.type === 'ref')
      .map((node) => ({ ...node, params: { ...node.params, [knob.param]: value } }));
  });
}

/** The pairs of nodes that talk because a parameter of one names the other one, or its group. */
function talksIn(
  catalogue: ParamCatalogue,
  node: ScenarioNode,
  nodes: readonly ScenarioNode[],
): [from: string, to: string][] {
  const specs = catalogue.kind(node.kind)?.params ?? {};
  const membersOf = (name: string): string[] =>
    nodes.filter(({ id, group = id }) => id === name || group === name).map(({ id }) => id);
  const called = calleesOf(node)
    .flatMap(membersOf)
    .map((id): [string, string] => [node.id, id]);
  return [
    ...communicatingPairs(node.id, specs, { ...defaultParams(specs), ...node.params }, membersOf),
    ...called,
  ];
}
