/** The data of this version that users may have saved: scenarios of labs, and all names. */
import { ACTIONS } from '../../kernel/shared/input';
import { defaultParams, type ParamSpec, type ParamSpecs } from '../../kernel/shared/params';
import { invariantIds } from '../../nodes/invariants';
import { nodeKinds, policyKinds } from '../../nodes/index';
import { ENGINE_REVISION } from '../../scenario/formats/revision';
import type { Lesson } from '../../scenario/lab/lesson';
import { RELEASED_FIELDS, type ReleasedVariants } from '../../scenario/lab/released-variants';
import type { Lab } from '../../scenario/lab/types';
import { faultOf, variantFigure } from '../../scenario/lab/variants';
import type { ReleasedLab } from '../released';

/** The data on which the runs of a lab depend. Every parameter of its nodes has an explicit value. */
export function releasedLab({ scenario, invariants }: Lab): ReleasedLab {
  const nodes = scenario.nodes.map((node) => {
    const kind = nodeKinds.get(node.kind);
    if (!kind) throw new Error(`The node ${node.id} is of kind ${node.kind}, which does not exist.`);
    const params = { ...defaultParams(kind.params), ...node.params };
    const limit = node.memoryLimitBytes ?? kind.memoryLimitBytes?.(params) ?? Infinity;
    return { ...node, params, ...(limit < Infinity ? { memoryLimitBytes: limit } : {}) };
  });
  return { scenario: { ...scenario, nodes }, invariants, engine: ENGINE_REVISION };
}

/**
 * The variants to store for a revision. One that an earlier release had too keeps what is `stored`, and
 * gains the new variants. A new one may take over settings that selected an older one, so the older ones then
 * get today's conditions.
 */
export function releasedVariants(
  lesson: Lesson | null,
  stored?: ReleasedVariants,
): ReleasedVariants | undefined {
  if (!lesson?.variants) return stored;
  const { opening, picture, diagrams, variants } = lesson;
  const { title, otherTitle } = variants;
  const { button, inputs, when } = faultOf(lesson);
  const [fault, figure] = [{ button, inputs, when }, variantFigure(lesson) ?? undefined];
  const kept = stored ?? { title, otherTitle, opening, picture, diagrams, fault, figure, list: [] };
  const added = variants.list
    .filter(({ id }) => !kept.list.some((one) => one.id === id))
    .map((one) => Object.fromEntries(RELEASED_FIELDS.map((field) => [field, one[field]])));
  const older = kept.list.map((one) => {
    const today = added.length > 0 ? variants.list.find(({ id }) => id === one.id) : undefined;
    return today ? { ...one, when: today.when } : one;
  });
  return { ...kept, list: [...older, ...added] as ReleasedVariants['list'] };
}

/** Names of all kinds, parameters, options, actions, metrics and invariants, one per line. */
export function namesOfParts(): string[] {
  const kinds = [...nodeKinds.values()].flatMap(({ kind, params, actions, metrics, runMetrics }) => [
    `kind ${kind}`,
    ...namesOfParams(kind, params),
    ...Object.keys(actions ?? {}).map((name) => `do ${kind} ${name}`),
    ...Object.keys({ ...metrics, ...runMetrics }).map((name) => `metric ${kind}.${name}`),
  ]);
  return [
    ...Object.keys(ACTIONS).map((name) => `action ${name}`),
    ...[...policyKinds.keys()].map((id) => `policy ${id}`),
    ...invariantIds.map((id) => `promise ${id}`),
    ...kinds,
    `engine ${ENGINE_REVISION}`,
  ].sort();
}

function namesOfParams(kind: string, params: ParamSpecs): string[] {
  return Object.entries(params).flatMap(([name, spec]) => [
    `parameter ${kind}.${name} = ${String(spec.default)}`,
    ...valuesOf(spec).map((value) => `value ${kind}.${name} ${value}`),
  ]);
}

function valuesOf(spec: ParamSpec): string[] {
  if (spec.type === 'choice') return spec.options.map(({ value }) => value);
  return spec.type === 'number' ? [`from ${spec.min}`, `to ${spec.max}`] : [];
}

/** Names of a lab that commands, links and files may contain, one per line. */
export function namesOfLab(id: string, lab: Lab): string[] {
  const { scenario, knobs, presets = [], experiments, charts, outcomes = [] } = lab;
  const each = (what: string, named: readonly { id: string }[]): string[] =>
    named.map((one) => `${what} ${id}/${one.id}`);
  const groups = new Set(scenario.nodes.map((node) => node.group ?? node.id));
  return [
    `lab ${id}`,
    ...each('node', scenario.nodes),
    ...[...groups].map((group) => `group ${id}/${group}`),
    ...knobs.map(({ target }) => `knob ${id}/${target}`),
    ...each('preset', presets),
    ...each('experiment', experiments),
    ...each('chart', charts),
    ...each('outcome', outcomes),
  ];
}
