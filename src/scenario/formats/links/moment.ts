/**
 * A moment: all data that are needed to return to the same event of the same run. It is sent as a link or a recording
 * file, and stored as a draft. In each case all its fields are checked.
 */
import * as v from 'valibot';
import { ACTION_NAMES, argProblem, isLasting, type Input } from '../../../kernel/shared/input';
import type { ParamValue } from '../../../kernel/shared/params';
import type { Checked } from '../../../patterns/reading/checked';
import {
  between,
  describeIssue,
  idText,
  labId,
  listOf,
  NOWHERE,
  outlawProblem,
  paramValue,
  textOf,
  wholeBetween,
  withPlace,
  type Whereabouts,
} from '../checking';
import { migrate } from '../migrate';
import { migrateMoment } from '../migrations/stored-runs';
import { checkScenario, LIMITS, programForm } from '../scenarios/schema';
import { CODE_LAB, OWN_LAB, type Program, type Scenario } from '../../system/types';
import { MOMENT_VERSION, MOST_EVENTS, optional } from './write-moment';
import { NOTE_LENGTH } from '../text-lengths';

/** Limits, so that the run of a moment can be repeated. */
export const MOMENT_LIMITS = {
  /** All different inputs of all branches, and inputs of one branch. */
  inputs: 2_000,
  branches: 100,
  bookmarks: 200,
  knobs: 200,
  numbers: 50,
  /** The most simulated time: a day. */
  us: 86_400_000_000,
  views: 8,
};

/** The selection on the canvas. */
export type MomentSelection =
  | { kind: 'node'; id: string }
  | { kind: 'link'; from: string; to: string }
  | { kind: 'message'; link: number; number: number };

/** A branch of the input log, with all inputs of its history. */
export interface MomentBranch {
  id: string;
  parentId: string | null;
  forkAtUs: number;
  title: string;
  inputs: readonly Input[];
  headUs: number;
}

/** A moment of a branch that the user has marked. */
export interface MomentBookmark {
  id: string;
  branch: string;
  us: number;
  events: number;
  note: string;
}

export interface Moment {
  /** Id of the lab. */
  lab: string;
  /** The user's own scenario, which replaces that of the lab. */
  scenario: Scenario | null;
  /** The code that runs in an exercise. The scenario follows from it. */
  program?: Program;
  /** The revision of the engine. */
  engine: number;
  /** The revision of the lab with which the moment was made. */
  revision: string;
  /** Knobs that were changed before the start. */
  knobs: Readonly<Record<string, ParamValue>>;
  seed: number;
  log: {
    branches: readonly MomentBranch[];
    current: string;
    bookmarks?: readonly MomentBookmark[];
  };
  /** The simulated time of the playhead on the current branch. */
  us: number;
  /** The number of events that were handled up to the playhead. */
  events: number;
  selection: MomentSelection | null;
  /** Open views; empty for the views that the lab opens itself. */
  views: readonly string[];
  /** Simulated seconds per real second. */
  speed: number;
  /** Trace hash at this moment; null when it is not included. */
  hash: string | null;
  /** The lesson steps lead the visitor: the number of the last one played, from 1, or 0 for none. */
  beat?: number;
  /** The time at which the button of that lesson step was pressed. Its first input may come later, or never. */
  pressUs?: number;
  /** The stretch of time that the chart shows, and the width of its columns. A narrow page chooses its own. */
  chart?: { fromUs: number; toUs: number; columnUs: number };
  /** The request that *Why?* replays. */
  why?: number;
  /** The request that is followed hop by hop. */
  followed?: number;
  /** The visitor steps: by events or by steps of the protocol, and along which case, such as `trip 42`. */
  step?: { size: 'event' | 'protocol'; follows: string | null };
  /** The Code panel is open. */
  code?: true;
  /** The id of the variant that is shown, where no setting tells. */
  variant?: string;
  /** The numbers that the user has typed in *Compare*, by id. */
  numbers?: Readonly<Record<string, number>>;
  /** The address, after `#`, of the challenge or lab from which the run of a system was opened. */
  back?: string;
}

const TARGET_LENGTH = LIMITS.nodes * (LIMITS.idLength + 3);
const time = wholeBetween(0, MOMENT_LIMITS.us);
const eventCount = wholeBetween(0, MOST_EVENTS);

export const inputForm = v.strictObject({
  id: idText,
  atUs: time,
  untilUs: v.nullable(wholeBetween(0, 2 * MOMENT_LIMITS.us)),
  action: v.picklist(ACTION_NAMES, 'must be the name of an action'),
  target: textOf(TARGET_LENGTH),
  args: listOf(paramValue, 8, 'values'),
  muted: v.boolean('must be true or false'),
  /** On each setting of a switch of variant: the title of that variant. */
  switchesTo: v.optional(textOf(LIMITS.titleLength)),
});

const branch = v.strictObject({
  id: idText,
  parentId: v.nullable(idText),
  forkAtUs: time,
  title: textOf(LIMITS.titleLength),
  /** Indexes in the list of inputs, from 0. */
  inputs: listOf(wholeBetween(0, MOMENT_LIMITS.inputs - 1), MOMENT_LIMITS.inputs, 'inputs'),
  headUs: time,
});

const bookmark = v.strictObject({
  id: idText,
  branch: idText,
  us: time,
  events: eventCount,
  note: textOf(NOTE_LENGTH),
});

const KNOB = /^[A-Za-z][A-Za-z0-9_-]*\.[A-Za-z][A-Za-z0-9_-]*$/;
export const knobs = v.pipe(
  v.record(
    v.pipe(textOf(2 * LIMITS.idLength), v.regex(KNOB, 'must be a setting such as lb.strategy')),
    paramValue,
    'must be a table of settings and values',
  ),
  v.check(
    (table) => Object.keys(table).length <= MOMENT_LIMITS.knobs,
    `must hold at most ${MOMENT_LIMITS.knobs} settings`,
  ),
);

export const revisionText = v.pipe(textOf(16), v.regex(/^[0-9a-f]*$/, 'must be hexadecimal'));

const selection = v.variant(
  'kind',
  [
    v.strictObject({ kind: v.literal('node'), id: idText }),
    v.strictObject({ kind: v.literal('link'), from: idText, to: idText }),
    v.strictObject({
      kind: v.literal('message'),
      link: wholeBetween(0, 1e6),
      number: wholeBetween(0, Number.MAX_SAFE_INTEGER),
    }),
  ],
  'must be a node, a link or a message',
);

/** The form of a moment in files. All inputs are in one list, and branches refer to them by index. */
export const momentForm = v.strictObject({
  version: v.literal(MOMENT_VERSION),
  /** The id of a lab, `build` for an own system, `code/` and the id of an exercise, or `outages/` and that of an outage. */
  lab: labId,
  scenario: v.optional(v.unknown()),
  program: v.optional(programForm),
  engine: wholeBetween(0, 1e9),
  revision: revisionText,
  knobs,
  seed: wholeBetween(0, 4294967295),
  inputs: listOf(inputForm, MOMENT_LIMITS.inputs, 'inputs'),
  branches: v.pipe(
    listOf(branch, MOMENT_LIMITS.branches, 'branches'),
    v.minLength(1, 'must hold at least one branch'),
  ),
  /** The branch on screen. */
  current: idText,
  bookmarks: listOf(bookmark, MOMENT_LIMITS.bookmarks, 'bookmarks'),
  us: time,
  events: eventCount,
  selection: v.nullable(selection),
  views: listOf(idText, MOMENT_LIMITS.views, 'views'),
  speed: between(0.001, 1000),
  hash: v.nullable(
    v.pipe(v.string('must be a text'), v.regex(/^[0-9a-f]{16}$/, 'must be 16 hexadecimal digits')),
  ),
  beat: v.optional(wholeBetween(0, 3)),
  pressUs: v.optional(time),
  chart: v.optional(
    v.strictObject({ fromUs: time, toUs: wholeBetween(0, 2 * MOMENT_LIMITS.us), columnUs: time }),
  ),
  followed: v.optional(wholeBetween(1, Number.MAX_SAFE_INTEGER)),
  why: v.optional(wholeBetween(0, Number.MAX_SAFE_INTEGER)),
  step: v.optional(
    v.strictObject({
      size: v.picklist(['event', 'protocol'], 'must be event or protocol'),
      follows: v.nullable(textOf(NOTE_LENGTH)),
    }),
  ),
  code: v.optional(v.literal(true, 'must be true')),
  variant: v.optional(idText),
  numbers: v.optional(
    v.pipe(
      v.record(idText, between(0, 1e12), 'must be a table of numbers'),
      v.maxEntries(MOMENT_LIMITS.numbers, `must hold at most ${MOMENT_LIMITS.numbers} numbers`),
    ),
  ),
  back: v.optional(v.pipe(v.string('must be a text'), v.startsWith('/', 'must begin with /'))),
});

/** The type of a moment in files. */
export type WrittenMoment = v.InferOutput<typeof momentForm>;

/**
 * Checks an external moment of any known version. The result is the moment, or one sentence with the problem and its
 * place. The caller must check whether knobs and targets fit the lab. @param whereabouts returns the places of parts
 * in a file
 */
export function checkMoment(content: unknown, whereabouts = NOWHERE): Checked<Moment> {
  const outlaw = outlawProblem(content, 'moment', whereabouts);
  if (outlaw !== null) return { ok: false, problem: outlaw };
  if (typeof content !== 'object' || content === null || Array.isArray(content))
    return { ok: false, problem: 'The moment must be an object.' };
  const current = migrate(content, (content as { version?: unknown }).version, MOMENT_VERSION, {}, 'moment');
  if (!current.ok) return { ok: false, problem: withPlace(current.problem, whereabouts(['version'])) };
  const result = v.safeParse(momentForm, current.value, { abortEarly: true });
  if (!result.success) return { ok: false, problem: describeIssue(result.issues[0], 'moment', whereabouts) };
  const { inputs } = result.output;
  const problems = inputs.map((one, index) => {
    const says = inputProblem(one);
    return says && placed(['inputs', index], says, whereabouts);
  });
  const problem = problems.find((one) => one !== null);
  if (problem !== undefined) return { ok: false, problem };
  return assemble(result.output, whereabouts);
}

/** A sentence on a part of the moment: `inputs.0 of the moment ends before it begins.` */
function placed(path: readonly (string | number)[], says: string, whereabouts: Whereabouts): string {
  return `${path.join('.')} of the moment ${says}${whereabouts(path)}.`;
}

/** The problems with an input that its schema cannot express. */
export function inputProblem({ atUs, untilUs, action, args, switchesTo }: Input): string | null {
  if (switchesTo !== undefined && action !== 'set')
    return `switches the variant, but ${action} is no setting`;
  if (untilUs !== null && untilUs <= atUs) return 'ends before it begins';
  if (untilUs !== null && !isLasting(action)) return `has an end, but ${action} is over at once`;
  const problem = argProblem(action, args);
  return problem === null ? null : `does not fit: ${problem.replace(/\.$/, '')}`;
}

/** Assigns inputs to branches, builds the tree of branches, and checks the scenario. */
function assemble(from: WrittenMoment, whereabouts: Whereabouts): Checked<Moment> {
  const { inputs, branches, current, scenario } = from;
  const scenarioChecked =
    scenario === undefined ? null : checkScenario(scenario, (path) => whereabouts(['scenario', ...path]));
  if (scenarioChecked?.ok === false) return scenarioChecked;
  const wrong = (path: readonly (string | number)[], says: string): Checked<never> => ({
    ok: false,
    problem: placed(path, says, whereabouts),
  });
  if (from.lab === OWN_LAB && !scenarioChecked) return wrong(['scenario'], 'is missing');
  if (from.lab.startsWith(CODE_LAB) !== Boolean(from.program))
    return wrong(['program'], from.program ? 'belongs to an exercise only' : 'is missing');
  if (from.program && scenarioChecked) return wrong(['scenario'], 'does not belong to an exercise');
  const made: MomentBranch[] = [];
  for (const [index, one] of branches.entries()) {
    const path = ['branches', index];
    const missing = one.inputs.find((place) => place >= inputs.length);
    if (missing !== undefined) return wrong(path, `names input ${missing}, which is not there`);
    if (made.some(({ id }) => id === one.id)) return wrong(path, `is the second one called ${one.id}`);
    if (one.parentId !== null && !made.some(({ id }) => id === one.parentId))
      return wrong(path, `left ${one.parentId}, which is no branch before it`);
    const own = one.inputs.map((place) => inputs[place]);
    if (new Set(own.map(({ id }) => id)).size < own.length) return wrong(path, 'has two inputs of one id');
    made.push({ ...one, inputs: own });
  }
  if (!made.some(({ id }) => id === current))
    return wrong(['current'], `is ${current}, which is no branch of it`);
  const { bookmarks } = from;
  const astray = bookmarks.findIndex(({ branch: on }) => !made.some(({ id }) => id === on));
  if (astray >= 0) return wrong(['bookmarks', astray], 'is on no branch of it');
  const log = { branches: made, current, ...(bookmarks.length > 0 ? { bookmarks } : {}) };
  const {
    lab,
    engine,
    revision,
    knobs: turned,
    seed,
    us,
    events,
    selection: selected,
    views,
    speed,
    hash,
  } = from;
  const run = { lab, scenario: scenarioChecked?.value ?? null, engine, revision, knobs: turned, seed };
  return {
    ok: true,
    value: migrateMoment({
      ...run,
      log,
      us,
      events,
      selection: selected,
      views,
      speed,
      hash,
      ...optional(from),
    }),
  };
}
