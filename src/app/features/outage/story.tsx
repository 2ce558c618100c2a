/** The text and chart for one slide of an outage’s walkthrough. The page, presentation mode and embeds share it. */
import { useContext, useEffect, useRef, type ReactNode } from 'react';
import { outageOf, type Outage } from '../../../labs/outages/index';
import { A_MODEL, STOP_NAMES } from '../../../labs/outages/words';
import { stopUs } from '../../../scenario/formats/guides/guide';
import { classes } from '../../../ui/classes';
import { formatSince } from '../../../drawing/text/format';
import { useGuide, type AtStop } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { HasChartColumn } from '../guide/chart-place';
import { SlidePrompt } from '../guide/slide-prompt';
import { awaitsCause } from '../guide/on-call';
import { verdictOf } from '../guide/result';
import { VerdictLine } from '../guide/verdict-line';
import { FixLabLinks, FirstOmission, OmissionList, Sources } from './about';
import { OutageChart } from './chart';
import { OnCallChoices, OnCallText } from './on-call';
import { PlaybackProgress } from './playback-progress';

interface StoryProps extends AtStop {
  /** The display mode. `stage` is presentation mode. */
  form: 'page' | 'stage' | 'embed';
  /** In a locked embed the user cannot inject faults, so *Next* performs the task. */
  isLocked?: boolean;
  /** The buttons below the text. */
  children?: ReactNode;
}

export function OutageStory({ form, isLocked = false, children, ...at }: StoryProps) {
  const { guide, index, stop: slide } = at;
  const outage = useLab(({ labId }) => outageOf(labId));
  const isPlaying = useGuide(({ phase }) => phase === 'playing');
  const story = useScrollToTop();
  const hasChartColumn = useContext(HasChartColumn);
  if (!outage) return null;
  const onCall = isPlaying ? undefined : slide.onCall;
  const isLast = index === guide.stops.length - 1;
  // In presentation mode, advancing performs the task.
  const task = isLocked || form === 'stage' ? undefined : slide.task;
  const chart = hasChartColumn ? undefined : slide.look?.chart;
  return (
    <div className="outage-container">
      <div
        ref={story}
        className={classes(
          'outage-story',
          `outage-${form}`,
          onCall && 'outage-on-call',
          hasChartColumn && 'outage-beside-charts',
        )}
      >
        <Header {...at} outage={outage} Title={form === 'page' ? 'span' : 'h1'} />
        <div className="outage-columns">
          <div className="outage-column" aria-live="polite">
            {onCall ? (
              <OnCallText {...at} onCall={onCall} />
            ) : isPlaying ? (
              <PlayingText {...at} />
            ) : (
              <SlideText {...at} />
            )}
            {isLast && form !== 'stage' && (
              <FixLabLinks outage={outage} target={form === 'embed' ? '_blank' : undefined} />
            )}
          </div>
          {onCall && <OnCallChoices {...at} onCall={onCall} />}
          {!onCall && !isPlaying && (slide.question ?? task) && (
            <SlidePrompt {...at} stop={{ ...slide, task }} />
          )}
          {isLast && form !== 'stage' && <FirstOmission outage={outage} />}
        </div>
        {chart !== undefined && <OutageChart guide={guide} id={chart} />}
        {children}
      </div>
    </div>
  );
}

/** On a phone the text scrolls. Scrolls back to the top whenever it changes. */
function useScrollToTop() {
  const story = useRef<HTMLDivElement>(null);
  const contentKey = useGuide((state) =>
    [state.index, state.phase, awaitsCause(state), state.act?.outcome === null, !state.act].join(),
  );
  useEffect(() => {
    story.current?.scrollTo({ top: 0 });
  }, [contentKey]);
  return story;
}

function Header({ index, stop: slide, outage, Title }: AtStop & { outage: Outage; Title: 'span' | 'h1' }) {
  const modelTime = useLab(({ position }) => formatSince(position.us));
  // The incident report gives times for the slides, but not for the run between them or for the user's responses.
  const isOffTimeline = useGuide(({ phase, act }) => phase === 'playing' || act !== null);
  // The trigger and the operators' fix happen on the way to the slides that are named after them.
  const isLeaving =
    useGuide(({ phase }) => phase === 'playing') && (index === 0 || slide.onCall !== undefined);
  return (
    <div className="outage-head" data-outage-words>
      <div className="outage-position">
        <b>{STOP_NAMES[isLeaving ? index + 1 : index]}</b>
        <Title>{outage.title}</Title>
        <span>
          Model time: <em>{modelTime}</em>
        </span>
        <span className={classes(isOffTimeline && 'outage-unknown')}>
          Real time: <em>{slide.clock}</em>
        </span>
      </div>
      <p>
        {A_MODEL} <Sources outage={outage} />
      </p>
    </div>
  );
}

function SlideText({ guide, index, stop: slide }: AtStop) {
  const state = useGuide();
  // The verdict on the cause has already been shown at the on-call slide.
  const verdict = guide.stops[index - 1]?.onCall ? null : verdictOf(guide, index - 1, state);
  return (
    <>
      {verdict && <VerdictLine verdict={verdict} />}
      <h2 className="outage-caption">{slide.caption}</h2>
      {slide.text !== undefined && <p className="outage-text">{slide.text}</p>}
    </>
  );
}

function PlayingText({ guide, index, stop: slide }: AtStop) {
  const guessedAnswer = useGuide(({ guesses }) => slide.question?.answers[guesses[index] ?? -1]);
  const { onCall, question, task } = slide;
  const says = onCall
    ? 'Now watch what they really did.'
    : (question?.asks ?? task?.says ?? 'Watch what follows.');
  return (
    <>
      <h2 className="outage-caption">{says}</h2>
      {guessedAnswer && !onCall && <p className="outage-explanation">Your guess: {guessedAnswer.text}</p>}
      <PlaybackProgress fromUs={stopUs(slide)} toUs={stopUs(guide.stops[index + 1] ?? slide)} />
    </>
  );
}

/** The current slide in presentation mode, or the closing slide. */
export function OutageSlide({ isEnd = false }: { isEnd?: boolean }) {
  const { guide, index } = useGuide();
  const outage = useLab(({ labId }) => outageOf(labId));
  const slide = guide?.stops[index];
  if (!guide || !slide || !outage) return null;
  if (!isEnd) return <OutageStory guide={guide} index={index} stop={slide} form="stage" />;
  return (
    <div className="outage-end" data-outage-words>
      <h1>{outage.title}</h1>
      <h2>{outage.summary}</h2>
      <p>{A_MODEL} It leaves out:</p>
      <OmissionList outage={outage} />
      <FixLabLinks outage={outage} />
      <p>
        The postmortem:{' '}
        <a href={outage.source} target="_blank" rel="noreferrer">
          {outage.source}
        </a>
      </p>
    </div>
  );
}
