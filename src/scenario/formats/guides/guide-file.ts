/** A guide that somebody has made, as it travels in a file or a link. All its fields are checked. */
import * as v from 'valibot';
import type { Checked } from '../../../patterns/reading/checked';
import {
  between,
  describeIssue,
  idText,
  labId,
  listOf,
  NOWHERE,
  outlawProblem,
  textOf,
  wholeBetween,
  withPlace,
} from '../checking';
import { stopUs, type Guide, type Stop } from './guide';
import { migrate } from '../migrate';
import { migrateGuide } from '../migrations/stored-runs';
import { knobs, MOMENT_LIMITS, revisionText, type Moment } from '../links/moment';
import { checkScenario } from '../scenarios/schema';
import { shortenScenario } from '../scenarios/shorten';
import { parseInput } from '../../text/read-input';

export const GUIDE_VERSION = 1;

export const GUIDE_LIMITS = {
  stops: 60,
  answers: 9,
  facts: 12,
  seconds: 3_600,
  title: 80,
  caption: 200,
  text: 400,
  notes: 2_000,
  aims: 8,
};

/** A guide with the scenario that it was made for, named as a moment names it. */
export type OwnGuide = Pick<Moment, 'lab' | 'scenario' | 'engine' | 'revision'> &
  Omit<Guide, 'id'> & {
    /** The guide as it was read, if it is of an older engine revision. Results of that time name it by its mark. */
    stored?: OwnGuide;
  };

const said = (length: number) => v.pipe(textOf(length), v.regex(/\S/, 'must not be empty'));
const seconds = between(0, GUIDE_LIMITS.seconds);
const bound = v.optional(between(-1e15, 1e15));
const truth = v.boolean('must be true or false');
const inputText = said(2_000);

const FACTS = {
  metric: v.strictObject({
    metric: said(120),
    stat: v.picklist(
      ['count', 'rate', 'mean', 'p50', 'p99', 'now'],
      'must be count, rate, mean, p50, p99 or now',
    ),
    fromSec: v.optional(seconds),
    atLeast: bound,
    atMost: bound,
  }),
  promise: v.strictObject({ promise: said(120), held: truth }),
  mode: v.strictObject({ node: idText, machine: v.optional(said(120)), mode: said(120) }),
  up: v.strictObject({ node: idText, up: truth }),
  isRight: v.strictObject({ isRight: truth }),
};

/** The kind is chosen first, so that a refusal names the field that is wrong. */
const fact = v.lazy(
  (content) => Object.entries(FACTS).find(([field]) => field in Object(content))?.[1] ?? FACTS.metric,
);
const facts = v.pipe(
  listOf(fact, GUIDE_LIMITS.facts, 'facts'),
  v.minLength(1, 'must hold at least one fact'),
);
const answer = v.strictObject({ text: said(GUIDE_LIMITS.title), node: v.optional(idText), when: facts });

const aim = v.pipe(
  v.strictObject({
    says: said(GUIDE_LIMITS.caption),
    metric: v.pipe(
      said(120),
      v.regex(/^[^*]*\*?[^*]*\*?[^*]*$/, 'must hold at most two stars'),
      v.regex(/^([\w.*-]|\{[\w,-]+\})+$/, 'must be a name such as queue.losses'),
    ),
    stat: v.picklist(
      ['failed', 'count', 'last', 'mean', 'p95', 'broken'],
      'must be failed, count, last, mean, p95 or broken',
    ),
    atLeast: bound,
    atMost: bound,
  }),
  v.check(({ atLeast, atMost }) => (atLeast ?? atMost) !== undefined, 'must have atLeast or atMost'),
);

const goal = v.strictObject({
  says: said(GUIDE_LIMITS.caption),
  fromSec: seconds,
  aims: v.pipe(listOf(aim, GUIDE_LIMITS.aims, 'aims'), v.minLength(1, 'must hold at least one aim')),
  knobs: v.optional(
    v.pipe(
      listOf(said(120), MOMENT_LIMITS.knobs, 'settings'),
      v.minLength(1, 'must hold at least one setting'),
    ),
  ),
  most: v.optional(wholeBetween(1, MOMENT_LIMITS.knobs)),
});

const stop = v.strictObject({
  run: v.optional(
    v.strictObject({
      knobs: v.optional(knobs),
      seed: v.optional(wholeBetween(0, 4294967295)),
      inputs: v.optional(listOf(inputText, MOMENT_LIMITS.inputs, 'inputs')),
    }),
  ),
  atSec: seconds,
  caption: said(GUIDE_LIMITS.caption),
  text: v.optional(textOf(GUIDE_LIMITS.text)),
  look: v.optional(
    v.strictObject({
      views: v.optional(listOf(idText, MOMENT_LIMITS.views, 'views')),
      nodes: v.optional(listOf(idText, 20, 'nodes')),
      link: v.optional(v.strictTuple([idText, idText], 'must be a list of two nodes')),
      chart: v.optional(idText),
    }),
  ),
  step: v.optional(
    v.union([v.literal(true), said(GUIDE_LIMITS.title)], 'must be true, or the name of a case'),
  ),
  pace: v.optional(between(0.001, 1000)),
  task: v.optional(v.strictObject({ says: said(GUIDE_LIMITS.caption), does: inputText })),
  question: v.optional(
    v.strictObject({
      asks: said(GUIDE_LIMITS.caption),
      answers: v.pipe(
        listOf(answer, GUIDE_LIMITS.answers, 'answers'),
        v.minLength(2, 'must hold at least two answers'),
      ),
    }),
  ),
  goal: v.optional(goal),
  notes: v.optional(textOf(GUIDE_LIMITS.notes)),
});

/** The parts of the form that a result's copy of its questions shares. */
export const SLIDE_FORMS = { metricFact: FACTS.metric, fact, stop };

export const guideForm = v.strictObject({
  faultline: v.literal('guide'),
  version: v.literal(GUIDE_VERSION),
  lab: labId,
  engine: wholeBetween(0, 1e9),
  revision: revisionText,
  title: said(GUIDE_LIMITS.title),
  stops: v.pipe(listOf(stop, GUIDE_LIMITS.stops, 'stops'), v.minLength(1, 'must hold at least one slide')),
  scenario: v.optional(v.unknown()),
});

/** The form of files and links: plain data for JSON, in a fixed order. */
export function writeGuide({ lab, engine, revision, title, stops, scenario }: OwnGuide): object {
  return {
    faultline: 'guide',
    version: GUIDE_VERSION,
    lab,
    engine,
    revision,
    title,
    stops,
    ...(scenario && { scenario: shortenScenario(scenario) }),
  };
}

/** Checks an external guide. The result is the guide, or one sentence with the problem and its place. */
export function checkGuide(content: unknown, whereabouts = NOWHERE): Checked<OwnGuide> {
  const outlaw = outlawProblem(content, 'guide', whereabouts);
  if (outlaw !== null) return { ok: false, problem: outlaw };
  if (typeof content !== 'object' || content === null || Array.isArray(content))
    return { ok: false, problem: 'The guide must be an object.' };
  const current = migrate(content, (content as { version?: unknown }).version, GUIDE_VERSION, {}, 'guide');
  if (!current.ok) return { ok: false, problem: withPlace(current.problem, whereabouts(['version'])) };
  const result = v.safeParse(guideForm, current.value, { abortEarly: true });
  if (!result.success) return { ok: false, problem: describeIssue(result.issues[0], 'guide', whereabouts) };
  const { lab, engine, revision, title, stops, scenario } = result.output;
  for (const [index, one] of stops.entries()) {
    const says = stopProblem(one, stops.at(index + 1));
    if (says !== null)
      return {
        ok: false,
        problem: withPlace(`Slide ${index + 1} ${says}`, whereabouts(['stops', index])),
      };
  }
  const own =
    scenario === undefined ? null : checkScenario(scenario, (path) => whereabouts(['scenario', ...path]));
  if (own?.ok === false) return own;
  return {
    ok: true,
    value: migrateGuide({ lab, engine, revision, title, stops, scenario: own?.value ?? null }),
  };
}

/** The problems with a stop that its schema cannot express. */
export function stopProblem(one: Stop, next: Stop | undefined): string | null {
  const { run, task, question } = one;
  for (const words of [...(run?.inputs ?? []), ...(task ? [`0s ${task.does}`] : [])]) {
    const input = parseInput(words, 'i');
    if (!input.ok) return `cannot be read: ${input.problem}`;
  }
  if (one.goal && (task ?? question)) return `has a goal, so it cannot have a ${task ? 'task' : 'question'}`;
  if (one.goal && one.goal.fromSec >= one.atSec) return 'has a goal whose fromSec is not before the slide';
  const aheadUs = next && !next.run ? stopUs(next) - stopUs(one) : 0;
  if (aheadUs < 0) return 'is later than the next slide of its run';
  if (aheadUs > 0 || !(task ?? question)) return null;
  return `has a ${task ? 'task' : 'question'}, so a later slide of the same run must follow it`;
}
