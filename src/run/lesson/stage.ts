/**
 * Precomputes a lesson step for the page: the inputs of its two runs, and their figures as time series. `now` is the
 * run that is shown, and `before` the one that it is compared with.
 */
import type { Input } from '../../kernel/input';
import { US_PER_S } from '../../kernel/time';
import {
  lessonStepsOf,
  countedOf,
  type LessonStep,
  type Lesson,
  type Figure,
  type Play,
} from '../../scenario/lesson';
import type { KnobValues } from '../../scenario/build';
import type { Session } from '../session';
import { done } from '../narration/action-words';
import { textOf } from '../narration/parts';
import { beginFigure } from './figure';
import { bearsOut } from './judge';
import { LOOK_EVERY_US, play, type Played, type Press } from './play';

export interface LessonStepAsk {
  lesson: Lesson;
  index: number;
  press: Press;
}

/** One run of a lesson step. */
export interface Track {
  knobs: KnobValues;
  inputs: readonly Input[];
  /** The time at which the faults begin. */
  atUs: number;
  /**
   * Time series from `atUs` on, `everyUs` apart, by name: `figure`, `total` for the chart, and the lab's extra ones.
   */
  numbers: Readonly<Record<string, readonly number[]>>;
}

export interface StagedLessonStep extends Omit<LessonStepAsk, 'lesson'> {
  now: Track;
  before: Track;
  everyUs: number;
  /** The times at which the outcome is narrated, and at which the measurement window ends. */
  toldUs: number;
  endUs: number;
  /** Whether the runs support the claim at both times, with no input rejected. */
  held: boolean;
  /** A short description of the fault; empty where the button's label describes it better. */
  trouble: string;
  /** The node ids to which `$leader`, `$1`, … were resolved. */
  roles: Readonly<Record<string, string>>;
}

type Traced = Played & Pick<Track, 'numbers'>;

/** An LRU cache of runs: the faulty run of one lesson step is the comparison run of the next. */
const known = new Map<string, Traced>();
const KEPT = 4;

/**
 * Returns a function that plays either run of a lesson step, or takes it from the cache.
 * @param shown the session on screen, which supplies the scenario
 * @param heartbeat called regularly during a run
 */
export function runsOf(
  shown: Session,
  { lesson, index, press }: LessonStepAsk,
  alive: () => void,
): (which: 'now' | 'before') => Traced {
  const lessonStep = lessonStepsOf(lesson)[index];
  const traced = (one: Play, id: LessonStep['id']): Traced => {
    const total = countedOf(lesson, id, one.figure) ?? one.figure;
    const figures = { ...lesson.figures, figure: one.figure, total };
    const key = JSON.stringify([shown.spec.scenario, one, press, figures]);
    const run =
      known.get(key) ?? trace(shown, one, press, figures, one.like && traced(one.like, 'break'), alive);
    known.delete(key);
    known.set(key, run);
    for (const old of [...known.keys()].slice(0, -KEPT)) known.delete(old);
    return run;
  };
  return (which) => traced(lessonStep[which], lessonStep.id);
}

function trace(
  shown: Session,
  one: Play,
  press: Press,
  figures: Readonly<Record<string, Figure>>,
  like: Played | undefined,
  alive: () => void,
): Traced {
  const readers = Object.entries(figures).map(([name, figure]) => ({
    name,
    figure,
    read: (): number => NaN,
    values: [] as number[],
  }));
  const watch = (session: Session, us: number | null): void => {
    alive();
    if (us === null) return;
    for (const reader of readers) {
      const { fromSec = 0, toSec = Infinity } = reader.figure;
      if (us === Math.round(fromSec * US_PER_S)) reader.read = beginFigure(session, reader.figure);
      reader.values.push(us > Math.round(toSec * US_PER_S) ? (reader.values.at(-1) ?? NaN) : reader.read());
    }
  };
  const { spec } = shown;
  const isSame = spec.seed === press.seed && JSON.stringify(spec.knobs) === JSON.stringify(one.knobs);
  const played = play(shown.catalogue, spec, one, press, { like, watch, from: isSame ? shown : undefined });
  return { ...played, numbers: Object.fromEntries(readers.map(({ name, values }) => [name, values])) };
}

export function stageLessonStep(shown: Session, ask: LessonStepAsk, alive: () => void): StagedLessonStep {
  const { lesson, index, press } = ask;
  const lessonStep = lessonStepsOf(lesson)[index];
  const [now, before] = (['now', 'before'] as const).map(runsOf(shown, ask, alive));
  const last = now.numbers.figure.length - 1;
  const told = Math.min(last, Math.round(((lessonStep.words?.atSec ?? Infinity) * US_PER_S) / LOOK_EVERY_US));
  const then = (run: Traced): Traced => ({ ...run, value: run.numbers.figure[told] });
  const { model, branch } = now.session;
  return {
    index,
    press,
    now: trackOf(now),
    before: trackOf(before),
    everyUs: LOOK_EVERY_US,
    toldUs: now.atUs + told * LOOK_EVERY_US,
    endUs: now.atUs + last * LOOK_EVERY_US,
    held:
      bearsOut(lesson, lessonStep, now, before) &&
      bearsOut(lesson, lessonStep, then(now), then(before)) &&
      now.refusals.length + before.refusals.length === 0,
    trouble:
      branch.inputs.length === 1 && branch.inputs[0].action !== 'set'
        ? textOf(done(model, branch.inputs[0]))
        : '',
    roles: rolesIn(lessonStep.now.inputs, now.inputs),
  };
}

function trackOf({ session, atUs, numbers }: Traced): Track {
  return { knobs: session.spec.knobs, inputs: session.branch.inputs, atUs, numbers };
}

function rolesIn(written: readonly string[], given: readonly string[]): Record<string, string> {
  const [roles, names] = [written, given].map((texts) => texts.join(' ').split(/<?->|[ ,.]/));
  return Object.fromEntries(roles.flatMap((role, i) => (role.startsWith('$') ? [[role, names[i]]] : [])));
}
