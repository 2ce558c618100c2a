/** The card of an open guide: the current slide's text, its question or task, and the navigation buttons. */
import { SingleChart } from '../../charts/live/single-chart';
import { ArrowLeft, ArrowRight, Check, RotateCcw, X } from 'lucide-react';
import { useContext, useEffect, useRef, type ReactNode } from 'react';
import type { NarrationPart } from '../../../protocol/messages';
import { isOutage, stopUs } from '../../../scenario/formats/guides/guide';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { formatSince } from '../../../drawing/text/format';
import { followNarration, useHeldNarration } from '../narration/held-narration';
import { StepButton, StepText } from '../narration/step-narration';
import { lazyComponent } from '../../state/loading/lazy-component';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { WIDE_SCREEN } from '../../state/sheet';
import { describeSpeed } from '../timeline/speed';
import { HasChartColumn } from './chart-place';
import { PauseButton } from './pause-button';
import { SlidePrompt } from './slide-prompt';
import styles from './guide-card.module.css';
import { goToSlide, leaveGuide, nextSlide, previousSlide, restartGuide } from './player';
import { offersStep } from './steps';
import { scoreOf, verdictOf } from './result';
import { ResultDialog } from './result-dialog';
import { awaitsPrediction, showGuideResult, useGuide, type AtStop } from '../../state/guide';
import { VerdictLine } from './verdict-line';

const OutageCard = lazyComponent('The outage', async () => (await import('../outage/card')).OutageCard);

/** Replaces the narration. If the user has departed from the guide, it only offers to return to it. */
export function GuideCard() {
  const { guide, index, phase } = useGuide();
  const slide = guide?.stops[index];
  if (!guide || !slide) return null;
  if (phase !== 'astray') return <Card guide={guide} index={index} stop={slide} />;
  return (
    <section className={styles.offGuide} aria-label="Guide">
      <p>You are trying your own idea. The guide waits at slide {index + 1}.</p>
      <Button look="primary" onClick={() => void goToSlide(index)}>
        Back to the guide
      </Button>
      <LeaveButton />
    </section>
  );
}

function Card(at: AtStop) {
  const { guide, index, stop: slide } = at;
  const state = useGuide();
  const card = useRef<HTMLElement>(null);
  const isPlaying = state.phase === 'playing';
  const verdict = verdictOf(guide, index - 1, state);
  const hasPrompt = !isPlaying && (slide.question ?? slide.task ?? slide.goal) !== undefined;
  const hasChartColumn = useContext(HasChartColumn);
  const chart = slide.look?.chart;
  const step = useLab((lab) => lab.step);
  const isOutageGuide = isOutage(guide);
  // The narration could give the cause of an outage away.
  useEffect(() => (isOutageGuide ? undefined : followNarration()), [isOutageGuide]);
  useEffect(() => {
    // The button that was pressed may be gone.
    if (document.activeElement === document.body) card.current?.focus({ preventScroll: true });
  }, [state]);
  useEffect(() => {
    // On a phone, a tall diagram is partly hidden behind the card.
    const id = slide.look?.nodes?.[0];
    if (id !== undefined && !matchMedia(WIDE_SCREEN).matches)
      document.querySelector(`[data-id="${CSS.escape(id)}"]`)?.scrollIntoView({ block: 'nearest' });
  }, [slide]);
  if (isOutageGuide) {
    return (
      <section ref={card} className="outage-card" aria-label="Guide" tabIndex={-1}>
        <OutageCard {...at}>
          <SlidePosition {...at} />
        </OutageCard>
        {state.showsResult && <ResultDialog guide={guide} />}
      </section>
    );
  }
  return (
    <section ref={card} className={styles.card} aria-label="Guide" tabIndex={-1}>
      <div className={styles.columns}>
        <div className={styles.column} aria-live="polite" ref={announceOnMount}>
          {isPlaying ? (
            <PlayingText {...at} />
          ) : (
            <>
              {index === 0 && <p className={styles.hint}>{guide.title}</p>}
              {verdict && <VerdictLine verdict={verdict} />}
              <h2 className={styles.caption}>{slide.caption}</h2>
              {slide.text !== undefined && <p className={styles.text}>{slide.text}</p>}
            </>
          )}
        </div>
        {hasPrompt && <SlidePrompt {...at} />}
        {step && !hasPrompt && <StepText step={step} />}
        {(isPlaying || (!hasPrompt && !step && verdict && chart === undefined)) && <GuideNarration />}
        {chart !== undefined && !hasChartColumn && (
          <div className={styles.chart}>
            <SingleChart id={chart} />
          </div>
        )}
      </div>
      <Footer {...at} />
      {state.showsResult && <ResultDialog guide={guide} />}
    </section>
  );
}

/** Shown while the run plays to the next slide: the pending question or task, and a progress bar. */
function PlayingText({ guide, index, stop: slide }: AtStop) {
  const { guesses, done } = useGuide();
  const us = useLab(({ position }) => position.us);
  const speed = useLab((state) => state.speed);
  const { question, task } = slide;
  const [fromUs, toUs] = [stopUs(slide), stopUs(guide.stops[index + 1] ?? slide)];
  const guessedAnswer = question?.answers[guesses[index] ?? -1];
  return (
    <>
      {task && (
        <p className={classes(styles.verdict, done.includes(index) && styles.good)}>
          <Check size={18} aria-hidden="true" /> {done.includes(index) ? 'Done' : 'The guide did it'}:{' '}
          {task.says}
        </p>
      )}
      <h2 className={styles.caption}>{question?.asks ?? (task ? 'Watch what follows.' : slide.caption)}</h2>
      {guessedAnswer && <p className={styles.text}>Your guess: {guessedAnswer.text}</p>}
      <p className={styles.progress} aria-live="off">
        <progress
          aria-label="Progress to the next slide"
          max={Math.max(1, toUs - fromUs)}
          value={us - fromUs}
        />
        at {formatSince(us)} · {describeSpeed(speed)}
      </p>
    </>
  );
}

/** The narration as plain text. Nothing in it is clickable, so hints to click are left out. */
function GuideNarration() {
  const narration = useHeldNarration(({ held }) => held?.narration);
  const revealsAnswer = useGuide(awaitsPrediction) && narration?.rule === 'invariant';
  // A guide stops the traffic only to count the clients' results, which is not a fault worth narrating.
  const isTrafficStop = useLab(({ clips }) =>
    clips.some(
      ({ input }) => input.id === narration?.aboutInput && input.action === 'spike' && input.args[0] === 0,
    ),
  );
  if (!narration || revealsAnswer || isTrafficStop) return null;
  const visibleParts = narration.parts.flatMap((part, i) => {
    if (isClickHint(part)) return [];
    return isClickHint(narration.parts[i + 1]) ? { ...part, text: part.text.trimEnd() } : part;
  });
  return (
    <p className={styles.narration}>
      {visibleParts.map(({ text, link }, i) => (link ? <b key={i}>{text}</b> : text))}
    </p>
  );
}

function isClickHint(part: NarrationPart | undefined): boolean {
  return part?.link !== undefined && part.text.startsWith('(');
}

function Footer({ guide, index, stop: slide }: AtStop) {
  const state = useGuide();
  const isPlaying = state.phase === 'playing';
  const isLast = index === guide.stops.length - 1;
  const hasResult = scoreOf(guide, state) !== '';
  const isTrying = state.attempt?.isOver === false;
  const isGoalUnmet = slide.goal !== undefined && (isTrying || !state.judged[index]?.isMet);
  const skipPromptLabel =
    slide.question && !(index in state.guesses)
      ? 'Go on without a guess'
      : isGoalUnmet
        ? 'Go on without the goal'
        : slide.task && 'Let the guide do it';
  const step = useLab((lab) => (lab.step && offersStep(guide, index, lab.step) ? lab.step : null));
  const skipLabel = isPlaying || isTrying ? 'Skip ahead' : step ? 'Skip the steps' : skipPromptLabel;
  return (
    <div className={styles.footer}>
      <SlidePosition guide={guide} index={index}>
        {!isPlaying && !isTrying && (
          <span className={styles.status}>{isLast && !isGoalUnmet ? 'finished' : 'paused'}</span>
        )}
      </SlidePosition>
      <div className={styles.navigation}>
        {(index > 0 || isPlaying) && (
          <Button look="ghost" title="PageUp" onClick={() => void previousSlide()}>
            <ArrowLeft size={16} aria-hidden="true" /> Back
          </Button>
        )}
        {isPlaying && <PauseButton />}
        {isLast && !isTrying ? (
          <>
            <Button look="ghost" onClick={() => void restartGuide()}>
              <RotateCcw size={16} aria-hidden="true" /> Start over
            </Button>
            <Button look={hasResult ? 'ghost' : 'primary'} onClick={leaveAndPlay}>
              Explore on your own
            </Button>
            {hasResult && (
              <Button look={isGoalUnmet ? 'plain' : 'primary'} onClick={showGuideResult}>
                Your result
              </Button>
            )}
          </>
        ) : (
          <Button look={skipLabel ? 'ghost' : 'primary'} title="PageDown" onClick={() => void nextSlide()}>
            {skipLabel ?? 'Next'} <ArrowRight size={16} aria-hidden="true" />
          </Button>
        )}
        {step && <StepButton step={step} className={styles.step} />}
      </div>
    </div>
  );
}

function SlidePosition({ guide, index, children }: Omit<AtStop, 'stop'> & { children?: ReactNode }) {
  return (
    <div className={styles.position}>
      <span className={styles.dots} aria-hidden="true">
        {guide.stops.map((_, i) => (
          <i key={i} className={classes(i < index && styles.past, i === index && styles.current)} />
        ))}
      </span>
      {index + 1} of {guide.stops.length}
      {children}
      <LeaveButton />
    </div>
  );
}

function leaveAndPlay(): void {
  leaveGuide();
  controller.play();
}

function LeaveButton() {
  return (
    <Button look="ghost" className={styles.leave} onClick={leaveAndPlay}>
      Leave the guide <X size={14} aria-hidden="true" />
    </Button>
  );
}
