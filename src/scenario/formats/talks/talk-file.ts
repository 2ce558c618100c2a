/** A talk as it travels in a file or a link: version 2 of the guide file. All its fields are checked. */
import { utf8 } from '../../../kernel/shared/hash';
import * as v from 'valibot';
import { US_PER_S } from '../../../kernel/shared/time';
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
  type Whereabouts,
} from '../checking';
import { migrate } from '../migrate';
import { migrateSlide } from '../migrations/stored-runs';
import { inputForm, inputProblem, MOMENT_LIMITS, momentForm } from '../links/moment';
import { parseInput } from '../../text/read-input';
import { checkScenario, LIMITS } from '../scenarios/schema';
import { shortenScenario } from '../scenarios/shorten';
import type { RunSlide, Talk, TalkSlide } from './talk';
import { CODE_LAB, OWN_LAB, type Scenario } from '../../system/types';

export const TALK_VERSION = 2;

export const TALK_LIMITS = {
  slides: 100,
  /** The simulated time of a slide. */
  seconds: 3_600,
  title: 80,
  subtitle: 200,
  caption: 200,
  notes: 2_000,
  pathParts: 500,
  /** The whole talk as JSON without spaces. */
  bytes: 900_000,
};

/** The panels that a stage can show beside the diagram. */
export const SLIDE_PANELS = ['code', 'controls', 'inspect', 'log', 'charts'] as const;
export type SlidePanel = (typeof SLIDE_PANELS)[number];

const ofMoment = momentForm.entries;
const truth = v.boolean('must be true or false');
const ids = listOf(idText, LIMITS.nodes, 'nodes');
const link = v.strictTuple([idText, idText], 'must be a list of two nodes');
const name = textOf(200);
const notes = v.optional(textOf(TALK_LIMITS.notes));

const openedCards = listOf(
  v.object({
    id: idText,
    shows: v.optional(listOf(textOf(40), 20, 'parts')),
    wide: v.optional(between(0.01, 100)),
    high: v.optional(between(0.01, 100)),
    apart: v.optional(between(0, 2_000)),
    below: v.optional(between(0, 2_000)),
    hasLanes: v.optional(v.literal(true)),
    asOne: v.optional(v.literal(true)),
    isSpare: v.optional(truth),
  }),
  LIMITS.nodes,
  'cards',
);

/** Unknown fields are dropped: a picture only arranges the cards, and a later version may have more to say about that. */
const picture = v.object({
  cards: v.optional(ids),
  isColumn: v.optional(truth),
  columns: v.optional(listOf(wholeBetween(0, LIMITS.nodes), LIMITS.nodes, 'columns')),
  rows: v.optional(listOf(ids, 2, 'rows')),
  crowd: v.optional(ids),
  opened: v.optional(openedCards),
  unused: v.optional(listOf(link, 1_000, 'links')),
  folded: v.optional(ids),
  view: v.optional(v.object({ id: idText, share: between(0, 1), isLeft: v.optional(truth) })),
  beside: v.optional(idText),
});

const pathPart = v.pipe(
  v.strictObject({
    kind: v.picklist(
      ['network', 'queueing', 'work', 'retrying', 'waiting'],
      'must be network, queueing, work, retrying or waiting',
    ),
    node: idText,
    fromUs: between(0, Number.MAX_SAFE_INTEGER),
    toUs: between(0, Number.MAX_SAFE_INTEGER),
  }),
  v.check(({ fromUs, toUs }) => fromUs <= toUs, 'must not end before it starts'),
);
export type SlidePathPart = v.InferOutput<typeof pathPart>;

const titleSlideForm = v.strictObject({
  title: textOf(TALK_LIMITS.title),
  subtitle: v.optional(textOf(TALK_LIMITS.subtitle)),
  notes,
});

const runSlideForm = v.strictObject({
  lab: labId,
  /** An index in the list of scenarios, from 0. */
  scenario: v.optional(wholeBetween(0, TALK_LIMITS.slides)),
  engine: v.optional(ofMoment.engine),
  revision: v.optional(ofMoment.revision),
  knobs: v.optional(ofMoment.knobs),
  variant: ofMoment.variant,
  seed: v.optional(ofMoment.seed),
  inputs: v.optional(
    listOf(
      v.lazy((one) => (typeof one === 'string' ? textOf(2_000) : inputForm)),
      MOMENT_LIMITS.inputs,
      'inputs',
    ),
  ),
  atSec: between(0, TALK_LIMITS.seconds),
  events: v.optional(ofMoment.events),
  hash: v.optional(ofMoment.hash.wrapped),
  caption: textOf(TALK_LIMITS.caption),
  autoCaption: v.optional(truth),
  notes,
  playsOn: v.optional(truth),
  pace: v.optional(ofMoment.speed),
  look: v.optional(
    v.strictObject({
      views: v.optional(ofMoment.views),
      nodes: v.optional(ids),
      link: v.optional(link),
      chart: v.optional(idText),
      cards: v.optional(ids),
      picture: v.optional(picture),
    }),
  ),
  opened: v.optional(openedCards),
  selection: v.optional(ofMoment.selection.wrapped),
  panel: v.optional(v.picklist(SLIDE_PANELS, 'must be code, controls, inspect, log or charts')),
  withholdsCause: v.optional(truth),
  lesson: v.optional(v.strictObject({ step: ofMoment.beat.wrapped, pressUs: ofMoment.pressUs })),
  step: ofMoment.step,
  followed: ofMoment.followed,
  criticalPath: v.optional(listOf(pathPart, TALK_LIMITS.pathParts, 'parts')),
  zoom: ofMoment.chart,
  compare: v.optional(truth),
  numbers: ofMoment.numbers,
  figure: v.optional(textOf(TALK_LIMITS.title)),
  curve: v.optional(
    v.strictObject({
      situation: idText,
      over: v.optional(name),
      figure: v.optional(name),
      lines: v.optional(name),
    }),
  ),
});

const talkForm = v.strictObject({
  faultline: v.literal('guide'),
  version: v.literal(TALK_VERSION),
  title: textOf(TALK_LIMITS.title),
  slides: listOf(v.unknown(), TALK_LIMITS.slides, 'slides'),
  scenarios: v.optional(listOf(v.unknown(), TALK_LIMITS.slides, 'scenarios')),
});

/** The form of files and links: plain data for JSON. Each scenario is written once, and claims for tests are left out. */
export function writeTalk({ title, slides }: Talk): object {
  const scenarios = new Map<string, Scenario>();
  const written = slides.map((slide) => {
    if (!('lab' in slide)) return slide;
    const { scenario } = slide;
    const rest = { ...slide };
    delete rest.shows;
    if (!scenario) return rest;
    const key = JSON.stringify(scenario);
    scenarios.set(key, scenario);
    return { ...rest, scenario: [...scenarios.keys()].indexOf(key) };
  });
  return {
    faultline: 'guide',
    version: TALK_VERSION,
    title,
    slides: written,
    ...(scenarios.size > 0 && { scenarios: [...scenarios.values()].map(shortenScenario) }),
  };
}

const refuse = (problem: string): Checked<never> => ({ ok: false, problem });

/** Checks an external talk. The result is the talk, or one sentence with the problem, its slide and its place. */
export function checkTalk(content: unknown, whereabouts = NOWHERE): Checked<Talk> {
  const outlaw = outlawProblem(content, 'talk', whereabouts);
  if (outlaw !== null) return refuse(outlaw);
  if (typeof content !== 'object' || content === null || Array.isArray(content))
    return refuse('The talk must be an object.');
  const current = migrate(content, (content as { version?: unknown }).version, TALK_VERSION, {}, 'talk');
  if (!current.ok) return refuse(withPlace(current.problem, whereabouts(['version'])));
  const result = v.safeParse(talkForm, current.value, { abortEarly: true });
  if (!result.success) return refuse(describeIssue(result.issues[0], 'talk', whereabouts));
  const bytes = utf8(JSON.stringify(content)).length;
  if (bytes > TALK_LIMITS.bytes)
    return refuse(
      `The talk has ${Math.ceil(bytes / 1000)} kB, and may have at most ${TALK_LIMITS.bytes / 1000} kB.`,
    );
  const scenarios = (result.output.scenarios ?? []).map((one, index) =>
    checkScenario(one, (path) => whereabouts(['scenarios', index, ...path])),
  );
  const slides: TalkSlide[] = [];
  for (const [index, one] of result.output.slides.entries()) {
    const slide = checkSlide(one, scenarios, (path) => whereabouts(['slides', index, ...path]));
    if (!slide.ok) return refuse(`Slide ${index + 1}: ${slide.problem}`);
    slides.push(slide.value);
  }
  return { ok: true, value: { title: result.output.title, slides } };
}

function checkSlide(
  content: unknown,
  scenarios: readonly Checked<Scenario>[],
  whereabouts: Whereabouts,
): Checked<TalkSlide> {
  const form = 'title' in Object(content) ? titleSlideForm : runSlideForm;
  const result = v.safeParse(form, content, { abortEarly: true });
  if (!result.success) return refuse(describeIssue(result.issues[0], 'slide', whereabouts));
  if (!('lab' in result.output)) return { ok: true, value: result.output };
  const { scenario: place, ...slide } = result.output;
  const scenario = place === undefined ? undefined : scenarios.at(place);
  if (scenario?.ok === false) return scenario;
  const lacksScenario = !scenario && (place !== undefined || slide.lab === OWN_LAB);
  const problem = lacksScenario ? 'Its scenario is missing.' : runProblem(slide);
  if (problem !== null) return refuse(withPlace(problem, whereabouts([])));
  return { ok: true, value: migrateSlide({ ...slide, ...(scenario && { scenario: scenario.value }) }) };
}

/** The problems with the run of a slide that its schema cannot express. */
function runProblem({ lab, atSec, inputs = [] }: RunSlide): string | null {
  if (lab.startsWith(CODE_LAB)) return 'An exercise cannot be a slide.';
  for (const [index, one] of inputs.entries()) {
    const read = typeof one === 'string' ? parseInput(one, 'i') : { ok: true as const, value: one };
    if (!read.ok) return read.problem;
    const isLate = read.value.atUs > Math.round(atSec * US_PER_S);
    const says = isLate ? 'is later than the slide' : inputProblem(read.value);
    if (says !== null) return `Input ${index + 1} ${says}.`;
  }
  return null;
}
