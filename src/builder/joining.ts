/** Brings the edits of a drawing into its run as inputs, so that the past of the run stays as it was. */
import type { ActionName, Input } from '../kernel/shared/input';
import { combinationProblem, namesIn } from '../kernel/shared/params';
import type { Checked } from '../patterns/reading/checked';
import { withGuesses } from '../scenario/system/guessed';
import { missingLinks } from '../scenario/model/missing-links';
import type { Scenario, ScenarioLink, ScenarioNode } from '../scenario/system/types';
import { cardOf, groupOf, namesOf, nodesCalled, toSelfHosted } from '../scenario/cards/cards';
import { namedIn, refsOf, specOf, valuesOf, type Kinds } from './kinds';
import { partOf } from '../scenario/cards/palette';
import { neededLinks, pairOf, tooManyNodes } from './settle';

type Act = Pick<Input, 'action' | 'target' | 'args'>;

export interface Joined {
  /** That of the run, and at its end the new nodes, which are not present at the start. */
  scenario: Scenario;
  acts: Act[];
}

interface Versions {
  running: Scenario;
  /** The drawing that the run shows, and the same with the edits. */
  before: Scenario;
  after: Scenario;
  /** The inputs of the run so far. */
  inputs?: readonly Act[];
}

const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);
const nodeIn = ({ nodes }: Scenario, id: string): ScenarioNode | undefined =>
  nodes.find((node) => node.id === id);
const onlyIn = (one: Scenario, other: Scenario): ScenarioNode[] =>
  one.nodes.filter(({ id }) => !nodeIn(other, id));

function turnedParams(kinds: Kinds, old: ScenarioNode, node: ScenarioNode): string[] {
  return Object.keys(specOf(kinds, node).params).filter(
    (param) => valuesOf(kinds, old)[param] !== valuesOf(kinds, node)[param],
  );
}

/** The groups in which the run, at any time so far, would have noticed an absent member. */
function groupsThatCannotGrow(kinds: Kinds, { running, inputs = [] }: Versions): string[] {
  return running.nodes.flatMap((node) =>
    refsOf(kinds, node).flatMap(([param, spec]) => {
      if (!spec.countsAbsent) return [];
      const targets = [node.id, groupOf(node)].map((name) => `${name}.${param}`);
      const changes = inputs.filter(({ action, target }) => action === 'set' && targets.includes(target));
      const named = [
        ...namedIn(kinds, node, param),
        ...changes.flatMap(({ args }) => namesIn(spec, args[0])),
      ];
      return spec.countsAbsent === 'own' && named.length > 0 ? groupOf(node) : named;
    }),
  );
}

function membersObstacle(kinds: Kinds, versions: Versions): string | undefined {
  const { running, before, after } = versions;
  const [come, gone] = [onlyIn(after, before), onlyIn(before, after)];
  const replaced = gone.find(({ kind }) => come.some((node) => node.kind === kind));
  if (replaced)
    return `${replaced.id} ${cardOf(after, replaced.id) ? 'has become a group' : 'was renamed or replaced'}`;
  const taken = namesOf(running);
  const again = come.find(
    (node) =>
      taken.includes(node.id) ||
      (taken.includes(groupOf(node)) && !cardOf(before, groupOf(node))) ||
      nodeIn(running, groupOf(node)),
  );
  if (again) return `this run has had another ${groupOf(again)}`;
  const fixed = [...running.nodes, ...come].flatMap((node) =>
    refsOf(kinds, node).flatMap(([param, { restarts }]) => (restarts ? namedIn(kinds, node, param) : [])),
  );
  const cannotGrow = groupsThatCannotGrow(kinds, versions);
  const bound =
    [...come, ...gone].find(
      (node) => !partOf(node) || fixed.includes(node.id) || fixed.includes(groupOf(node)),
    ) ?? come.find((node) => cannotGrow.includes(groupOf(node)));
  return (
    bound &&
    `the servers of ${(cardOf(after, bound.id) ?? cardOf(before, bound.id))?.name ?? ''} are set at the start`
  );
}

function nodeObstacle(kinds: Kinds, { running, before }: Versions, node: ScenarioNode): string | undefined {
  const [old, live, name] = [nodeIn(before, node.id), nodeIn(running, node.id), groupOf(node)];
  if (!old) return undefined;
  if (live?.kind !== node.kind || old.group !== node.group) return `${name} was replaced`;
  if (old.zone !== node.zone || (old.present ?? true) !== (node.present ?? true))
    return `the servers and zones of ${name} are set at the start`;
  const called = refsOf(kinds, node).flatMap(([param]) => namedIn(kinds, node, param));
  const hasOtherCalls = [...called, ...Object.keys(node.callSettings ?? {})].some(
    (to) => cardOf(running, to) && differ(live.callSettings?.[to], node.callSettings?.[to]),
  );
  if (hasOtherCalls || differ(old.operations, node.operations) || differ(old.routing, node.routing))
    return `the settings of the links of ${name} are set at the start`;
  const [{ params }, values] = [specOf(kinds, node), { ...valuesOf(kinds, old) }];
  for (const param of turnedParams(kinds, old, node)) {
    values[param] = valuesOf(kinds, node)[param];
    if (params[param].restarts || combinationProblem(params, values) !== null)
      return `“${params[param].title}” of ${name} is set at the start`;
  }
  return undefined;
}

function networkObstacle(kinds: Kinds, { running, before, after }: Versions): string | undefined {
  const delays = (scenario: Scenario) =>
    new Map(scenario.links.map((link) => [pairOf(link), link.latencyMs ?? 0]));
  // A link that a file leaves out has no delay.
  const live = new Map([
    ...[...neededLinks(kinds, running).keys()].map((pair) => [pair, 0] as const),
    ...delays(running),
  ]);
  const isChanged = [...delays(after)].some(([pair, ms]) => (live.get(pair) ?? ms) !== ms);
  return isChanged || before.zoneLatencyMs !== after.zoneLatencyMs
    ? 'the delays of the network are set at the start'
    : undefined;
}

/** One act for a group whose members all get the same value. */
function settingsOf(kinds: Kinds, { before, after }: Versions): Act[] {
  const acts = new Map<string, Act>();
  for (const node of after.nodes) {
    for (const param of turnedParams(kinds, nodeIn(before, node.id) ?? node, node)) {
      const value = valuesOf(kinds, node)[param];
      const isOfAll = nodesCalled(after, groupOf(node)).every(
        (mate) => valuesOf(kinds, mate)[param] === value,
      );
      const target = `${isOfAll ? groupOf(node) : node.id}.${param}`;
      acts.set(target, { action: 'set', target, args: [value] });
    }
  }
  return [...acts.values()];
}

/** The trace hash has the index of each link. So new links go last, also behind those that the scenario leaves out. */
function joinedLinks(kinds: Kinds, { running, after, inputs }: Versions): readonly ScenarioLink[] {
  const used = [...running.links, ...missingLinks(kinds, running.nodes, running.links, inputs)];
  const there = new Set(used.map(pairOf));
  const added = after.links.filter((link) => !there.has(pairOf(link)));
  return added.length > 0 ? [...used, ...added] : running.links;
}

/** The problem is why the run must start anew, as the end of a sentence. */
export function joined(kinds: Kinds, versions: Versions): Checked<Joined> {
  const { running, before, after } = versions;
  const problem =
    membersObstacle(kinds, versions) ??
    after.nodes.map((node) => nodeObstacle(kinds, versions, node)).find(Boolean) ??
    networkObstacle(kinds, versions);
  if (problem !== undefined) return { ok: false, problem };
  const come = onlyIn(after, before);
  const kept = running.nodes.map((node) => {
    const { at, callSettings, guessed, managed } = nodeIn(after, node.id) ?? node;
    return {
      ...withGuesses(toSelfHosted(node), guessed),
      ...(managed && { managed }),
      at,
      ...(callSettings && { callSettings: { ...node.callSettings, ...callSettings } }),
    };
  });
  const nodes = [...kept, ...come.map((node) => ({ ...node, present: false }))];
  const links = joinedLinks(kinds, versions);
  if (tooManyNodes(nodes.length)) return { ok: false, problem: 'this run has no room for more components' };
  const each = (action: ActionName, some: ScenarioNode[]): Act[] =>
    some.filter(({ present }) => present !== false).map(({ id }) => ({ action, target: id, args: [] }));
  const acts = [
    ...each('join', come),
    ...settingsOf(kinds, versions),
    ...each('leave', onlyIn(before, after)),
  ];
  return { ok: true, value: { scenario: { ...after, nodes, links }, acts } };
}
