/** The copy of its guide that a result carries: the runs, questions, tasks and goals, without captions or looks. */
import * as v from 'valibot';
import type { Checked } from '../../../patterns/reading/checked';
import type { Scenario } from '../../system/types';
import { describeIssue, idText, listOf, textOf } from '../checking';
import { runStartOf, type Fact, type Stop } from '../guides/guide';
import { GUIDE_LIMITS, guideForm, SLIDE_FORMS, stopProblem, type OwnGuide } from '../guides/guide-file';
import { MOMENT_LIMITS, revisionText } from '../links/moment';
import { migrateGuide } from '../migrations/stored-runs';
import { checkScenario } from '../scenarios/schema';
import { shortenScenario } from '../scenarios/shorten';
import { MOST_ACTS } from './guide-result';
import { systemDigits } from './questions';

const { metricFact, fact, stop } = SLIDE_FORMS;
const label = textOf(GUIDE_LIMITS.caption);
const inputs = listOf(textOf(2_000), MOMENT_LIMITS.inputs, 'inputs');

/** Only the guides of labs have shares. */
const share = v.strictObject({ ...metricFact.entries, over: listOf(label, GUIDE_LIMITS.facts, 'metrics') });
const facts = listOf(
  v.lazy((content) => ('over' in Object(content) ? share : fact)),
  GUIDE_LIMITS.facts,
  'facts',
);
const answers = listOf(v.strictObject({ text: label, when: facts }), GUIDE_LIMITS.answers, 'answers');
const acts = listOf(v.strictObject({ title: label, inputs }), MOST_ACTS, 'acts');

const slideForm = v.strictObject({
  ...v.pick(stop, ['run', 'atSec', 'task', 'goal']).entries,
  question: v.optional(v.strictObject({ asks: label, answers })),
  inputs: v.optional(inputs),
  onCall: v.optional(v.strictObject({ untilSec: stop.entries.atSec, over: facts, acts })),
});

const carriedForm = v.strictObject({
  ...v.pick(guideForm, ['lab', 'engine', 'revision', 'title', 'scenario']).entries,
  id: v.optional(idText),
  system: v.optional(revisionText),
  stops: v.pipe(listOf(slideForm, GUIDE_LIMITS.stops, 'slides'), v.minLength(1, 'must hold a slide')),
});

const withoutWording = (all: readonly Fact[]): object[] => all.map((one) => ({ ...one, says: undefined }));

function writeSlide(
  { run, atSec, task, question, goal, inputs, onCall }: Stop,
  isRunNeeded: boolean,
): object {
  return {
    run: run && (isRunNeeded ? run : {}),
    atSec,
    task,
    question: question && {
      asks: question.asks,
      answers: question.answers.map(({ text, when }) => ({ text, when: withoutWording(when) })),
    },
    goal,
    inputs: isRunNeeded ? inputs : undefined,
    onCall: onCall && {
      untilSec: onCall.untilSec,
      over: withoutWording(onCall.over),
      acts: onCall.acts.map((act) => ({ title: act.title, inputs: act.inputs })),
    },
  };
}

/**
 * Plain data for JSON.
 * @param id that of a lab's guide
 * @param withSystem an own system is part of it, and not only named by its digits
 */
export function writeCarriedGuide(guide: OwnGuide, id: string | null, withSystem: boolean): object {
  const { lab, engine, revision, title, stops, scenario } = guide;
  const runOf = (index: number): number => runStartOf({ id: '', title, stops }, index);
  const isAskedFrom = (from: number): boolean =>
    stops.some(
      ({ question, task, goal, onCall }, index) =>
        index >= from && runOf(index) === runOf(from) && (question ?? task ?? goal ?? onCall) !== undefined,
    );
  return {
    lab,
    id: id ?? undefined,
    engine,
    revision,
    title,
    stops: stops.map((one, index) => writeSlide(one, isAskedFrom(index))),
    ...(scenario && { system: systemDigits(scenario) }),
    // Judging a guide never runs code that a student has sent.
    ...(scenario && withSystem && !scenario.programs && { scenario: shortenScenario(scenario) }),
  };
}

function readSlide({ onCall, ...slide }: v.InferOutput<typeof slideForm>, index: number): Stop {
  return {
    ...slide,
    caption: `Slide ${index + 1} of the guide, as far as the result holds it.`,
    onCall: onCall && {
      untilSec: onCall.untilSec,
      symptoms: [],
      explains: '',
      over: onCall.over.map((one) => ({ ...one, says: '' })),
      acts: onCall.acts.map((act) => ({ ...act, says: '', ends: false, shows: [] })),
    },
  };
}

const NO_SYSTEM = 'its system is not in the link. Add the file of a guide with that system.';

function readSystem(digits: string, carried: unknown, known: readonly OwnGuide[]): Checked<Scenario> {
  const found = known
    .flatMap(({ scenario, stored }) => [scenario ?? [], stored?.scenario ?? []].flat())
    .find((scenario) => systemDigits(scenario) === digits);
  if (found) return { ok: true, value: found };
  const read = carried === undefined ? null : checkScenario(carried);
  return read && !(read.ok && read.value.programs) ? read : { ok: false, problem: NO_SYSTEM };
}

/**
 * Checks the guide that a result carries, and brings it to the terms of today.
 * @param known guides that may have its own system
 */
export function checkCarriedGuide(
  content: unknown,
  known: readonly OwnGuide[],
): Checked<{ guide: OwnGuide; id: string | null }> {
  const read = v.safeParse(carriedForm, content, { abortEarly: true });
  if (!read.success) return { ok: false, problem: describeIssue(read.issues[0], 'guide in it') };
  const { id = null, system, scenario: carriedSystem, ...fields } = read.output;
  const stops = fields.stops.map(readSlide);
  for (const [index, one] of stops.entries()) {
    const problem = stopProblem(one, stops.at(index + 1));
    if (problem !== null) return { ok: false, problem: `slide ${index + 1} of the guide in it ${problem}.` };
  }
  const scenario = system === undefined ? null : readSystem(system, carriedSystem, known);
  if (scenario?.ok === false) return scenario;
  return {
    ok: true,
    value: { id, guide: migrateGuide({ ...fields, stops, scenario: scenario?.value ?? null }) },
  };
}
