/** Has the worker run a slide up to its moment, off screen. */
import type { Checked } from '../../../patterns/reading/checked';
import type { ResponseOf, StagedLessonStep } from '../../../protocol/messages';
import { isAsSaved, slideStart, type SlideLab } from '../../../run/shared/saved-slide';
import { US_PER_S } from '../../../kernel/shared/time';
import type { RunSlide } from '../../../scenario/formats/talks/talk';
import { LATEST_START_SEC } from '../lesson/player';
import { stepRequestOf } from '../../state/lesson/layout';
import { RunAhead } from '../../state/run/run-ahead';
import type { RunStart } from '../../state/run/run-position';
import { differingSlides } from './differing-slides';

export interface SlideRun {
  staged: StagedLessonStep | null;
  /** The run is not in the state in which the slide was added. Own code tells only on screen. */
  differs: boolean;
}

export class ReadySlide {
  readonly start: RunStart;
  /** Own code is only opened on screen, where a program that hangs is stopped and named. */
  readonly ahead: RunAhead | undefined;
  readonly result: Promise<Checked<SlideRun>>;
  private readonly slide: RunSlide;
  private readonly lab: SlideLab;

  constructor(slide: RunSlide, lab: SlideLab) {
    this.slide = slide;
    this.lab = lab;
    this.start = { ...slideStart(lab.lab, slide), playing: false };
    this.ahead = lab.lab.scenario.programs ? undefined : new RunAhead(slide.lab, this.start);
    this.result = this.examine().then(
      (value) => ({ ok: true, value }),
      (error: unknown) => ({ ok: false, problem: error instanceof Error ? error.message : String(error) }),
    );
  }

  private async examine(): Promise<SlideRun> {
    if (!this.ahead) return { staged: null, differs: false };
    await this.ahead.opened;
    const differs = this.differsFrom(await this.ahead.request('moment', {}));
    return { staged: await this.stageLesson(), differs };
  }

  /** Compares the slide with the state that its run has reached. */
  differsFrom({ position, hash }: ResponseOf<'moment'>): boolean {
    const differs = !this.lab.isKnown || !isAsSaved(this.slide, { ...position, hash });
    if (differs) differingSlides.add(this.slide);
    return differs;
  }

  /** The worker keeps the runs of the last few lesson steps, from which it draws their charts. */
  async stageLesson(): Promise<StagedLessonStep | null> {
    const { lesson, lab, home } = this.lab;
    const { step = 0, pressUs } = this.slide.lesson ?? {};
    const hasSteps = lab === home.lab || lab.keepsLessonSteps;
    if (!this.ahead || !lesson || !hasSteps || step === 0 || pressUs === undefined) return null;
    const press = { seed: this.start.spec.seed, atSec: pressUs / US_PER_S };
    if (press.atSec > LATEST_START_SEC) return null;
    return this.ahead
      .request('lessonStep', stepRequestOf(lab, { lesson, index: step - 1, press }))
      .catch(() => null);
  }
}
