/** The three lesson steps of a lab as data: its own trouble, the fix, and what the fix costs. */
import type { KnobValues } from './build';
import type { Measure } from './measure';
import { COUNTED_US, PLAIN_GRID, type StepGrid } from './signals';
import type { Invitation, Lab } from './types';

/** The real seconds after which the window of a figure ends by default. */
export const WATCHED_SEC = 8;

/** A lab opens this far into its run, so that there is something to see at once. */
export const OPENS_AT_SEC = 10;

/** The lab's own press, with which a lesson step is the same each time. */
export function ownPress({ scenario, opensAtSec = OPENS_AT_SEC }: Lab): { seed: number; atSec: number } {
  return { seed: scenario.seed, atSec: opensAtSec + 1 };
}

/** A measure in a window that counts from the press. `broken` names an invariant, and is 1 when it breaks after the press. */
export interface Figure extends Measure<'count' | 'max' | 'last' | 'mean' | 'p95' | 'broken'> {
  /** What is counted, as it stands behind the number: `requests failed`. */
  says: string;
  fromSec?: number;
  /** By default the window ends after eight real seconds at the lab's pace. */
  toSec?: number;
}

/** What a press does to the run. */
export interface Trouble {
  /**
   * In the words of the command line, with times from the press, in tenths of a second. `$leader` is whoever leads at
   * the press, and `$1`, `$2`, … are the others of its group.
   */
  inputs: readonly string[];
  /** The press waits for this, for up to three seconds. */
  when?: { gauge: string; above: number };
}

/**
 * The lab's own words for a lesson step. In sentences `{api}` is a node, and `{#total request|requests}` a number of the run
 * with its words. `{#total.before}` is that of the other run at the same moment; it comes first, and names its setting.
 * `{#figure}` is the figure of the claim, and other names are those of `figures`. A role such as `{$leader}` must stand
 * in the lesson step's inputs. A line has two sentences and at most 130 letters.
 */
export interface LessonStepWords {
  /** The trouble as it stands on its band in the chart: `api stalls`. */
  trouble?: string;
  /** The line while the lesson step plays. It states no outcome, and is true at every moment. */
  during?: string;
  /** The line once the run has borne out the claim. */
  outcome?: string;
  /** Id of the invariant whose break the picture and the line explain. Until the pause, the top bar tells no other. */
  breaks?: string;
  /** Notes for a speaker. */
  notes?: string;
  /** The time from the press at which the outcome is told, and the run pauses. By default the end of the window. */
  atSec?: number;
  /** Ids of the nodes and groups that the lesson step is about, where several systems are drawn. They are outlined. */
  about?: readonly string[];
  /** What this lesson step shows in place of the lab's first picture. */
  picture?: Pick<Lab, 'opening'>;
  /** The names of the two runs, as they stand behind a number: `with LRU`. */
  before?: string;
  now?: string;
}

type Named = Pick<Figure, 'says' | 'metric'>;

/** What the lesson chart draws. */
export interface Counted extends Figure {
  /** The chart's title, where the words behind the number make none. */
  title?: string;
  /** The good outcome, for a chart of its own. `less` is taken off, such as the answers to a thief. */
  opposite?: Named & { less?: string };
  /** Rejections or the like, for the same chart. */
  beside?: Named;
  /** A trouble that acts later than its input is marked when this counter counts: `c1 pauses`. */
  acts?: Named;
}

interface Pressed {
  /** The words on the main button. */
  button: string;
  words?: LessonStepWords;
}

interface Opened {
  /** The knobs that switch the defence off. */
  opening?: KnobValues;
  /** The first picture while the lesson steps are offered, where guides and the released knobs need a wider one. */
  picture?: Pick<Lab, 'opening'>;
  /** The line before the first press. It is true of the opening knobs. */
  invitation?: Invitation;
  /** Notes for a speaker, on the opening. */
  notes?: string;
  /** What differs in the chart from the impact. */
  chart?: Partial<Counted>;
  /** What has happened when an invariant is broken, in the words of the picture, by its id. The main one comes first. */
  broken?: Readonly<Record<string, string>>;
  /** More numbers for the sentences, by name. */
  figures?: Readonly<Record<string, Figure>>;
}

/** A pattern that fixes something. */
export interface FixLesson extends Opened {
  break: Pressed & Trouble;
  /** The opening and the trouble that older links to the steps have, and the inputs of their price. */
  formerly?: Trouble & { opening: KnobValues; price?: Pick<Trouble, 'inputs'> };
  /** `atLeast`: the smallest harm that shows the trouble, where that is not three. */
  impact: Figure & { atLeast?: number };
  /** Other knobs, or the figure of a rival that stands beside the harmed system. */
  cure: Pressed & {
    knobs?: KnobValues;
    rival?: Counted;
    /** The name of the fix, as it stands behind "with" and "without": `a budget`. */
    setting?: string;
    /** The chart's words for the figure of the impact, where the outcome compares that and not the totals. */
    recovery?: string;
  };
  price: Pressed & {
    figure: Figure;
    rival?: Counted;
    /** A second trouble in place of the first; empty for none. Left out, the figure is read in the same two runs. */
    inputs?: readonly string[];
    /** Knobs with which the fix is done wrong. That is compared with the fix done right. */
    pitfall?: KnobValues;
    /** The fix does nothing against the second trouble. */
    isLimit?: true;
    /** Whether the price is a wrong result or an outage, and not a wait, a refusal or more work. Default: see `isCost`. */
    isDamage?: boolean;
    /** What differs in the chart from the figure. */
    chart?: Partial<Counted>;
  };
}

interface ProtocolLessonStep extends Pressed, Trouble {
  /** The name of the step: what happens in it, in two words. */
  title: string;
  figure: Figure;
}

/** A protocol holds, stops holding, and loses a rule. */
export interface ProtocolLesson extends Opened {
  holds: ProtocolLessonStep;
  limit: ProtocolLessonStep;
  rule: ProtocolLessonStep & {
    /** The knobs that break the rule. With `atPress` they are turned then, and else the run begins with them. */
    knobs: KnobValues;
    atPress?: true;
    /** Knobs of the runs with and without the rule. */
    setting?: KnobValues;
  };
}

export type Lesson = FixLesson | ProtocolLesson;

/** One run of a lesson step, and the figure that is read in it. */
export interface Play extends Trouble {
  knobs: KnobValues;
  /** Knobs that are turned at the press. */
  turned?: KnobValues;
  figure: Figure;
  /** It gets the very inputs of this run, at the same microsecond. */
  like?: Play;
}

/** A lesson step as the run that it shows, the run that it is compared with, and what it claims of their figures. */
export interface LessonStep extends Pressed {
  id: 'break' | 'cure' | 'price';
  claim: 'harms' | 'cures' | 'costs' | 'remains' | 'goesOn' | 'stops' | 'isUnsafe';
  now: Play;
  before: Play;
}

export function lessonStepsOf(lesson: Lesson): LessonStep[] {
  return 'impact' in lesson ? ofCure(lesson) : ofProtocol(lesson);
}

/** A first step that lasts no longer than this has short windows. */
const SHORT_STEP = { sec: 2, windowUs: 200_000 };

/** The windows of the signals during a step: they begin at its press. */
export function stepGridOf(lab: Lab, lesson: Lesson, pressUs: number, untilUs: number): StepGrid {
  const [{ words, now }] = lessonStepsOf(lesson);
  const sec = Math.min(words?.atSec ?? Infinity, now.figure.toSec ?? WATCHED_SEC * lab.scenario.pace);
  const { windowUs } = sec <= SHORT_STEP.sec && !lab.hasFewRequests ? SHORT_STEP : PLAIN_GRID;
  return { windowUs, originUs: pressUs - (pressUs % COUNTED_US), untilUs };
}

/** The lesson steps as older links have them; null where they are the same. */
export function formerLesson(lesson: Lesson): Lesson | null {
  if (!('impact' in lesson) || !lesson.formerly) return null;
  const { opening, price, ...trouble } = lesson.formerly;
  return { ...lesson, opening, break: { ...lesson.break, ...trouble }, price: { ...lesson.price, ...price } };
}

function pressed({ button, words }: Pressed): Pressed {
  return { button, words };
}

/**
 * What the chart counts in a run of a lesson step. Null for failed requests, where the figure is no harm or has no course.
 * @param figure the figure of that run
 */
export function countedOf(lesson: Lesson, id: LessonStep['id'], figure: Counted): Counted | null {
  const isCure = 'impact' in lesson;
  const own =
    id === 'price' ? (isCure ? priceChart(lesson) : lesson.chart) : isCure ? lesson.chart : undefined;
  const isRival = isCure && id !== 'break' && figure === lesson[id].rival;
  const says = figure.says.replace(/ (in the last|in|after) ([\d.]+ s|second)$/, '');
  // Words such as "after it is well" are true of the figure's window only.
  const fromSec = says === figure.says ? figure.fromSec : undefined;
  const { metric, stat, opposite, beside } = figure;
  const counted = { says, metric, stat, fromSec, ...(isRival ? opposite && { opposite, beside } : own) };
  return counted.stat !== 'broken' && (isCure || own?.metric !== undefined) ? counted : null;
}

/** The third step keeps what the first two show around their impact. */
function priceChart({ chart: { opposite, beside, acts } = {}, price }: FixLesson): Partial<Counted> {
  return { opposite, beside, acts, ...price.chart };
}

/** Tells whether the figure of a step is a cost, which is amber. Failures, pitfalls and limits are harm, unless the lab says otherwise. */
export function isCost(lesson: Lesson, id: LessonStep['id']): boolean {
  if (id !== 'price' || !('impact' in lesson)) return false;
  const { pitfall, isLimit, isDamage, figure } = lesson.price;
  if (isDamage !== undefined) return !isDamage;
  return !pitfall && !isLimit && !/failed|errors/.test(figure.metric);
}

function ofCure({ opening = {}, break: trouble, impact, cure, price }: FixLesson): LessonStep[] {
  const { inputs, when } = trouble;
  const knobs = { ...opening, ...cure.knobs };
  const broken: Play = { knobs: opening, inputs, when, figure: impact };
  const cured: Play = { knobs, inputs, figure: cure.rival ?? impact, like: broken };
  const [figure, paid] = [price.figure, price.rival ?? price.figure];
  const priced = price.inputs
    ? {
        before: { knobs: price.pitfall ? knobs : opening, inputs: price.inputs, figure },
        now: { knobs: { ...knobs, ...price.pitfall }, inputs: price.inputs, figure: paid },
      }
    : { before: { ...broken, figure }, now: { ...cured, figure: paid } };
  return [
    { id: 'break', ...pressed(trouble), claim: 'harms', now: broken, before: { ...broken, inputs: [] } },
    { id: 'cure', ...pressed(cure), claim: 'cures', now: cured, before: broken },
    { id: 'price', ...pressed(price), claim: price.isLimit ? 'remains' : 'costs', ...priced },
  ];
}

function ofProtocol({ opening = {}, holds, limit, rule }: ProtocolLesson): LessonStep[] {
  const [held, stopped] = [holds, limit].map(({ inputs, when, figure }): Play => ({
    knobs: opening,
    inputs,
    when,
    figure,
  }));
  const kept: Play = {
    knobs: { ...opening, ...rule.setting },
    inputs: rule.inputs,
    when: rule.when,
    figure: rule.figure,
  };
  const lost = rule.atPress
    ? { ...kept, turned: rule.knobs }
    : { ...kept, knobs: { ...kept.knobs, ...rule.knobs } };
  return [
    { id: 'break', ...pressed(holds), claim: 'goesOn', now: held, before: { ...held, inputs: [] } },
    {
      id: 'cure',
      ...pressed(limit),
      claim: 'stops',
      now: stopped,
      before: { ...stopped, inputs: holds.inputs },
    },
    { id: 'price', ...pressed(rule), claim: 'isUnsafe', now: lost, before: kept },
  ];
}
