/**
 * Converts a scenario to a model: finds the kinds, checks and completes the parameters, and creates both directions
 * of links.
 */
import type { AnyInvariant } from '../../kernel/invariants/invariant';
import { createModel, ModelProblem, type Model, type ModelLink, type ModelNode } from '../../kernel/model';
import { parseParamTarget, type Input } from '../../kernel/shared/input';
import {
  isRelevant,
  combinationProblem,
  defaultParams,
  coerceValue,
  namesIn,
  paramProblem,
  type ParamValue,
} from '../../kernel/shared/params';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import type { Path } from '../../patterns/reading/json';
import { withFittingCacheTimeout } from './cache-timeouts';
import type { Catalogue } from './catalogue';
import { withoutGuess } from '../system/guessed';
import {
  isLinkKnob,
  isPairKnob,
  LATENCY_KNOB,
  LINK_RATIOS,
  linksDelayedBy,
  type LinkRatio,
} from './link-settings';
import { missingLinks, withDefaultRefs } from './missing-links';
import { programMistake, programOf } from './programs';
import { COUNT, type Program, type Scenario, type ScenarioLink, type ScenarioNode } from '../system/types';
import { tableMistakes } from './table-checks';
import { acrossZones } from './zones';

/** An invalid part of a scenario. The message is one sentence for the user. */
export class ScenarioProblem extends Error {
  override readonly name = 'ScenarioProblem';
  /** The path of the part in the scenario, or a knob: `nodes, 3, params, workers` or `knobs, lb.strategy`. */
  readonly path: Path;
  constructor(message: string, path: Path = []) {
    super(message);
    this.path = path;
  }
}

export type KnobValues = Readonly<Record<string, ParamValue>>;

/**
 * The model of a scenario, with knobs that were changed before the start.
 * @param invariantIds invariants to check
 * @param inputs inputs that the run will get: where one changes a reference, the links for it are added
 * @throws ScenarioProblem with the problem and its place
 */
export function buildModel(
  catalogue: Catalogue,
  scenario: Scenario,
  knobs: KnobValues = {},
  seed = scenario.seed,
  invariantIds: readonly string[] = [],
  inputs: readonly Input[] = [],
): Model {
  const changed = applyKnobs(catalogue, scenario, knobs, inputs);
  const pathOf: PathOf = (index, param) => pathOfParam(changed.nodes[index], index, param, knobs);
  const nodes = changed.nodes.map((node, index) =>
    modelNode(catalogue, node, index, pathOf, programOf(changed, node)),
  );
  const wrong = programMistake(catalogue, changed);
  if (wrong) throw new ScenarioProblem(wrong.says, wrong.path);
  const known = new Set([
    ...changed.nodes.map((node) => node.id),
    ...changed.nodes.map((node) => node.group ?? ''),
  ]);
  checkRefs(nodes, known, pathOf);
  for (const [index, node] of changed.nodes.entries()) {
    const mistake = tableMistakes(catalogue, node, changed.nodes).at(0);
    if (mistake) throw new ScenarioProblem(mistake.says, ['nodes', index, ...mistake.path]);
  }
  const links = acrossZones(changed).flatMap(modelLinks);
  try {
    return createModel({
      seed,
      nodes: nodes.map((node, index) =>
        'cacheTimeoutMs' in (changed.nodes[index].params ?? {})
          ? node
          : withFittingCacheTimeout(node, nodes, links),
      ),
      links,
      policies: new Map(
        nodes.flatMap(({ kind }) => kind.policies ?? []).map((policy) => [policy.id, policy]),
      ),
      invariants: invariantIds.map((id) => findInvariant(catalogue, id)),
      warmUpUs: (changed.warmUpSec ?? 0) * US_PER_S,
    });
  } catch (error) {
    if (error instanceof ModelProblem) throw new ScenarioProblem(error.message, pathOfPart(error, changed));
    throw new ScenarioProblem(error instanceof Error ? error.message : String(error));
  }
}

/** Returns the path of a parameter of the node with this index, or of all its parameters. */
type PathOf = (index: number, param?: string) => Path;

/** The path of a parameter. If a knob has set its value, it is the path of the knob. */
function pathOfParam(
  { id, group = id }: ScenarioNode,
  index: number,
  param: string | undefined,
  knobs: KnobValues,
): Path {
  const knob = Object.keys(knobs).findLast((target) => {
    const parts = parseParamTarget(target);
    return [id, group].includes(parts?.node ?? '') && (param === undefined || parts?.param === param);
  });
  if (knob !== undefined) return ['knobs', knob];
  return ['nodes', index, 'params', ...(param === undefined ? [] : [param])];
}

function pathOfPart({ part, index }: ModelProblem, { links }: Scenario): Path {
  if (part === 'node') return ['nodes', index];
  return ['links', links.flatMap((link, place) => modelLinks(link).map(() => place))[index]];
}

function findInvariant(catalogue: Catalogue, id: string): AnyInvariant {
  const invariant = catalogue.invariant(id);
  if (invariant) return invariant;
  throw new ScenarioProblem(`There is no invariant called ${id}.`);
}

/**
 * The scenario with changed knobs. `lb.strategy` sets a parameter of a node or of all nodes of a group.
 * `servers.present` sets the number of members that are present at the start. `link-settings.ts` has the knobs of
 * links. A value that a knob sets is no guess any more. Links that the nodes need and the scenario leaves out are added.
 * @throws ScenarioProblem for an unknown knob or a value out of range
 */
export function applyKnobs(
  catalogue: Catalogue,
  scenario: Scenario,
  knobs: KnobValues,
  inputs: readonly Input[] = [],
): Scenario {
  let { nodes } = scenario;
  for (const [target, value] of Object.entries(knobs)) {
    if (!isLinkKnob(target)) nodes = applyKnob(catalogue, nodes, target, value);
  }
  nodes = withDefaultRefs(catalogue, nodes).map((node) => withOwnGroup(catalogue, node));
  const links = [...scenario.links, ...missingLinks(catalogue, nodes, scenario.links, inputs)];
  const targets = Object.keys(knobs);
  const delayed = [...targets.filter((one) => one === LATENCY_KNOB), ...targets.filter(isPairKnob)].reduce(
    (all, target) => setLatency({ nodes, links: all }, target, knobs[target]),
    links,
  );
  const changed = [...LINK_RATIOS].reduce(
    (all, [target, field]) => (Object.hasOwn(knobs, target) ? setRatio(all, field, knobs[target]) : all),
    delayed,
  );
  return { ...scenario, nodes, links: changed };
}

function withOwnGroup(catalogue: Catalogue, node: ScenarioNode): ScenarioNode {
  const specs = Object.entries(catalogue.kind(node.kind)?.params ?? {});
  const name = specs.find(
    ([, spec]) => spec.type === 'ref' && spec.isOwnGroup && isRelevant(spec, node.params ?? {}),
  )?.[0];
  if (name === undefined || (node.params?.[name] ?? '') !== '') return node;
  return { ...node, params: { ...node.params, [name]: node.group ?? node.id } };
}

function setLatency(
  scenario: Pick<Scenario, 'nodes' | 'links'>,
  target: string,
  value: ParamValue,
): ScenarioLink[] {
  const delayed = linksDelayedBy(scenario, target);
  if (isPairKnob(target) && delayed.length === 0) {
    throw new ScenarioProblem(
      `${target} is not a setting of this scenario: no link joins two nodes or groups of these names.`,
      knobPath(target),
    );
  }
  if (typeof value !== 'number' || !(value >= 0 && value <= 600_000))
    throw new ScenarioProblem(`${target} must be a number from 0 to 600000 ms.`, knobPath(target));
  const isDelayed = new Set(delayed);
  return scenario.links.map((link) => (isDelayed.has(link) ? { ...link, latencyMs: value } : link));
}

function setRatio(links: readonly ScenarioLink[], field: LinkRatio, value: ParamValue): ScenarioLink[] {
  const target = `links.${field}`;
  const path = knobPath(target);
  if (links.every((link) => link[field] === undefined))
    throw new ScenarioProblem(`${target} is not a setting of this scenario: no link has a ${field}.`, path);
  if (typeof value !== 'number' || !(value >= 0 && value <= 1))
    throw new ScenarioProblem(`${target} must be a number from 0 to 1.`, path);
  return links.map((link) => (link[field] === undefined ? link : { ...link, [field]: value }));
}

function knobPath(target: string): Path {
  return ['knobs', target];
}

function applyKnob(
  catalogue: Catalogue,
  nodes: readonly ScenarioNode[],
  target: string,
  value: ParamValue,
): ScenarioNode[] {
  const parts = parseParamTarget(target);
  const members = parts ? nodes.filter((node) => node.id === parts.node || node.group === parts.node) : [];
  if (!parts || members.length === 0) {
    throw new ScenarioProblem(
      `${target} is not a setting of this scenario: it has no node or group of that name.`,
      knobPath(target),
    );
  }
  if (parts.param === 'present') return setPresent(nodes, members, target, value);
  for (const node of members) {
    const specs = kindOf(catalogue, node, nodes.indexOf(node)).params;
    if (!Object.hasOwn(specs, parts.param)) {
      throw new ScenarioProblem(
        `${target} is not a setting of this scenario: a ${node.kind} has no ${parts.param}.`,
        knobPath(target),
      );
    }
    const problem = paramProblem(target, specs[parts.param], coerceValue(specs[parts.param], value));
    if (problem !== null) throw new ScenarioProblem(problem, knobPath(target));
  }
  return nodes.map((node) =>
    members.includes(node)
      ? { ...withoutGuess(node, parts.param), params: { ...node.params, [parts.param]: value } }
      : node,
  );
}

function setPresent(
  nodes: readonly ScenarioNode[],
  members: readonly ScenarioNode[],
  target: string,
  value: ParamValue,
): ScenarioNode[] {
  if (typeof value !== 'number' || !Number.isInteger(value) || value < 1 || value > members.length) {
    throw new ScenarioProblem(
      `${target} must be a whole number from 1 to ${members.length}.`,
      knobPath(target),
    );
  }
  return nodes.map((node) => {
    const index = members.indexOf(node);
    return index < 0 ? node : { ...withoutGuess(node, COUNT), present: index < value };
  });
}

function kindOf(catalogue: Catalogue, node: ScenarioNode, index: number) {
  const kind = catalogue.kind(node.kind);
  if (kind) return kind;
  throw new ScenarioProblem(`The node ${node.id} is of kind ${node.kind}, which does not exist.`, [
    'nodes',
    index,
    'kind',
  ]);
}

function modelNode(
  catalogue: Catalogue,
  node: ScenarioNode,
  index: number,
  pathOf: PathOf,
  program?: Program,
): ModelNode {
  const kind = kindOf(catalogue, node, index);
  const params = defaultParams(kind.params);
  for (const [name, value] of Object.entries(node.params ?? {})) {
    if (!Object.hasOwn(kind.params, name)) {
      throw new ScenarioProblem(
        `The node ${node.id} has a parameter ${name}, which a ${node.kind} does not know.`,
        pathOf(index, name),
      );
    }
    const held = coerceValue(kind.params[name], value);
    const problem = paramProblem(`${node.id}.${name}`, kind.params[name], held);
    if (problem !== null) throw new ScenarioProblem(problem, pathOf(index, name));
    params[name] = held;
  }
  const clash = combinationProblem(kind.params, params);
  if (clash !== null) throw new ScenarioProblem(`In ${node.id}: ${clash}`, pathOf(index));
  return {
    id: node.id,
    kind,
    group: node.group ?? node.id,
    present: node.present ?? true,
    params,
    memoryLimitBytes: node.memoryLimitBytes ?? kind.memoryLimitBytes?.(params) ?? Infinity,
    zone: node.zone,
    tables: { callSettings: node.callSettings, operations: node.operations, routing: node.routing, program },
  };
}

function checkRefs(nodes: readonly ModelNode[], known: ReadonlySet<string>, pathOf: PathOf): void {
  for (const [index, node] of nodes.entries()) {
    for (const [name, spec] of Object.entries(node.kind.params)) {
      if (spec.type !== 'ref') continue;
      const unknown = namesIn(spec, node.params[name]).find((one) => !known.has(one));
      if (unknown !== undefined) {
        throw new ScenarioProblem(
          `${node.id}.${name} names ${unknown.slice(0, 40)}, which is no node or group.`,
          pathOf(index, name),
        );
      }
    }
  }
}

/** The one or two directed links of a link. */
function modelLinks(link: ScenarioLink): ModelLink[] {
  const [a, b] = link.between;
  const nature = {
    latencyUs: {
      name: link.latencyShape ?? 'constant',
      mean: Math.round((link.latencyMs ?? 0) * US_PER_MS),
      cv: link.latencyCv ?? 1,
    },
    lossRatio: link.lossRatio ?? 0,
    duplicateRatio: link.duplicateRatio ?? 0,
    reorderRatio: link.reorderRatio ?? 0,
    reorderWindowUs: (link.reorderWindowMs ?? 0) * US_PER_MS,
    bytesPerSec: link.bytesPerSec ?? Infinity,
    ordered: link.unordered !== true,
  };
  const there: ModelLink = { from: a, to: b, ...nature };
  return link.oneWay === true ? [there] : [there, { from: b, to: a, ...nature }];
}
