/**
 * The runs of a talk, for the player of guides. The slides around the one on screen wait in the worker at their moments,
 * so that a cut only has to draw.
 */
import { US_PER_S } from '../../../kernel/shared/time';
import type { StagedLessonStep } from '../../../protocol/messages';
import { describeOtherVersion, pointsAtNumber } from '../../../run/shared/saved-moment';
import type { SlideLab } from '../../../run/shared/saved-slide';
import { isRunSlide, slideInputs, slideUs, type RunSlide } from '../../../scenario/formats/talks/talk';
import { savedVariantProblem } from '../../../scenario/lab/variant-id';
import { restoreLinkZoom } from '../../charts/live/link-zoom';
import { forgetCustomPositions } from '../../diagram/canvas/stored-positions';
import { showOpenedCards } from '../../diagram/detail/open-cards';
import { showTalkCard, showTalkSlide, slideNumberOf, useGuide, type GuideState } from '../../state/guide';
import { enterLesson, noteLessonStep } from '../../state/lesson/store';
import { setOpenViews } from '../../state/open-views';
import { controller } from '../../state/run/controller';
import { clearHistory } from '../../state/run/history';
import { runIdentity } from '../../state/run/same-run';
import { showStep } from '../../state/run/steps';
import { dismissNotice, notify, select, useLab } from '../../state/run/store';
import { enterHomeLab } from '../../state/share';
import { showCodeOnStage } from '../../state/stage';
import { coverScreen, dropCover, uncoverScreen, untilDrawn } from '../../state/still-screen';
import { noteGuideInputs, type SlideRuns } from '../guide/move-run';
import { restoreSelection } from '../share/open';
import { ReadySlide, type SlideRun } from './ready-slide';
import type { LoadedTalk } from './slide-labs';

/** The way to a slide takes at most this many real seconds, as in a guide that somebody has made. */
const LONGEST_WAY_SEC = 12;
/** A request takes milliseconds, so the way to a slide that follows one is slowed to this many real seconds. */
const FOLLOWED_WAY_SEC = 3;
/** Of the time before a run's first input, the way to a slide plays only so many real seconds. */
const IDLE_LEAD_SEC = 1;
/** After this time, the page says that it is still running to a slide. */
const SLOW_CUT_MS = 1_000;
const CANNOT_RUN = 'This slide cannot run';

export class TalkRuns implements SlideRuns {
  private readonly talk: LoadedTalk;
  private readonly ready = new Map<number, ReadySlide>();
  private readonly warned = new Set<number>();
  private readonly unsubscribes: (() => void)[];
  /** The lesson step on screen with all its inputs, also those after the slide. */
  private staged: StagedLessonStep | null = null;
  private drawn = Promise.resolve();
  private cuts = 0;
  private isClosed = false;

  constructor(talk: LoadedTalk) {
    this.talk = talk;
    this.unsubscribes = [
      useLab.subscribe(({ failure }, before) => {
        if (failure !== null && failure !== before.failure)
          showTalkCard({ title: CANNOT_RUN, subtitle: failure }, 'standing');
      }),
      // A run that goes on without the later inputs of its lesson step is not that step any more.
      useGuide.subscribe(({ phase }, before) => {
        const { spec } = useLab.getState();
        if (phase === 'astray' && before.phase !== phase && spec && this.staged)
          noteLessonStep(spec, this.staged);
      }),
    ];
  }

  close(): void {
    this.isClosed = true;
    this.keepOnly([]);
    for (const unsubscribe of this.unsubscribes) unsubscribe();
    forgetCustomPositions();
    dropCover();
  }

  async show(index: number): Promise<void> {
    const cut = ++this.cuts;
    const [slide, lab] = [this.talk.guide.stops[index]?.slide, this.talk.labs[index]];
    controller.pause();
    this.keepOnly(this.around(index));
    if (isRunSlide(slide) && lab) {
      const problem = lab.ok ? await this.cutTo(index, slide, lab.value) : lab.problem;
      if (problem !== null) this.showCard(index, { title: CANNOT_RUN, subtitle: problem });
    } else {
      if (cut === 1) await this.warmUp(index);
      this.showCard(index, (isRunSlide(slide) ? this.talk.cards?.[index] : slide) ?? null);
    }
    this.drawn = uncoverScreen();
    void this.drawn.then(() => this.prepareAround(index, cut));
  }

  async wayTo(index: number): ReturnType<SlideRuns['wayTo']> {
    const { stops } = this.talk.guide;
    const slide = stops[index]?.slide;
    if (!isRunSlide(slide)) throw new Error('Only a slide with a run plays on.');
    await this.drawn;
    const run = slide.lesson?.step || slide.events ? await this.prepare(index)?.result : undefined;
    if (run?.ok && run.value.differs) this.warnOnce(index, describeDifference(slide));
    const { spec, lab, position } = useLab.getState();
    const inputs = slideInputs(slide);
    const ownPace = slide.pace ?? lab?.scenario.pace ?? 1;
    const idleUntilUs = inputs.length === 0 ? 0 : Math.min(...inputs.map(({ atUs }) => atUs));
    const fromUs = Math.max(position.us, Math.round(idleUntilUs - IDLE_LEAD_SEC * ownPace * US_PER_S));
    if (spec && run?.ok && slide.lesson?.step) this.noteLesson(spec, slide, run.value.staged);
    const hasOwnPace = slide.pace !== undefined;
    const step = hasOwnPace || !run?.ok ? null : run.value.staged;
    // The part of the way that lies in a lesson step has the pace of that step.
    const pacedUs = step ? Math.min(step.toldUs, slideUs(slide)) - Math.max(step.now.atUs, fromUs) : 0;
    const waySec = (slideUs(slide) - fromUs - Math.max(0, pacedUs)) / US_PER_S;
    const leastPace = Number((waySec / LONGEST_WAY_SEC).toPrecision(2));
    const maxPace =
      slide.followed === undefined ? Infinity : Number((waySec / FOLLOWED_WAY_SEC).toPrecision(2));
    const pace = Math.max(Math.min(ownPace, maxPace), leastPace);
    return { inputs, fromUs, pace, hasOwnPace };
  }

  /** A page draws its first diagram and charts twice as slowly as later ones. So it does that unseen, before a title. */
  private async warmUp(titleIndex: number): Promise<void> {
    const [index = titleIndex] = this.around(titleIndex);
    const [slide, lab] = [this.talk.guide.stops[index]?.slide, this.talk.labs[index]];
    if (isRunSlide(slide) && lab?.ok && (await this.cutTo(index, slide, lab.value)) === null)
      await untilDrawn();
  }

  /** The slides to have ready, the most urgent first. The one on screen is needed again after a live fault. */
  private around(index: number): number[] {
    const withRuns = this.talk.labs.flatMap((lab, i) => (lab?.ok ? i : []));
    const later = withRuns.filter((i) => i > index);
    const earlier = withRuns.filter((i) => i <= index).reverse();
    return [...later.slice(0, 1), ...earlier.slice(0, 2), ...later.slice(1, 2)];
  }

  private keepOnly(indices: readonly number[]): void {
    for (const [index, { ahead }] of this.ready) {
      if (indices.includes(index)) continue;
      ahead?.close();
      this.ready.delete(index);
    }
  }

  private prepare(index: number): ReadySlide | null {
    const [slide, lab, known] = [
      this.talk.guide.stops[index]?.slide,
      this.talk.labs[index],
      this.ready.get(index),
    ];
    if (!isRunSlide(slide) || !lab?.ok || this.isClosed) return null;
    const ready = known && known.ahead?.isLost !== true ? known : new ReadySlide(slide, lab.value);
    this.ready.set(index, ready);
    return ready;
  }

  private async prepareAround(index: number, cut: number): Promise<void> {
    for (const other of this.around(index)) if (cut === this.cuts) await this.prepare(other)?.result;
    if (cut === this.cuts) await this.ready.get(index + 1)?.stageLesson();
  }

  /** @returns why the slide cannot run, or null */
  private async cutTo(index: number, slide: RunSlide, lab: SlideLab): Promise<string | null> {
    const ready = this.prepare(index);
    if (!ready) return null;
    const number = slideNumberOf(this.talk.guide, index);
    const run = await withProgress(number, ready.result);
    if (this.isClosed) return null;
    if (!run.ok) return run.problem;
    this.ready.delete(index);
    coverScreen();
    const isOpen = await controller.open({
      ...ready.start,
      name: `Slide ${number}`,
      ahead: ready.ahead?.take(),
      onOpen: () => {
        this.enter(index, slide, lab, ready, run.value);
        const speed = slide.pace ?? lab.lab.scenario.pace;
        const hasChosenSpeed = slide.pace !== undefined;
        return { labId: slide.lab, lab: lab.lab, speed, hasChosenSpeed, failure: null };
      },
    });
    if (!isOpen) return useLab.getState().failure ?? 'Its run could not be opened.';
    const isMessage = slide.selection?.kind === 'message';
    restoreSelection(isMessage ? null : (slide.selection ?? null));
    restoreLinkZoom({ chart: slide.zoom, us: slideUs(slide) });
    // The first frame comes before this answer. After it, a change of position is the speaker's.
    await controller.request('holds', { claims: [] });
    const reached = ready.ahead ? null : await controller.request('moment', {});
    const differs = reached ? ready.differsFrom(reached) : run.value.differs;
    if (isMessage && !differs) restoreSelection(slide.selection ?? null);
    if (slide.step) await (differs ? showStep('event', null) : showStep(slide.step.size, slide.step.follows));
    this.warnOnce(index, differs ? describeDifference(slide) : savedVariantProblem(slide, lab.lesson));
    return null;
  }

  private warnOnce(index: number, warning: string | null): void {
    if (warning !== null && !this.warned.has(index))
      notify(`Slide ${slideNumberOf(this.talk.guide, index)}: ${warning}`, 'warn');
    this.warned.add(index);
  }

  /** Sets all that belongs to a slide outside the store of its run. */
  private enter(index: number, slide: RunSlide, lab: SlideLab, { start }: ReadySlide, run: SlideRun): void {
    enterHomeLab(lab.home);
    clearHistory();
    forgetCustomPositions();
    enterLesson(lab.home.lab, lab.lesson, slide.lesson !== undefined);
    this.noteLesson(start.spec, slide, run.staged);
    setOpenViews(slide.lab, slide.look?.views ?? []);
    showOpenedCards(slide.lab, slide.opened);
    showCodeOnStage(slide.panel === 'code');
    noteGuideInputs(slideInputs(slide));
    showTalkSlide(this.talk.guide, index, { run: runIdentity(start.spec) });
  }

  /** The run of a slide has only the inputs of its lesson step up to its moment. */
  private noteLesson(
    spec: ReadySlide['start']['spec'],
    slide: RunSlide,
    staged: StagedLessonStep | null,
  ): void {
    this.staged = staged;
    if (!staged) return;
    const inputs = staged.now.inputs.filter(({ atUs }) => atUs <= slideUs(slide));
    noteLessonStep(spec, { ...staged, now: { ...staged.now, inputs } });
  }

  private showCard(index: number, card: GuideState['card']): void {
    if (this.isClosed) return;
    showTalkSlide(this.talk.guide, index, { card });
    select(null);
  }
}

function describeDifference(slide: RunSlide): string {
  return describeOtherVersion(slide.inputs ?? [], pointsAtNumber(slide));
}

async function withProgress<T>(slideNumber: number, work: Promise<T>): Promise<T> {
  let notice = 0;
  const timer = setTimeout(() => {
    notice = notify(`Running to the moment of slide ${slideNumber}…`);
  }, SLOW_CUT_MS);
  const result = await work;
  clearTimeout(timer);
  if (notice > 0) dismissNotice(notice);
  return result;
}
