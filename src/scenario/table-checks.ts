/** Checks the names in zones, settings of calls and operations. */
import type { ModelNode } from '../kernel/model';
import { callsOf, entryOf, type ServiceTables } from '../nodes/serving/operations';
import type { Path } from '../patterns/reading/json';
import type { Catalogue } from './catalogue';
import type { ScenarioNode } from './types';

/** The mistakes of a node that keep a scenario from running, each with its path in the node. */
export function tableMistakes(
  catalogue: Catalogue,
  node: ScenarioNode,
  nodes: readonly ScenarioNode[],
): { says: string; path: Path }[] {
  const { id, kind, zone, callSettings = {} } = node;
  const isName = (name: string): boolean => nodes.some((one) => one.id === name || one.group === name);
  const foreign = (['callSettings', 'operations'] as const).filter(
    (field) => node[field] && !catalogue.kind(kind)?.hasTables,
  );
  const named = [
    ...Object.keys(callSettings).map((to) => ({ to, path: ['callSettings', to] })),
    ...Object.keys(node.routing ?? {}).map((to) => ({ to, path: ['routing', to] })),
    ...callsOf(node).map(({ call: { to }, path }) => ({ to, path: [...path, 'to'] })),
  ];
  return [
    ...(zone && isName(zone)
      ? [{ says: `The zone ${zone} has the name of a node or group: give it another one.`, path: ['zone'] }]
      : []),
    ...(node.routing && !catalogue.kind(kind)?.hasRouting
      ? [
          {
            says: `${id} is a ${kind}, and only a balancer or an api-gateway has routing: leave it out.`,
            path: ['routing'],
          },
        ]
      : []),
    ...foreign.map((field) => ({
      says: `${id} is a ${kind}, and only a service has ${field}: leave it out.`,
      path: [field],
    })),
    ...named
      .filter(({ to }) => !isName(to))
      .map(({ to, path }) => ({
        says: `${id}.${path[0]} names ${to}, which is no node or group: name one of this system.`,
        path,
      })),
  ];
}

/** Settings and operations that are valid and have no effect. `{me}` stands for the node. */
export function idleTables(
  node: ModelNode,
  called: readonly string[],
  nodes: readonly ModelNode[],
): string[] {
  const tablesOf = (one: ModelNode): ServiceTables => one.tables ?? {};
  const askedBy = (one: ModelNode) => [
    one.params.operation,
    ...callsOf(tablesOf(one)).map(({ call }) => call.operation),
  ];
  const routedBy = (one: ModelNode) =>
    Object.values(tablesOf(one).routing ?? {}).flatMap(({ only = [] }) => only);
  const isOwnName = (name: unknown): name is string =>
    typeof name === 'string' && !['', 'read', 'write'].includes(name);
  const { callSettings = {}, operations = {} } = tablesOf(node);
  return [
    ...Object.keys(callSettings)
      .filter((to) => !called.includes(to))
      .map(
        (to) =>
          `{me}.callSettings names ${to}, which {me} does not call by this name. Name it in a reference too.`,
      ),
    ...askedBy(node)
      .filter(isOwnName)
      .filter(
        (name) =>
          !nodes.some((one) => entryOf(tablesOf(one).operations, name) ?? routedBy(one).includes(name)),
      )
      .map(
        (name) =>
          `{me} asks for the operation ${name}, which no service has. Add it to the operations of one.`,
      ),
    ...[...Object.keys(operations), ...new Set(routedBy(node))]
      .filter((name) => isOwnName(name) && !nodes.some((one) => askedBy(one).includes(name)))
      .map(
        (name) =>
          `Nobody asks for the operation ${name} of {me}. Name it in operation of clients or of a call.`,
      ),
  ];
}
