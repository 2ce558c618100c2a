/**
 * Verifies a lab's lesson. Each lesson step has two runs, the one shown (`now`) and the one it is compared with
 * (`before`), and a claim about how one figure differs between them.
 */
import { US_PER_S } from '../../kernel/shared/time';
import { lessonStepsOf, type LessonStep, type Lesson, type Play } from '../../scenario/lab/lesson';
import type { Catalogue } from '../../scenario/model/catalogue';
import type { Lab } from '../../scenario/lab/types';
import type { Session } from '../session';
import { startMeasuringFigure } from './figure';
import { playLessonRun, type LessonRunResult, type LessonStepStart } from './play';

export interface LessonStepVerdict extends Pick<LessonStep, 'id' | 'button'> {
  /** Whether the runs support the step's claim. */
  held: boolean;
  says: string;
}

/**
 * A fault's impact must be at least this factor times the baseline, and by default at least this large. A fix must
 * reduce the impact by this factor.
 */
const MIN_IMPACT_FACTOR = 3;
/** A trade-off must raise its figure by at least this factor over the run without the fix. */
const MIN_TRADE_OFF_FACTOR = 1.2;

type Result = Pick<LessonRunResult, 'value' | 'broken'>;

/** The id of a liveness invariant ends with this. */
const LIVENESS_SUFFIX = '-in-time';

/** Whether no safety invariant was violated. Liveness invariants are expected to fail while a protocol is stalled. */
function isSafe({ broken }: Result): boolean {
  return broken.every((id) => id.endsWith(LIVENESS_SUFFIX));
}

type Claim = (now: Result, before: Result, minImpact: number) => boolean;

/** For each claim: its check, and the labels of the two runs in the verdict. */
const CLAIMS: Readonly<Record<LessonStep['claim'], readonly [holds: Claim, before: string, now: string]>> = {
  harms: [
    (now, baseline, minImpact) => now.value >= Math.max(minImpact, MIN_IMPACT_FACTOR * baseline.value),
    'at baseline',
    'now',
  ],
  cures: [
    (now, before) => before.value > 0 && MIN_IMPACT_FACTOR * now.value <= before.value,
    'before',
    'now',
  ],
  costs: [
    (now, before) => now.value > 0 && now.value >= MIN_TRADE_OFF_FACTOR * before.value,
    'before',
    'now',
  ],
  remains: [(now) => now.value > 0, 'without the fix', 'with it'],
  goesOn: [(now) => now.value > 0 && isSafe(now), 'at baseline', 'now'],
  stops: [(now) => now.value === 0 && isSafe(now), 'before', 'now'],
  isUnsafe: [
    (now, before) => now.value > 0 && before.value === 0 && isSafe(before),
    'with the rule',
    'without it',
  ],
};

/** Whether the figures of the two runs support the lesson step's claim. */
export function supportsClaim(lesson: Lesson, { claim }: LessonStep, now: Result, before: Result): boolean {
  return CLAIMS[claim][0](
    now,
    before,
    ('impact' in lesson ? lesson.impact.atLeast : undefined) ?? MIN_IMPACT_FACTOR,
  );
}

type RecordedRun = LessonRunResult & { at: (sec: number) => LessonRunResult };

/** Plays a run and records its figure over time. `at` takes seconds since the step began. */
function playAndRecord(
  catalogue: Catalogue,
  lab: Lab,
  play: Play,
  start: LessonStepStart,
  referenceRun?: LessonRunResult,
): RecordedRun {
  const values = new Map<number, number>();
  let read = (): number => NaN;
  const watch = (session: Session, us: number | null): void => {
    if (us === Math.round((play.figure.fromSec ?? 0) * US_PER_S))
      read = startMeasuringFigure(session, play.figure);
    if (us !== null) values.set(us, read());
  };
  const run = playLessonRun(catalogue, lab, play, start, { like: referenceRun, watch });
  return { ...run, at: (sec) => ({ ...run, value: values.get(Math.round(sec * US_PER_S)) ?? run.value }) };
}

export function judgeLesson(
  catalogue: Catalogue,
  lab: Lab,
  lesson: Lesson,
  start: LessonStepStart,
): LessonStepVerdict[] {
  const cache = new Map<Play, RecordedRun>();
  const runOf = (play: Play): RecordedRun => {
    const run = cache.get(play) ?? playAndRecord(catalogue, lab, play, start, play.like && runOf(play.like));
    cache.set(play, run);
    return run;
  };
  return lessonStepsOf(lesson).map((lessonStep) => {
    const [now, before] = [runOf(lessonStep.now), runOf(lessonStep.before)];
    const objections = [
      ...now.refusals,
      ...before.refusals,
      ...(lessonStep.id === 'break' ? now.brokenBefore : []).map(
        (id) => `The invariant ${id} is violated before the press.`,
      ),
    ];
    const atSec = lessonStep.words?.atSec;
    if (atSec !== undefined && !supportsClaim(lesson, lessonStep, now.at(atSec), before.at(atSec)))
      objections.push(`The claim does not hold after ${atSec} s, when it is told.`);
    const held = supportsClaim(lesson, lessonStep, now, before) && objections.length === 0;
    return {
      id: lessonStep.id,
      button: lessonStep.button,
      held,
      says: [describeComparison(lessonStep, now, before), ...new Set(objections)].join(' '),
    };
  });
}

function describeComparison(lessonStep: LessonStep, now: LessonRunResult, before: LessonRunResult): string {
  const [, beforeLabel, nowLabel] = CLAIMS[lessonStep.claim];
  const [beforeValue, nowValue] = [before, now].map(({ value }) =>
    String(value >= 10 ? Math.round(value) : Number(value.toPrecision(2))),
  );
  const [beforeName, nowName] = [lessonStep.before.figure.says, lessonStep.now.figure.says];
  if (beforeName !== nowName) return `${beforeValue} ${beforeName}, and ${nowValue} ${nowName}.`;
  return `${beforeName.charAt(0).toUpperCase()}${beforeName.slice(1)}: ${beforeValue} ${beforeLabel}, ${nowValue} ${nowLabel}.`;
}
