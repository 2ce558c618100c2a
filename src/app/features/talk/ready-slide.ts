/** Has the worker run a slide up to its moment, off screen. */
import type { Checked } from '../../../patterns/reading/checked';
import type { ResponseOf, StagedLessonStep } from '../../../protocol/messages';
import { createLog } from '../../../run/history/log';
import { isSameRun } from '../../../run/history/saved-moment';
import { US_PER_S } from '../../../kernel/time';
import { ENGINE_REVISION } from '../../../scenario/revision';
import { slideSetup, slideUs, type RunSlide } from '../../../scenario/talk';
import { LATEST_START_SEC } from '../lesson/player';
import { RunAhead } from '../../state/run/run-ahead';
import type { RunStart } from '../../state/run/run-position';
import type { SlideLab } from './slide-labs';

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
    const { inputs, ...setup } = slideSetup(lab.lab, slide);
    const log = createLog(inputs);
    const at = { branch: log.current, us: slideUs(slide), events: slide.events ?? Number.MAX_SAFE_INTEGER };
    this.slide = slide;
    this.lab = lab;
    this.start = { spec: { ...setup, log, variant: slide.variant }, at, playing: false };
    this.ahead = setup.scenario.programs ? undefined : new RunAhead(slide.lab, this.start);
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
  differsFrom({ position, hash: reached }: ResponseOf<'moment'>): boolean {
    const { engine = ENGINE_REVISION, hash = null, events } = this.slide;
    const isSame =
      events === undefined ||
      isSameRun({ engine, hash, us: slideUs(this.slide), events }, { ...position, hash: reached });
    return !this.lab.isKnown || !isSame;
  }

  /** The worker keeps the runs of the last few lesson steps, from which it draws their charts. */
  async stageLesson(): Promise<StagedLessonStep | null> {
    const { lesson, lab, home } = this.lab;
    const { step = 0, pressUs } = this.slide.lesson ?? {};
    if (!this.ahead || !lesson || lab !== home.lab || step === 0 || pressUs === undefined) return null;
    const press = { seed: this.start.spec.seed, atSec: pressUs / US_PER_S };
    if (press.atSec > LATEST_START_SEC) return null;
    return this.ahead.request('lessonStep', { lesson, index: step - 1, press }).catch(() => null);
  }
}
