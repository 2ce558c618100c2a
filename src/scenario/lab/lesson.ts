/**
 * The types in which a lab declares its lesson, and the functions that turn it into runs. A lesson has three steps: for
 * a pattern a failure, its fix and the trade-off (`FixLesson`); for a protocol a fault that it tolerates, one that
 * stops it, and a rule that it needs (`ProtocolLesson`). `labs/retries/lesson.ts` is an example.
 *
 * The user starts each step with a button. That instant is the *press*: the times of a step are simulated seconds after
 * it. Each step compares one number, its *figure*, between two runs. `run/lesson/judge.ts` checks the result.
 */
import type { KnobValues } from '../model/build';
import type { Measure } from './measure';
import { COUNTED_US, PLAIN_GRID, type StepGrid } from './signals';
import type { Invitation, Lab } from './types';
import type { ExpectedFailure, SettingDiagram, Variants } from './variants';

/** The default length of a figure's window, in wall-clock seconds at the lab's pace. */
export const WATCHED_SEC = 8;

/** By default a fault waits at most this many simulated seconds for its condition. */
export const GAUGE_WAIT_SEC = 3;

/** A lab opens this many simulated seconds into its run, so that there is something to see at once. */
export const OPENS_AT_SEC = 10;

/** The default seed and press time of a lab, which make a lesson step reproducible. */
export function ownPress({ scenario, opensAtSec = OPENS_AT_SEC }: Lab): { seed: number; atSec: number } {
  return { seed: scenario.seed, atSec: opensAtSec + 1 };
}

/**
 * A metric, aggregated over a window after the press. With the stat `broken`, `metric` is the id of an invariant, and
 * the value is 1 if that invariant is violated after the press.
 */
export interface Figure extends Measure<'count' | 'max' | 'last' | 'mean' | 'p95' | 'broken'> {
  /** The label that follows the number: `requests failed`. */
  says: string;
  /** The start of the window. Default: the press. */
  fromSec?: number;
  /** The end of the window. Default: `WATCHED_SEC` times the lab's pace. */
  toSec?: number;
}

/** The faults and other inputs that a lesson step injects. */
export interface Trouble {
  /**
   * In the syntax of the command line, such as `0s..2s slow api 1000`. Times are relative to the press, in multiples of
   * 0.1 s. `$leader` is the leader at the press, and `$1`, `$2`, … are the other nodes of its group.
   */
  inputs: readonly string[];
  /**
   * Delays the inputs until this gauge is above the value, for at most `withinSec` or `GAUGE_WAIT_SEC`. With `rises`,
   * it must also have just risen, so that the inputs meet the start of what it counts.
   */
  when?: { gauge: string; above: number; rises?: true; withinSec?: number };
}

/**
 * The narration of a lesson step, and other options for its presentation. A narration has two sentences and at most 130
 * characters. It may contain these placeholders:
 * - `{api}`: a node. A role such as `{$leader}` must also occur in the step's inputs.
 * - `{#total request|requests}`: a number from the run, with its singular and plural label. `{#figure}` is the step's
 *   figure, and other names are keys of `figures`.
 * - `{#total.before}`: the same number in the comparison run at the same time. Put it first, and name its setting:
 *   `{#total.before without a budget}, {#total with it}`.
 */
export interface LessonStepWords {
  /** The label of the fault's band in the chart: `api stalls`. */
  trouble?: string;
  /** The narration while the step plays. It must be true at every moment, so it states no outcome. */
  during?: string;
  /** The narration once the run has confirmed the step's claim. */
  outcome?: string;
  /** The id of the invariant whose violation the step explains. Until the pause, the top bar reports no other. */
  breaks?: string;
  /** Speaker notes for presentation mode. */
  notes?: string;
  /** When the outcome is shown and the run pauses. Default: the end of the figure's window. */
  atSec?: number;
  /** The cards and view that this step shows, in place of the lab's `opening`. */
  picture?: Pick<Lab, 'opening'>;
  /** The labels that follow a number from the comparison run (`before`) and the shown run (`now`): `with LRU`. */
  before?: string;
  now?: string;
}

type Named = Pick<Figure, 'says' | 'metric'>;

/** A figure with the options for drawing it in the lesson's chart. */
export interface Counted extends Figure {
  /** The title of the chart, if `says` does not make a good one. */
  title?: string;
  /** Outside the lesson's steps, a count is divided by that of these counters. With the label `%` it is in percent. */
  per?: string;
  /** Outside the lesson's steps it is charted as a cost of the pattern, not as damage. */
  isCost?: true;
  /** The successes, drawn in a separate chart. The metric `less` is subtracted, such as responses to an attacker. */
  opposite?: Named & { less?: string };
  /** A second series for the chart of `opposite`, such as rejections. */
  beside?: Named;
  /**
   * For a fault that takes effect later than its input: the chart marks when this counter first counts (`c1 pauses`).
   */
  acts?: Named;
}

/** What every lesson step has. */
interface Pressed {
  /** The label of the button that starts the step. */
  button: string;
  words?: LessonStepWords;
}

/** What both types of lesson have: the state in which the lab opens, and options for all three steps. */
interface Opened {
  /**
   * The knob values with which the lab opens. They choose sizes and pace. They hold no correction of the model, and
   * turn off no safeguard but the one that the lesson teaches.
   */
  opening?: KnobValues;
  /** Those of every variant, or of the opening in a lab without variants. */
  expectedFailures?: readonly ExpectedFailure[];
  /** The variants of the pattern, whose settings apply on top of `opening`. */
  variants?: Variants;
  /** Diagrams for settings outside the toolbar's menu or switch. The first that applies replaces any other. */
  diagrams?: readonly SettingDiagram[];
  /**
   * The cards and view shown during the lesson, if the lab's `opening` has to show more for guides and released knobs.
   */
  picture?: Pick<Lab, 'opening'>;
  /** The narration before the first step. It must be true with the knob values of `opening`. */
  invitation?: Invitation;
  /** Speaker notes for the opening slide. */
  notes?: string;
  /** Overrides for the chart, which by default draws the figure `impact`. */
  chart?: Partial<Counted>;
  /** By invariant id, what a violation means in this lab: `A customer was charged twice`. List the main one first. */
  broken?: Readonly<Record<string, string>>;
  /** More figures for placeholders in the narration, by name. */
  figures?: Readonly<Record<string, Figure>>;
}

/** The lesson of a pattern: a failure (`break`), its fix (`cure`), and the trade-off (`price`). */
export interface FixLesson extends Opened {
  /** Step 1: injects the fault, and compares the run with a baseline without it. */
  break: Pressed & Trouble;
  /** The damage that the fault does. `atLeast` is the smallest value that counts as a failure; default 3. */
  impact: Figure & { atLeast?: number };
  /**
   * Step 2: the same fault with the fix. The fix is either other `knobs`, or a second system that runs beside the
   * failing one, and whose figure is `rival`.
   */
  cure: Pressed & {
    knobs?: KnobValues;
    rival?: Counted;
    /** The name of the fix, as it follows "with" and "without": `a budget`. */
    setting?: string;
    /** The fix is one switch, and the lab's first shown function does not run without it. The Code panel says so. */
    startsCode?: true;
    /** The chart's label for the figure `impact`. Set it if the outcome compares that figure and not the totals. */
    recovery?: string;
  };
  /** Step 3: a figure that is worse with the fix. `rival` is the same figure for the second system, if there is one. */
  price: Pressed & {
    figure: Figure;
    rival?: Counted;
    /**
     * Inputs that replace those of step 1; empty for no fault. If omitted, the figure is read from the runs of step 2.
     */
    inputs?: readonly string[];
    /** Knob values for both runs of these `inputs`. */
    knobs?: KnobValues;
    /** Knob values that misconfigure the fix. The step then compares them with the correct fix. */
    pitfall?: KnobValues;
    /** The step shows a limit and not a cost: the fix does not help against these inputs. */
    isLimit?: true;
    /** True for a wrong result or an outage; false for latency, rejections or extra work. Default: see `isCost`. */
    isDamage?: boolean;
    /** Overrides for the chart, which by default draws `figure`. */
    chart?: Partial<Counted>;
  };
}

interface ProtocolLessonStep extends Pressed, Trouble {
  /** The title of the step: what happens in it, in two words. */
  title: string;
  figure: Figure;
}

/** The lesson of a protocol. */
export interface ProtocolLesson extends Opened {
  /** Step 1: under a fault that it tolerates, the protocol makes progress (the figure is above 0) and stays safe. */
  holds: ProtocolLessonStep;
  /** Step 2: under a worse fault it makes no progress (the figure is 0), but stays safe. */
  limit: ProtocolLessonStep;
  /** Step 3: without one of its rules it is unsafe. The figure is above 0 without the rule, and 0 with it. */
  rule: ProtocolLessonStep & {
    /**
     * The knob values that disable the rule. They apply from the start of the run, or with `atPress` from the press.
     */
    knobs: KnobValues;
    atPress?: true;
    /** The label of the toolbar's switch, in a lab without variants: `Total order`. */
    name?: string;
    /** Knob values for both runs, with and without the rule. */
    setting?: KnobValues;
  };
}

export type Lesson = FixLesson | ProtocolLesson;

/** One of the two runs of a lesson step, and the figure that is measured in it. */
export interface Play extends Trouble {
  knobs: KnobValues;
  /** Knob values that are set at the press. */
  turned?: KnobValues;
  figure: Figure;
  /** Another run whose inputs this one repeats exactly, at the same microsecond. */
  like?: Play;
}

/**
 * A lesson step in the form that is run: the shown run (`now`), the comparison run (`before`), and the claim about
 * their figures. A protocol's steps have the same three ids as a pattern's.
 */
export interface LessonStep extends Pressed {
  id: 'break' | 'cure' | 'price';
  claim: 'harms' | 'cures' | 'costs' | 'remains' | 'goesOn' | 'stops' | 'isUnsafe';
  now: Play;
  before: Play;
}

/** The lesson as plain data, which a worker can get. The situations of *Compare* are functions. */
export function withoutSituations(lesson: Lesson): Lesson {
  return lesson.variants ? { ...lesson, variants: { ...lesson.variants, situations: [] } } : lesson;
}

export function lessonStepsOf(lesson: Lesson): LessonStep[] {
  return 'impact' in lesson ? ofCure(lesson) : ofProtocol(lesson);
}

/** If the first step lasts at most `sec`, the charts aggregate over windows of `windowUs`. */
const SHORT_STEP = { sec: 2, windowUs: 200_000 };

/** The aggregation windows of the charts during a step, aligned to its press. */
export function stepGridOf(lab: Lab, lesson: Lesson, pressUs: number, untilUs: number): StepGrid {
  const [{ words, now }] = lessonStepsOf(lesson);
  const sec = Math.min(words?.atSec ?? Infinity, now.figure.toSec ?? WATCHED_SEC * lab.scenario.pace);
  const { windowUs } = sec <= SHORT_STEP.sec && !lab.hasFewRequests ? SHORT_STEP : PLAIN_GRID;
  return { windowUs, originUs: pressUs - (pressUs % COUNTED_US), untilUs };
}

function pressed({ button, words }: Pressed): Pressed {
  return { button, words };
}

/**
 * What the lesson's chart draws for one run of a step. Null selects the default chart: for a figure that is an
 * invariant, which has no time series, and for a protocol whose `chart` names no metric.
 * @param figure the figure of that run
 */
export function countedOf(lesson: Lesson, id: LessonStep['id'], figure: Counted): Counted | null {
  const isCure = 'impact' in lesson;
  const own =
    id === 'price' ? (isCure ? priceChart(lesson) : lesson.chart) : isCure ? lesson.chart : undefined;
  const isRival = isCure && id !== 'break' && figure === lesson[id].rival;
  const says = figure.says.replace(/ (in the last|in|after) ([\d.]+ s|second)$/, '');
  // A label that was not shortened, such as "… after it is well", is true only from the start of the figure's window.
  const fromSec = says === figure.says ? figure.fromSec : undefined;
  const { metric, stat, opposite, beside } = figure;
  const counted = { says, metric, stat, fromSec, ...(isRival ? opposite && { opposite, beside } : own) };
  return counted.stat !== 'broken' && (isCure || own?.metric !== undefined) ? counted : null;
}

/** The chart of the third step inherits `opposite`, `beside` and `acts` from that of the first two. */
function priceChart({ chart: { opposite, beside, acts } = {}, price }: FixLesson): Partial<Counted> {
  return { opposite, beside, acts, ...price.chart };
}

/**
 * Whether a step's figure is a cost (drawn in amber) and not damage. Only a trade-off can be a cost. Failed requests,
 * pitfalls and limits are damage, unless `isDamage` says otherwise.
 */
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
        before: {
          knobs: { ...(price.pitfall ? knobs : opening), ...price.knobs },
          inputs: price.inputs,
          figure,
        },
        now: { knobs: { ...knobs, ...price.knobs, ...price.pitfall }, inputs: price.inputs, figure: paid },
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
