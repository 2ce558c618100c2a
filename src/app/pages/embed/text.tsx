/** The text below the diagram of an embedded lab. */
import { useEffect } from 'react';
import { isOutage } from '../../../scenario/formats/guides/guide';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useInvitation } from '../../state/lesson/invitation';
import { SlidePrompt } from '../../features/guide/slide-prompt';
import { scoreOf, verdictOf } from '../../features/guide/result';
import { useGuide, type AtStop } from '../../state/guide';
import { VerdictLine } from '../../features/guide/verdict-line';
import { followNarration, useHeldNarration } from '../../features/narration/held-narration';
import { textOf } from '../../features/narration/hold';
import { FollowedRequest } from '../../features/talk/followed-request';
import { useLab } from '../../state/run/store';
import styles from './embed.module.css';

const Story = lazyComponent(
  'The outage',
  async () => (await import('../../features/outage/story')).OutageStory,
);

/** Shows the narration or, with a guide, the caption and the question of its current slide. */
export function EmbedText({ isLocked, narratesSteps }: { isLocked: boolean; narratesSteps: boolean }) {
  const { guide, index, phase } = useGuide();
  const isOutageGuide = guide !== null && phase !== 'astray' && isOutage(guide);
  // The narration could give the cause of an outage away.
  useEffect(() => (isOutageGuide ? undefined : followNarration()), [isOutageGuide]);
  const sentence = useHeldNarration(({ held }) => held?.narration && textOf(held.narration));
  const stepSentence = useLab(({ step }) => (narratesSteps && step ? textOf(step) : undefined));
  const title = useLab(({ lab }) => lab?.scenario.title);
  const invitation = useInvitation()?.is;
  const stop = phase === 'astray' ? undefined : guide?.stops[index];
  if (isOutageGuide && stop)
    return <Story guide={guide} index={index} stop={stop} form="embed" isLocked={isLocked} />;
  return (
    <>
      <div className={styles.textPanel}>
        {guide && stop?.caption.trim() ? (
          <SlideText guide={guide} index={index} stop={stop} isLocked={isLocked} />
        ) : (
          <h1>{stepSentence ?? sentence ?? invitation ?? title ?? 'Loading…'}</h1>
        )}
      </div>
      <FollowedRequest />
    </>
  );
}

function SlideText({ isLocked, ...slideProps }: AtStop & { isLocked: boolean }) {
  const { guide, index, stop } = slideProps;
  const state = useGuide();
  const { question } = stop;
  if (state.phase === 'playing') {
    const guessedAnswer = question?.answers[state.guesses[index] ?? -1];
    return (
      <div>
        <h1>{question?.asks ?? stop.task?.says ?? stop.caption}</h1>
        <p className={styles.text}>
          {guessedAnswer ? `Your guess: ${guessedAnswer.text}` : 'Watch what follows.'}
        </p>
      </div>
    );
  }
  const verdict = verdictOf(guide, index - 1, state);
  const hasTried =
    Object.keys(state.guesses).length + state.done.length + Object.keys(state.tries).length > 0;
  // Visitors of a locked embed cannot inject faults, so *Next* performs the task for them.
  const { task, goal } = isLocked ? { task: undefined, goal: undefined } : stop;
  return (
    <>
      <div>
        {verdict && <VerdictLine verdict={verdict} />}
        <h1>{stop.caption}</h1>
        {stop.text !== undefined && <p className={styles.text}>{stop.text}</p>}
        {hasTried && index === guide.stops.length - 1 && <p>Your result: {scoreOf(guide, state)}.</p>}
      </div>
      {(question ?? task ?? goal) !== undefined && (
        <SlidePrompt {...slideProps} stop={{ ...stop, task, goal }} />
      )}
    </>
  );
}
