/**
 * The variants of a lab's pattern, such as its rate-limiting algorithms. The variant of a run is not stored: it follows
 * from the settings, however they were reached. `labs/rate-limiting/variants.ts` is an example.
 */
import type { ParamValue } from '../../kernel/shared/params';
import type { KnobValues } from '../model/build';
import { countedOf, lessonStepsOf, type Counted, type Lesson, type Trouble } from './lesson';
import type { SignalChartId } from './signals';
import type { SituationTemplate } from './situation-template';
import type { Source, VariantException } from './situations';
import type { Lab, Opening } from './types';

/** By knob: its one value, a list of allowed values, or a lower bound. All must hold. */
export type KnobConditions = Readonly<Record<string, ParamValue | readonly ParamValue[] | { above: number }>>;

/** Gives the value of a knob, also of one that has its default. */
export type KnobReader = (target: string) => ParamValue | undefined;

/** The inputs that test a variant, with the label of their button. All begin at `0s`. */
export interface VariantFault extends Trouble {
  button: string;
}

export interface SettingDiagram {
  when: KnobConditions;
  diagram: Opening;
  /** What the lab's chart draws beside it. */
  figure?: Counted;
  /** Default: that of the variant with this diagram, or else of the variant that the settings select. */
  unused?: Variant['unused'];
}

/** A variant or a setting, as far as it leaves parts of the lab out. */
export type Omissions = Pick<Variant, 'unused' | 'stepping'>;

/** A variant or a setting, as far as it decides on the lab's chart. */
export interface ChartedChoice extends Pick<Variant, 'figure' | 'metric'> {
  /** The chart that comes first whatever happens, and the moment after which the lab's chart counts. */
  first?: { id: 'lesson' | SignalChartId; sinceUs?: number };
}

/** What a crash or an isolation does to a variant, because that is its lesson. `labs/opening-law.test.ts` checks it. */
export interface ExpectedFailure {
  /** Ids of violated invariants, or what lasts beyond a minute after healing: `errors`, `pending` (requests). */
  of: readonly string[];
  /** The nodes or groups whose faults cause it. Default: any. */
  after?: readonly string[];
  why: string;
}

export interface Variant {
  /** Its name in addresses and on the command line: `leaky-bucket`. */
  id: string;
  /** Its usual name: `Leaky bucket`. */
  title: string;
  /** How it works, in one sentence of at most 110 characters. It is true of all settings that select the variant. */
  summary: string;
  /** How it works, in at most 34 characters, for exports of *Compare*: `Sends again at once.` `{api.workers}` is a setting's value. */
  brief?: string;
  /** Other names by which a search finds it. */
  keywords?: readonly string[];
  /** The settings that differ from the lesson's `opening`. A running system gets them in this order. */
  knobs: KnobValues;
  /** Targets among `knobs` that mean something else in its siblings. In *Compare*, nothing changes them in its row. */
  keeps?: readonly string[];
  /** The settings by which it is recognised; default: `knobs`. Without any, only its id selects it. */
  when?: KnobConditions;
  /** A switch to or from it replays the run, although its settings could change during one. */
  restarts?: true;
  /** Default: the lesson's diagram. */
  diagram?: Opening;
  /**
   * The nodes that only other variants use, and views that show only them. Controls and narration leave both out.
   * `machines` has the ids of state machines that its own nodes run only in other variants.
   */
  unused?: { nodes: readonly string[]; views: readonly string[]; machines?: readonly string[] };
  /** The layout for single-stepping. Default: the lab's. */
  stepping?: Opening;
  /** Default: the `fault` of the menu, or else that of the lesson's first step. */
  fault?: VariantFault;
  /** The metric of the lab's figure, where this variant counts the same thing on other nodes. */
  metric?: string;
  /** What the lab's chart draws, where the lab's figure says little about this variant. */
  figure?: Counted;
  /** The names of its functions among the lab's `code`. The Code panel hides those that only other variants have. */
  code?: readonly string[];
  /**
   * Where variants have nodes of their own: by role, its node or group, as in `{ coordinator: 'broker' }`. In *Compare*,
   * a fault or a setting that names the node of one variant reaches the node with that role in each of the others.
   */
  roles?: Readonly<Record<string, string>>;
  /**
   * Its row in *Compare*, the story and the manual all show this advice. `says` completes “Choose it when …” in at most
   * 42 characters: `errors are rare, and load is low`. Only a baseline and a bug may have none.
   */
  chooseWhen?: { says: string; source: Source };
  /** The source that calls it the field's usual choice. At most one variant of a lab has one. */
  usual?: Source;
  /** Ids of the variants whose settings it combines. It may beat them everywhere, so it needs no cost. */
  combines?: readonly string[];
  exception?: VariantException;
  /** Ids of the lab's invariants that it does not promise. Their violations are told, but do not cost it a mark. */
  waives?: readonly string[];
  expectedFailures?: readonly ExpectedFailure[];
  /** It shows several others at once, and so has no row in *Compare*. */
  isCombined?: true;
}

export interface Variants<Column = SituationTemplate> {
  /** The label of the menu: `Algorithm`. */
  title: string;
  /** In the order of the menu. The lesson opens with the first. The second is its fix, or lacks a protocol's rule. */
  list: readonly Variant[];
  /** The heading of *Compare*: `Which retry policy copes best?` */
  question: string;
  /** The two to five columns of *Compare*. */
  situations: readonly Column[];
  /** Targets of settings without which the figures mean little, such as a rate limit. *Compare* names their values. */
  given?: readonly string[];
  /** The lab's figure outside the lesson's steps, where `impact` fits only the lesson's fault. */
  figure?: Counted;
  /** The fault that tests them, where that of the lesson's first step does not tell them apart. */
  fault?: VariantFault;
  /** What the menu says while the settings select no variant. */
  otherTitle?: string;
}

export function conditionsOf({ when, knobs }: Variant): KnobConditions {
  return when ?? knobs;
}

export function meetsCondition(condition: KnobConditions[string], value: ParamValue | undefined): boolean {
  if (typeof condition !== 'object') return value === condition;
  return 'above' in condition ? Number(value) > condition.above : condition.some((one) => one === value);
}

function unmetTargets(conditions: KnobConditions, valueOf: KnobReader): string[] {
  return Object.entries(conditions).flatMap(([target, condition]) =>
    meetsCondition(condition, valueOf(target)) ? [] : target,
  );
}

export function meetsConditions(conditions: KnobConditions, valueOf: KnobReader): boolean {
  return unmetTargets(conditions, valueOf).length === 0;
}

/** Whether no setting tells the variant apart, so that runs, links and slides have to carry its id. */
export function needsId(variant: Variant): boolean {
  return Object.keys(conditionsOf(variant)).length === 0;
}

/** The variant that the settings select, or the id where they cannot decide; undefined for other settings. */
export function variantOf({ variants }: Lesson, valueOf: KnobReader, id?: string): Variant | undefined {
  const selected = variants?.list.filter((one) =>
    needsId(one) ? one.id === id : unmetTargets(conditionsOf(one), valueOf).length === 0,
  );
  return selected?.find((one) => one.id === id) ?? selected?.[0];
}

/** The lesson with the variants of a lab in any revision; null where another scenario has replaced the lab's. */
export function variantLessonOf(lab: Lab | null, today: Lab | null, lesson: Lesson | null): Lesson | null {
  return lab === today ? lesson : (lab?.releasedLesson ?? null);
}

/** The variant that a lesson has reached at a step, counted from 1. */
export function variantAtStep(list: readonly Variant[], step: number): Variant | undefined {
  return list[step < 2 ? 0 : 1];
}

/** The id with which a saved run opens. In a revision without lesson steps, the id has to replace its step. */
export function savedVariantId(lab: Lab, id?: string, step?: number): string | undefined {
  if (step === undefined || lab.keepsLessonSteps) return id;
  const ofStep = variantAtStep(lab.releasedLesson?.variants?.list ?? [], step);
  return id ?? (ofStep && needsId(ofStep) ? ofStep.id : undefined);
}

/** The knobs with which a variant starts at its address and on the command line. */
export function knobsOfVariant({ opening }: Pick<Lesson, 'opening'>, { knobs }: Variant): KnobValues {
  return { ...opening, ...knobs };
}

/**
 * The changes that turn a system into a variant. The settings of its present variant go back to their initial values,
 * and other settings of the user stay.
 * @param initialOf gives the values with which the lesson opens
 */
export function changesToVariant(
  lesson: Lesson,
  variant: Variant,
  valueOf: KnobReader,
  initialOf: KnobReader,
  present = variantOf(lesson, valueOf),
): KnobValues {
  if (present === variant) return {};
  const previous = present ? [present] : (lesson.variants?.list ?? []);
  const restored = [
    ...previous.flatMap(({ knobs }) => Object.keys(knobs).reverse()),
    ...unmetTargets(conditionsOf(variant), valueOf),
  ].flatMap((target): [string, ParamValue][] => {
    const value = initialOf(target);
    return value === undefined || target in variant.knobs ? [] : [[target, value]];
  });
  return Object.fromEntries(
    [...restored, ...Object.entries(variant.knobs)].filter(([target, value]) => valueOf(target) !== value),
  );
}

interface LessonSwitch {
  title: string;
  /** The settings of its other position: with the fix, or without the rule. */
  knobs: KnobValues;
  opensOn: boolean;
}

/** The lesson's fix or rule as a switch; null where it is a variant. */
export function switchOf(lesson: Lesson): LessonSwitch | null {
  const [name = '', knobs = {}] =
    'impact' in lesson ? [lesson.cure.setting, lesson.cure.knobs] : [lesson.rule.name, lesson.rule.knobs];
  const ofVariant = lesson.variants?.list.at(1)?.knobs ?? {};
  if (Object.keys(knobs).every((target) => target in ofVariant)) return null;
  const title = name.replace(/^an? /, '').replace(/^./, (letter) => letter.toUpperCase());
  return { title, knobs, opensOn: !('impact' in lesson) };
}

/** The first of the lesson's `diagrams` that applies. */
export function settingDiagramOf(lesson: Lesson, valueOf: KnobReader): SettingDiagram | undefined {
  return lesson.diagrams?.find(({ when }) => unmetTargets(when, valueOf).length === 0);
}

/** The diagram for these settings. Those that select no variant get the lab's own, which assumes none. */
export function diagramOf(lab: Lab, lesson: Lesson, valueOf: KnobReader, id?: string): Opening | undefined {
  const variant = variantOf(lesson, valueOf, id);
  return (
    settingDiagramOf(lesson, valueOf)?.diagram ??
    (variant && (variant.diagram ?? lesson.picture?.opening)) ??
    lab.opening
  );
}

/** What these settings leave out of the lab. All other nodes are the variant's own. */
export function omissionsOf(lesson: Lesson, valueOf: KnobReader, id?: string): Omissions {
  const setting = settingDiagramOf(lesson, valueOf);
  if (setting?.unused) return setting;
  const withDiagram = setting && lesson.variants?.list.find(({ diagram }) => diagram === setting.diagram);
  return withDiagram ?? variantOf(lesson, valueOf, id) ?? {};
}

/** The fault that tests a variant; without one, that of the lesson. */
export function faultOf(lesson: Lesson, variant?: Variant): VariantFault {
  return variant?.fault ?? lesson.variants?.fault ?? ('impact' in lesson ? lesson.break : lesson.holds);
}

/** The lab's figure, by which its variants are compared, with the metric that it has in this one. */
export function labFigureOf(lesson: Lesson, variant?: Variant): Counted {
  const figure = lesson.variants?.figure ?? ('impact' in lesson ? lesson.impact : lesson.holds.figure);
  return { ...figure, metric: variant?.metric ?? figure.metric };
}

/** What the lab's chart draws outside the lesson's steps. */
export function variantFigure(lesson: Lesson, variant?: ChartedChoice): Counted | null {
  const first = lessonStepsOf(lesson).at(0);
  const ofLab = lesson.variants?.figure ?? (first && countedOf(lesson, first.id, first.now.figure));
  return variant?.figure ?? (ofLab ? { ...ofLab, metric: variant?.metric ?? ofLab.metric } : null);
}

/** A lab's shown functions for a variant: its own first, and none that only other variants have. */
export function functionsOf<T extends { name: string }>(
  all: readonly T[],
  variants?: Variants,
  variant?: Variant,
): readonly T[] {
  if (!variants || !variant?.code) return all;
  return [
    ...variant.code.flatMap((name) => all.filter((one) => one.name === name)),
    ...all.filter(({ name }) => !variants.list.some(({ code }) => code?.includes(name))),
  ];
}
