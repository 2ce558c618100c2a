/** What the links of a design must be like. It follows single nodes, because the members of a group can differ. */
import { groupOf } from '../../scenario/cards/cards';
import { partOf } from '../../scenario/cards/palette';
import type { Model, ModelNode } from '../../kernel/model';
import type { ScenarioNode } from '../../scenario/system/types';
import { wiresOf, type Wire } from '../../scenario/model/warnings/wiring';
import { unlike } from './trials';
import type { Challenge, Rule } from '../shared/types';

/** The kinds that keep data for good, each with its counter of writes. */
export const STORES: Readonly<Record<string, string>> = {
  database: 'writes',
  replica: 'writes',
  shard: 'writes',
  'quorum-node': 'coordinated',
};

const isStore = ({ kind }: ModelNode): boolean => kind.kind in STORES;
const NO_WAY = { read: ['callsOnWrite', 'events', 'takesFrom'], write: ['callsOnRead'] };
const ROUTES = ['replicas', 'shards', 'around', 'canary', 'operations', 'routing'];

function portOf({ from, param }: Wire) {
  const spec = param in from.kind.params ? from.kind.params[param] : undefined;
  return spec?.type === 'ref' ? spec.port : undefined;
}

/** The nodes that the requests of a source can get to. */
function reachedBy(
  wires: readonly Wire[],
  source: ModelNode,
  without: readonly string[],
  endsAt = '',
): ModelNode[] {
  const ways = wires.filter(
    (wire) => (portOf(wire) ?? ROUTES.includes(wire.param)) && !without.includes(wire.param),
  );
  const found = new Set([source]);
  for (const node of found) {
    if (node.kind.kind === endsAt) continue;
    for (const wire of ways) {
      const [starts, ends] = portOf(wire)?.reversed ? [wire.to, [wire.from]] : [[wire.from], wire.to];
      if (starts.includes(node)) for (const end of ends) found.add(end);
    }
  }
  return [...found];
}

type Check = (wires: readonly Wire[], source: ModelNode, first: ModelNode) => string | undefined;

const CHECKS: Readonly<Record<Rule, Check>> = {
  stored: (wires, source) => {
    const writes = Number(source.params.writeRatio);
    const op = (['read', 'write'] as const)
      .filter((one) => (one === 'read' ? writes < 1 : writes > 0))
      .find((one) => !reachedBy(wires, source, NO_WAY[one]).some(isStore));
    return op && `The ${op}s of ${source.group} reach no store. Link the data port of a service to one.`;
  },
  served: (wires, source) => {
    const bare = reachedBy(wires, source, [], 'service').find(
      (node) => isStore(node) || node.kind.takes === 'data' || node.kind.takes === 'events',
    );
    return bare && `${source.group} can reach ${bare.group} without a service. Put a service between them.`;
  },
  'one-door': (_, source, first) =>
    source.params.to === first.params.to
      ? undefined
      : `${first.group} and ${source.group} call different components, but they know only one address. Link both to the same component.`,
};

/** Servers of a plain database do not know of each other. */
function separateStores({ given }: Challenge, { nodes }: Model): string | undefined {
  const plain = nodes.filter(({ kind, group }) => kind.kind === 'database' && !(group in given));
  const second = plain.find(({ group }, i) => plain.findIndex((one) => one.group === group) < i);
  return (
    second &&
    `The servers of ${second.group} are separate databases, so a read can miss a write. Use replicas or shards.`
  );
}

export function brokenRules(challenge: Challenge, model: Model): Partial<Record<Rule, string>> {
  const [wires, sources] = [wiresOf(model), model.nodes.filter(({ kind }) => kind.isSource)];
  const broken: Partial<Record<Rule, string>> = {};
  for (const rule of challenge.rules) {
    const says =
      sources.map((source) => CHECKS[rule](wires, source, sources[0])).find(Boolean) ??
      (rule === 'stored' ? separateStores(challenge, model) : undefined);
    if (says) broken[rule] = says;
  }
  return broken;
}

/** What no challenge allows. @param nodes those of the model, each with its true part */
export function wiringProblems({ given }: Challenge, model: Model, nodes: readonly ScenarioNode[]): string[] {
  const wires = wiresOf(model);
  return nodes.flatMap((node, i) => {
    const [name, { kind, params }] = [groupOf(node), model.nodes[i]];
    const incoming = wires.filter(({ to }) => to.includes(model.nodes[i]));
    const scaler = incoming.find((wire) => portOf(wire)?.type === 'members')?.from.group;
    const caller = incoming.find((wire) => portOf(wire)?.type !== 'members')?.from.group;
    if (kind.isSource && params.to === '') return `Nothing flows yet: link ${name} to a component.`;
    if (name in given)
      return scaler && !(scaler in given)
        ? `${name} is given, so ${scaler} cannot change its count. Remove that link.`
        : [];
    // Trials choose among the members that are there at the start.
    const present = nodes.filter((one) => groupOf(one) === name && one.present !== false);
    if (node.present === false && unlike([...present, node], nodes).includes(node))
      return `The spare members of ${name} must be like one that is present at the start.`;
    if (caller && partOf(node)?.isFed)
      return `${caller} calls ${name}, but a worker only consumes messages from a queue or a topic. Use a Service for requests.`;
    return [];
  });
}
