/** The steps from each older version of a scenario to the next. They get unchecked content, and leave mistakes as they are. */
import * as v from 'valibot';
import type { Migrations } from '../migrate';
import { convertUnit } from './backoff-unit';
import { isRetired } from './retired-switches';

type Fields = Readonly<Record<string, unknown>>;

const nodeWithParams = v.looseObject({
  kind: v.string(),
  params: v.custom<Fields>((params) => v.is(v.object({}), params) && params.constructor === Object),
});

type NodeWithParams = v.InferOutput<typeof nodeWithParams>;

function mapNodes(scenario: Fields, change: (node: NodeWithParams) => NodeWithParams): Fields {
  if (!Array.isArray(scenario.nodes)) return scenario;
  const nodes = scenario.nodes.map((node: unknown) => (v.is(nodeWithParams, node) ? change(node) : node));
  return { ...scenario, nodes };
}

function dropRetiredSwitches(node: NodeWithParams): NodeWithParams {
  const isKept = (param: unknown): boolean => !isRetired(node.kind, String(param));
  const params = Object.fromEntries(Object.entries(node.params).filter(([param]) => isKept(param)));
  return { ...node, params, ...(Array.isArray(node.guessed) && { guessed: node.guessed.filter(isKept) }) };
}

function convertBackoffUnit(node: NodeWithParams): NodeWithParams {
  return { ...node, params: convertUnit(node.kind, node.params) };
}

/** A file that was written by hand needs no version, so it may be of any release. Its values are those of today. */
export function withoutRetiredSwitches(scenario: Fields): Fields {
  return mapNodes(scenario, dropRetiredSwitches);
}

export const SCENARIO_STEPS: Migrations = {
  1: (scenario) => ({ ...mapNodes(withoutRetiredSwitches(scenario), convertBackoffUnit), version: 2 }),
};
