/** All checks of a design that need no run. */
import { groupOf, toSelfHosted } from '../../scenario/cards/cards';
import { defined, specOf } from '../../builder/kinds';
import { isHelper, isListed } from '../../scenario/cards/palette';
import { pairOf } from '../../builder/settle';
import type { Model } from '../../kernel/model';
import { DERIVED_METRICS } from '../../run/metrics/metrics-of';
import { buildModel, ScenarioProblem } from '../../scenario/model/build';
import type { Catalogue } from '../../scenario/model/catalogue';
import { ZONE_LATENCY_MS } from '../../scenario/model/zones';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';
import { allNodes, designOf, onNetwork } from '../shared/design';
import { canonical, checkParts } from '../shared/fairness';
import { subjectsOf } from './handled';
import { brokenRules, wiringProblems } from './rules';
import { inputsOf, runsOf } from './trials';
import { WARM_UP_SEC, type Admitted, type Challenge } from '../shared/types';

/** Each machine is in a zone of the challenge: in the one it names, or else in each in turn. Clients and helpers are in none. */
function zoned(
  catalogue: Catalogue,
  { zones, given }: Challenge,
  nodes: readonly ScenarioNode[],
): ScenarioNode[] {
  const fixed = allNodes(given);
  return nodes.map((node) => {
    const place = nodes.filter((one) => groupOf(one) === groupOf(node)).indexOf(node);
    const isMachine = !specOf(catalogue, node).isSource && !isHelper(node);
    const own = zones && isMachine ? (node.zone ?? zones[place % zones.length]) : undefined;
    return defined({ ...node, zone: zones && (fixed.find(({ id }) => id === node.id)?.zone ?? own) });
  });
}

function notesOf(design: Scenario, run: Scenario): string[] {
  const delays = new Map(run.links.map((link) => [pairOf(link), link.latencyMs]));
  const hasOwnLinks = design.links.some(({ between, latencyMs, ...rest }) => {
    const wanted = delays.get(pairOf({ between })) ?? latencyMs;
    return (latencyMs ?? wanted) !== wanted || Object.keys(rest).length > 0;
  });
  const isChanged = (field: 'zone' | 'part'): boolean =>
    design.nodes.some((node, i) => node[field] !== undefined && node[field] !== run.nodes[i][field]);
  return [
    hasOwnLinks &&
      'Your settings of the network do not count: links take 20 ms from clients, and 1 ms inside.',
    (design.warmUpSec ?? WARM_UP_SEC) !== WARM_UP_SEC &&
      `Your warmUpSec does not count: it is ${WARM_UP_SEC} here.`,
    (design.zoneLatencyMs ?? ZONE_LATENCY_MS) !== ZONE_LATENCY_MS &&
      'Your zoneLatencyMs does not count here.',
    design.prices !== undefined && 'Your prices do not count: those of the palette do.',
    design.nodes.some(({ managed }) => managed) &&
      'A challenge has no managed services: each counts as one instance that you host, and can fail.',
    design.nodes.some(({ params }, i) => canonical(params) !== canonical(run.nodes[i].params)) &&
      'Values that were the defaults of an earlier version do not count: those of this challenge do.',
    isChanged('part') && 'A node counts as the component whose values it has, whatever its field part says.',
    isChanged('zone') && 'Zones that the challenge does not leave to you do not count.',
  ].filter((note) => note !== false);
}

/** A misspelt counter would be 0, and meet every upper limit. */
function counterProblems({ targets }: Challenge, model: Model): string[] {
  const [{ catalog }, followed] = [model, subjectsOf(model, targets)];
  const blind = targets.find(
    (target) => (target.of === 'twice' || target.beforeAnswer) && !followed.has(target),
  );
  if (blind)
    return [
      `The target “${blind.says}” needs a component's requests.completed or writes, over the responses to clients.`,
    ];
  return targets.flatMap(({ says, metric, over }) =>
    [metric ?? [], over ?? []]
      .flat()
      .filter((name) => catalog.places.get(name)?.type !== 'counter' && !Object.hasOwn(DERIVED_METRICS, name))
      .map(
        (name) => `The target “${says}” needs the counter ${name}, and no component of this design has it.`,
      ),
  );
}

/** The first mistake of a challenge that only its kinds can show, or null. */
export function challengeProblem(catalogue: Catalogue, challenge: Challenge): string | null {
  const start = designOf(catalogue, challenge);
  if (!start.ok) return start.problem;
  try {
    const model = buildModel(catalogue, start.value);
    for (const { inputs } of runsOf(challenge, start.value, 1)) inputsOf(model, inputs);
  } catch (error) {
    if (error instanceof ScenarioProblem) return error.message;
    throw error;
  }
  for (const [name, piece] of Object.entries(challenge.given)) {
    const params = Object.keys(specOf(catalogue, allNodes({ [name]: piece })[0]).params);
    const unknown = piece.free?.find((free) => !params.some((param) => isListed([free], param)));
    if (unknown !== undefined)
      return `given.${name}.free names ${unknown}, which is no parameter of ${name}.`;
  }
  return null;
}

/** @throws ScenarioProblem when a trial of the challenge cannot be read */
export function admit(catalogue: Catalogue, challenge: Challenge, design: Scenario): Admitted {
  const refused = (scenario: Scenario, problems: readonly string[]): Admitted => ({
    scenario,
    problems: [...new Set(problems)],
    broken: {},
    notes: [],
  });
  const parts = checkParts(catalogue, challenge, design.nodes);
  const { zones = [] } = challenge;
  const nodes = zoned(catalogue, challenge, parts.nodes.map(toSelfHosted));
  const lost = nodes.flatMap((node) =>
    node.zone && !zones.includes(node.zone)
      ? `${groupOf(node)} is in the zone ${node.zone}. The zones here are ${zones.join(', ')}.`
      : [],
  );
  const linked = onNetwork(catalogue, challenge, nodes);
  if (!linked.ok) return refused(design, [linked.problem]);
  const scenario = linked.value;
  if (parts.problems.length + lost.length > 0) return refused(scenario, [...parts.problems, ...lost]);
  let model: Model;
  try {
    model = buildModel(catalogue, scenario);
  } catch (error) {
    if (error instanceof ScenarioProblem) return refused(scenario, [error.message]);
    throw error;
  }
  for (const { inputs } of runsOf(challenge, scenario, 1)) inputsOf(model, inputs);
  const problems = [...wiringProblems(challenge, model, nodes), ...counterProblems(challenge, model)];
  if (problems.length > 0) return refused(scenario, problems);
  return {
    scenario,
    problems,
    broken: brokenRules(challenge, model),
    notes: notesOf(design, scenario),
  };
}
