import { useEffect, useState } from 'react';
import { stopUs } from '../../scenario/guide';
import { Button } from '../../ui/button';
import { classes } from '../../ui/classes';
import { BeatButton } from '../beats/beat-button';
import { useInvitation } from '../beats/store';
import { ActionButtons } from '../canvas/action-buttons';
import { useBarPlace } from '../canvas/bar-place';
import { GuideChart } from '../guide/guide-chart';
import { lookOf, useGuide } from '../guide/store';
import { followLine, useHeldLine } from '../line/held-line';
import { textOf } from '../line/hold';
import { useLab } from '../run/store';
import { Notices } from '../shell/notices';
import { StoryChart } from '../story-chart/story-chart';
import { BarePicture } from '../views/bare-picture';
import { WhySection } from '../why/why-section';
import { goOn, listenToRemote } from './remote';
import { SpeakerNotes } from './speaker-notes';
import styles from './stage.module.css';
import { leaveStage, useOnStage } from './state';
import { usePrepared } from './use-prepared';

/** The lab for the last row of a hall: the picture, a caption, and the stops as dots. */
export function Stage() {
  useEffect(() => listenToRemote(window), []);
  useEffect(followLine, []);
  const chart = useGuide((state) => (state.phase === 'standing' ? lookOf(state)?.chart : undefined));
  const isPrepared = usePrepared();
  const isBlank = useOnStage((stage) => stage.isBlank);
  const isAtThing = useBarPlace((bar) => bar.isAtThing);
  const selection = useLab((state) => state.selection);
  return (
    <main className={styles.stage} aria-label="Stage" aria-busy={!isPrepared}>
      <BarePicture
        enlarges
        below={<StoryChart isBare />}
        instead={
          chart === undefined ? null : (
            <div className={styles.chart}>
              <GuideChart id={chart} />
            </div>
          )
        }
      />
      {isPrepared ? (
        <Caption />
      ) : (
        <div className={styles.caption}>
          <h1 className={styles.long}>Loading… After this, the talk needs no network.</h1>
        </div>
      )}
      <footer className={styles.foot}>
        <Progress />
        {!isAtThing && selection && selection.kind !== 'message' && (
          <div className={styles.actions}>
            <ActionButtons about={selection} />
          </div>
        )}
      </footer>
      <Controls />
      <div className={styles.why}>
        <WhySection />
      </div>
      {isBlank && <div className={styles.blank} role="img" aria-label="Blank screen" />}
    </main>
  );
}

/** The caption of the stop. Without a guide, and beside it, the line speaks. */
function Caption() {
  const stop = useGuide(({ guide, index, phase }) => (phase === 'astray' ? undefined : guide?.stops[index]));
  const told = useHeldLine(({ held }) => held?.told);
  const title = useLab(({ lab }) => lab?.scenario.title);
  const invitation = useInvitation()?.is ?? title;
  const step = useLab((state) => state.step);
  // At a stop its caption stands until the speaker takes a step.
  const stepped = step && (!stop || step.at.us !== stopUs(stop)) ? textOf(step) : undefined;
  const text = stepped ?? stop?.caption ?? (told && textOf(told)) ?? invitation;
  // Its numbers are those of the stop that the run has left.
  const isPast = useGuide(({ phase }) => phase === 'playing');
  return (
    <div className={styles.caption}>
      <h1
        hidden={isPast}
        className={classes((!stop || stepped !== undefined || stop.question !== undefined) && styles.long)}
      >
        {text}
      </h1>
      {isPast && !stop?.question && <p>{told && textOf(told)}</p>}
      {stop?.question && (
        <p>
          <b>{stop.question.asks}</b> {stop.question.answers.map((answer) => answer.text).join(' · ')}
        </p>
      )}
    </div>
  );
}

function Progress() {
  const { guide, index, phase } = useGuide();
  const deed = useLab(({ told }) => told && textOf(told).split(/\.(?: |$)/)[0]);
  if (!guide) return null;
  return (
    <>
      <div
        className={styles.dots}
        role="img"
        aria-label={`Stop ${String(index + 1)} of ${String(guide.stops.length)}`}
        data-phase={phase}
      >
        {guide.stops.map((_, i) => (
          <i key={i} className={classes(i < index && styles.past, i === index && styles.here)} />
        ))}
      </div>
      <span className={styles.deed}>
        {phase === 'astray'
          ? 'Home leads back to this stop'
          : deed && !guide.stops[index]?.run && `Last: ${deed}`}
      </span>
    </>
  );
}

/** The controls fade after this time without a move of the pointer. */
const SHOWN_MS = 5_000;

function Controls() {
  const hasGuide = useGuide(({ guide }) => guide !== null);
  const isLast = useGuide(({ guide, index }) => index + 1 === guide?.stops.length);
  const [isShown, setShown] = useState(true);
  useEffect(() => {
    let timer = setTimeout(setShown, SHOWN_MS, false);
    const show = (): void => {
      setShown(true);
      clearTimeout(timer);
      timer = setTimeout(setShown, SHOWN_MS, false);
    };
    window.addEventListener('pointermove', show);
    return () => {
      clearTimeout(timer);
      window.removeEventListener('pointermove', show);
    };
  }, []);
  return (
    <div className={classes(styles.controls, !isShown && styles.faded)}>
      <Notices />
      <span>PageDown: next · PageUp: back · N: one step · Home: this stop again · B: blank</span>
      {!hasGuide && <BeatButton />}
      <Button refusal={isLast ? 'This is the last stop.' : null} onClick={() => void goOn()}>
        {hasGuide ? 'Next stop' : 'Start the talk'}
      </Button>
      <SpeakerNotes />
      <Button onClick={leaveStage}>Leave the stage</Button>
    </div>
  );
}
