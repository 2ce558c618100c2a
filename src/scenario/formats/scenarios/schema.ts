/** Checks external scenarios field by field, and names the path of each problem. */
import * as v from 'valibot';
import { DISTRIBUTIONS } from '../../../kernel/random/distributions';
import type { Checked } from '../../../patterns/reading/checked';
import {
  between,
  describeIssue,
  ID_LENGTH,
  idText,
  NOWHERE,
  originalId,
  outlawProblem,
  paramValue,
  textOf,
  wholeBetween,
  withPlace,
  type Whereabouts,
} from '../checking';
import { migrate } from '../migrate';
import { SCENARIO_STEPS } from '../migrations/scenario-steps';
import { serviceTables } from './operations-schema';
import { expandNode, type ShortScenario } from './short-form';
import { expandLinks, groupMistakes } from './short-form-checks';
import { MOST_NAMES_AT_END } from './shorten';
import { SLO_RANGES } from '../../system/slo';
import { SCENARIO_VERSION, type Scenario } from '../../system/types';
import { TITLE_LENGTH } from '../text-lengths';

const MOST_NODES = 200;

/** Limits, so that a scenario can be drawn and run. */
export const LIMITS = {
  nodes: MOST_NODES,
  /** One from each node to each node, so only repeated links can be more. */
  links: MOST_NODES * MOST_NODES,
  /** The arrows of an imported diagram. */
  arrows: 2_000,
  idLength: ID_LENGTH,
  titleLength: TITLE_LENGTH,
  fileBytes: 1_000_000,
};

const ratio = between(0, 1);
const place = between(-100_000, 100_000);

export const nodeForm = v.strictObject({
  /** Letters, digits, `-` and `_`, with a letter first. */
  id: idText,
  kind: idText,
  group: v.optional(idText),
  present: v.optional(v.boolean('must be true or false')),
  /** The place of its card. Only the order counts. In a file, a node without it stands right of its callers. */
  at: v.strictTuple([place, place], 'must be two numbers'),
  /** The parameters of its kind. */
  params: v.optional(v.record(idText, paramValue)),
  /** The node dies when it needs more. */
  memoryLimitBytes: v.optional(between(1, 1e15)),
  zone: v.optional(idText),
  /** Further zones of its group, which the builder fills when the count grows. It changes no run. */
  spareZones: v.optional(
    v.pipe(v.array(idText, 'must be a list of names'), v.maxLength(200, 'must hold at most 200 names')),
  ),
  program: v.optional(idText),
  part: v.optional(idText),
  note: v.optional(v.pipe(v.string('must be a text'), v.maxLength(200, 'must have at most 200 characters'))),
  /** A provider runs it redundantly, so it has no count or zone, and a report does not break it. It changes no run. */
  managed: v.optional(v.boolean('must be true or false')),
  /** The parameters whose values are guesses, and `count` for the size of its group. It changes no run. */
  guessed: v.optional(
    v.pipe(v.array(idText, 'must be a list of names'), v.maxLength(200, 'must hold at most 200 names')),
  ),
  ...serviceTables,
});

const step = between(-200_000, 200_000);

export const zoneList = v.pipe(
  v.array(idText, 'must be a list of names'),
  v.minLength(1, 'must name a zone'),
  v.maxLength(LIMITS.nodes, `must hold at most ${LIMITS.nodes} names`),
);

export const shortNodeForm = v.strictObject({
  ...nodeForm.entries,
  zone: v.optional(v.union([idText, zoneList], 'must be a name, or a list of names')),
  /** So many equal nodes: `api` gives `api1`, and `s3` gives `s3-1`. Their group is the id, unless `group` is set. */
  count: v.optional(wholeBetween(1, LIMITS.nodes)),
  /** The number of the first member of a `count`; 1 when left out. */
  firstNumber: v.optional(wholeBetween(1, 999)),
  /** From the place of one member of a `count` to that of the next; `[0, 1]` when left out. */
  atStep: v.optional(v.strictTuple([step, step], 'must be two numbers')),
});

const namesText = v.pipe(
  textOf(MOST_NAMES_AT_END * (ID_LENGTH + 1)),
  v.regex(
    /^[A-Za-z][\w-]*( [A-Za-z][\w-]*)*$/,
    'must start with a letter and hold only letters, digits, - and _',
  ),
);

export const linkForm = v.strictObject({
  /** Two nodes or groups. The second can be several, as in `"cache db"`. */
  between: v.strictTuple([idText, namesText], 'must name two nodes'),
  oneWay: v.optional(v.boolean('must be true or false')),
  latencyMs: v.optional(between(0, 600_000)),
  latencyShape: v.optional(v.picklist(DISTRIBUTIONS, `must be one of ${DISTRIBUTIONS.join(', ')}`)),
  /** The coefficient of variation of the delay. */
  latencyCv: v.optional(between(0, 10)),
  /** The knob `links.lossRatio` sets it for every link that has one. */
  lossRatio: v.optional(ratio),
  duplicateRatio: v.optional(ratio),
  reorderRatio: v.optional(ratio),
  reorderWindowMs: v.optional(between(0, 600_000)),
  bytesPerSec: v.optional(between(1, 1e12)),
  unordered: v.optional(v.boolean('must be true or false')),
});

export const programForm = v.strictObject({
  language: v.picklist(['js', 'ts'], 'must be js or ts'),
  source: v.string('must be a text'),
});

const { successPercent, latencyMs, recoverySec } = SLO_RANGES;
const PERCENT = `must be a percentage from ${successPercent.min} to ${successPercent.max}, such as 99.9`;

export const sloForm = v.strictObject(
  {
    /** The share of requests that must succeed within `latencyMs`, in percent: 99.9. */
    successPercent: v.pipe(
      v.number(PERCENT),
      v.minValue(successPercent.min, PERCENT),
      v.maxValue(successPercent.max, PERCENT),
    ),
    /** A slower answer counts as a miss. */
    latencyMs: between(latencyMs.min, latencyMs.max),
    /** How soon after a failure the SLO must hold again; 10 s when left out. */
    recoverySec: v.optional(between(recoverySec.min, recoverySec.max)),
  },
  'must be an object',
);

export const scenarioForm = v.strictObject({
  version: v.literal(SCENARIO_VERSION, `must be at most ${SCENARIO_VERSION}, the latest version`),
  /** In a file, by default its name. */
  title: v.pipe(v.string('must be a text'), v.maxLength(LIMITS.titleLength, 'is too long')),
  /** The same seed gives the same run. In a file, by default 1. */
  seed: v.pipe(between(0, 4294967295), v.integer('must be a whole number')),
  pace: between(0.001, 1000),
  warmUpSec: v.optional(between(0, 3600)),
  prices: v.optional(v.record(idText, between(0, 1_000_000))),
  zoneLatencyMs: v.optional(between(0, 600_000)),
  slo: v.optional(sloForm),
  copyOf: v.optional(originalId),
  programs: v.optional(v.record(idText, programForm)),
  nodes: v.pipe(
    v.array(shortNodeForm, 'must be a list'),
    v.minLength(1, 'must hold at least one node'),
    v.maxLength(LIMITS.nodes, `must hold at most ${LIMITS.nodes} nodes`),
  ),
  links: v.pipe(
    v.array(linkForm, 'must be a list'),
    v.maxLength(LIMITS.links, `must hold at most ${LIMITS.links} links`),
  ),
});

/**
 * Checks the form of a whole scenario, as the page writes it, and expands its short form; `written/` reads what people write.
 * `buildModel` checks its kinds, parameters and links. @param whereabouts returns the
 * places of parts in a file
 */
export function checkScenario(input: unknown, whereabouts = NOWHERE): Checked<Scenario> {
  const current = migrateScenario(input);
  if (!current.ok) return { ok: false, problem: withPlace(current.problem, whereabouts(['version'])) };
  const result = v.safeParse(scenarioForm, current.value, { abortEarly: true });
  if (!result.success)
    return { ok: false, problem: describeIssue(result.issues[0], 'scenario', whereabouts) };
  const problem =
    outlawProblem(current.value, 'scenario', whereabouts) ?? entriesProblem(result.output, whereabouts);
  return problem === null ? expandScenario(result.output) : { ok: false, problem };
}

export function describeTooManyNodes(total: number): string {
  const shown = total > 1e9 ? 'over a billion' : total.toLocaleString('en');
  return `The scenario has ${shown} nodes, and must hold at most ${LIMITS.nodes} nodes: use fewer, or lower counts.`;
}

export const REPEATED_LINKS =
  'The links of the scenario join the same nodes many times: leave the repeated ones out.';

function expandScenario(short: ShortScenario): Checked<Scenario> {
  // This also gives the fields of members the order that those of other nodes have.
  const nodes = v.safeParse(v.array(nodeForm), short.nodes.flatMap(expandNode), { abortEarly: true });
  if (!nodes.success) return { ok: false, problem: describeIssue(nodes.issues[0], 'expanded nodes') };
  const links = expandLinks(short.links, nodes.output, LIMITS.links);
  if (links === null) return { ok: false, problem: REPEATED_LINKS };
  return { ok: true, value: { ...short, nodes: nodes.output, links } };
}

/** Counts must fit, and node names must be unique, because links and parameters use them. */
function entriesProblem({ nodes }: ShortScenario, whereabouts: Whereabouts): string | null {
  const total = nodes.reduce((sum, { count = 1 }) => sum + count, 0);
  if (total > LIMITS.nodes) return withPlace(describeTooManyNodes(total), whereabouts(['nodes']));
  const ids = new Set<string>();
  for (const [index, entry] of nodes.entries()) {
    const mistake = groupMistakes(entry).at(0);
    if (mistake)
      return `${withPlace(mistake.says, whereabouts(['nodes', index, mistake.field]))} ${mistake.right}`;
    for (const { id } of expandNode(entry)) {
      if (ids.has(id)) {
        const place = whereabouts(['nodes', index, 'id']);
        return `nodes.${index}.id of the scenario is taken: two nodes are called ${id}${place}.`;
      }
      ids.add(id);
    }
  }
  return null;
}

/** Converts a scenario of an older version to this one. Other content stays as it is. */
export function migrateScenario(input: unknown): Checked<unknown> {
  const version = typeof input === 'object' && input !== null && 'version' in input ? input.version : null;
  const isOld = Number.isInteger(version) && Number(version) < SCENARIO_VERSION;
  return isOld
    ? migrate(input, version, SCENARIO_VERSION, SCENARIO_STEPS, 'scenario')
    : { ok: true, value: input };
}
