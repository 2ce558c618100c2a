/** The large text of presentation mode: the caption below the diagram, and the closing screen. */
import { Fragment, memo, type ReactNode } from 'react';
import { labEntries } from '../../../labs/index';
import type { Narration } from '../../../protocol/messages';
import { stopUs, type Stop } from '../../../scenario/guide';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { stepTitles } from '../../state/lesson/narration';
import { useInvitation } from '../../state/lesson/store';
import { awaitsPrediction, useGuide } from '../../state/guide';
import { codeFailure } from '../../features/narration/code-failure';
import { useHeldNarration } from '../../features/narration/held-narration';
import { textOf } from '../../features/narration/hold';
import { withKeyNames } from '../../features/narration/key-names';
import { useLab } from '../../state/run/store';
import { secondPartHeading, secondPartTitle } from './script';
import styles from './stage.module.css';
import { beginSecondPart } from './talk';
import { useTalk } from './talk-store';

interface CaptionText {
  main: ReactNode;
  /** The length of the main text, which determines its font size. */
  letters: number;
  below?: ReactNode;
}

/** The caption of the guide's current slide. Without a guide, or after leaving it, the narration is shown. */
export function Caption() {
  const { guide, index, phase, right } = useGuide();
  const isMoving = useTalk((talk) => talk.isMoving);
  const newPart = useTalk(secondPartHeading);
  const part = newPart !== '' && <b className={styles.partHeading}>{newPart}</b>;
  const narration = useHeldNarration(({ held }) => held?.narration);
  const isSecret = useGuide(awaitsPrediction) && narration?.rule === 'invariant';
  const title = useLab(({ lab }) => lab?.scenario.title);
  const invitation = useInvitation()?.is ?? title;
  const failure = useLab(codeFailure);
  const step = useLab((state) => state.step);
  const stop = phase === 'astray' ? undefined : guide?.stops[index];
  const chooseText = (): CaptionText => {
    if (stop && phase === 'playing')
      return captionWhilePlaying(stop, narration && !isSecret ? textOf(narration) : '');
    // A slide keeps its caption until the speaker single-steps away from it.
    if (step && (!stop || step.at.us !== stopUs(stop))) return plain(textOf(step));
    if (!stop && failure && (!narration || narration.rule === 'invariant')) return plain(failure);
    if (!stop)
      return narration
        ? { ...plain(textOf(narration)), main: <ColouredNarration {...narration} /> }
        : plain(invitation ?? '', part);
    const asked = stop.run ? undefined : guide?.stops[index - 1]?.question;
    const answers = (right[index - 1] ?? []).map((i) => asked?.answers[i]?.text);
    const verdict = asked && answers.length > 0 && (
      <>
        {asked.asks} <b>{answers.join(' · ')}</b>
      </>
    );
    return plain(stop.caption, questionLine(stop) ?? (part || verdict));
  };
  return <Words {...chooseText()} isMoving={isMoving} />;
}

function plain(main: string, below?: ReactNode): CaptionText {
  return { main, letters: main.length, below };
}

function questionLine({ question }: Stop): ReactNode {
  return (
    question && (
      <>
        <b>{question.asks}</b> {question.answers.map(({ text }) => text).join(' · ')}
      </>
    )
  );
}

/** The text while the run plays towards the next slide, when the caption of the previous one may no longer be true. */
function captionWhilePlaying(stop: Stop, sentence: string): CaptionText {
  const below = questionLine(stop);
  if (stop.task) return plain(stop.task.says, below ?? sentence);
  return plain((!below && sentence) || 'The run goes on. Watch what follows.', below);
}

/**
 * The number of characters that fit two lines at each font size. `short` is the limit for one line above the charts.
 */
const LETTERS = { short: 56, large: 88, middle: 118 };

/** Keeps the old text during a transition between runs. */
const Words = memo(
  function Words({ main, letters, below }: CaptionText & { isMoving: boolean }) {
    const size = below || letters > LETTERS.middle ? styles.long : letters > LETTERS.large && styles.middle;
    return (
      <div className={styles.caption}>
        <h1 className={classes(size, !below && letters <= LETTERS.short && styles.short)}>{main}</h1>
        {Boolean(below) && <p>{below}</p>}
      </div>
    );
  },
  (_, { isMoving }) => isMoving,
);

/** The narration with its numbers colour-coded. Data keys get the same names as in the diagram. */
function ColouredNarration({ parts }: Narration) {
  const keys = useLab(({ lab }) => lab?.names?.keys);
  return parts.map(({ text, mark }, i) => (
    <span key={i} data-mark={mark}>
      {withKeyNames(text, keys)}
    </span>
  ));
}

/** The last screen: the lab's name, how its lesson steps have ended, and the offer of a second part. */
export function ClosingScreen() {
  const talk = useTalk();
  const { lesson, guide, outcomes } = talk;
  const second = talk.more.at(0);
  const keys = useLab(({ lab }) => lab?.names?.keys);
  const entry = useLab(({ labId }) => labEntries.find(({ id }) => id === labId));
  const summaries = (lesson ? stepTitles(lesson) : []).flatMap((title, i) => {
    return outcomes[i] === undefined ? [] : { title, outcome: outcomes[i] };
  });
  return (
    <div className={styles.end}>
      <h1>{lesson ? `${entry?.title ?? ''}, in short` : guide?.title}</h1>
      {summaries.length === 0 ? (
        <p>{entry?.summary}</p>
      ) : (
        <dl>
          {summaries.map(({ title, outcome }) => (
            <Fragment key={title}>
              <dt>{title}</dt>
              <dd>{withKeyNames(outcome, keys)}</dd>
            </Fragment>
          ))}
        </dl>
      )}
      {second && <Button onClick={() => void beginSecondPart()}>{secondPartTitle(talk, second)}</Button>}
    </div>
  );
}
