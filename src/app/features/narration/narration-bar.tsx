/**
 * The narration below the diagram, with its buttons. In one or two sentences it introduces the system and suggests a
 * first fault; after that it describes the effect of the user's latest action.
 */
import { Undo2 } from 'lucide-react';
import { useEffect, type ReactNode } from 'react';
import type { Narration } from '../../../protocol/messages';
import { labEntries } from '../../../labs/index';
import { OWN_LAB } from '../../../scenario/types';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { LessonButton } from '../lesson/lesson-button';
import { LessonSteps } from '../lesson/lesson-steps';
import { useLessonProgress, useInvitation } from '../../state/lesson/store';
import { isReportRunOnScreen } from '../../state/resilience/on-screen';
import { useReportRun } from '../../state/resilience/opened';
import { ActionButtons } from '../../diagram/canvas/action-buttons';
import { useBarPlace } from '../../diagram/canvas/bar-place';
import { ShowMe } from '../guide/show-me';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useHistory } from '../../state/run/history';
import { undo } from '../../state/run/log-changes';
import { whyNothingToHeal } from '../../state/run/active-faults';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { askWhy } from '../../state/why/ask-why';
import { BreakButton } from './break-button';
import { CureButton } from './cure-button';
import { followLine, useHeldLine } from './held-narration';
import { lostRequestsQuery } from '../../state/pointed';
import { RescueButton } from './rescue-button';
import styles from './narration-bar.module.css';
import { StepByStepButton, StepThroughButton } from './step-buttons';
import { StepLine } from './step-narration';
import { Words } from './words';

const OwnInvitation = lazyComponent('The line', async () => (await import('./invitation')).OwnInvitation, {
  waiting: null,
});

export function SpeakingLine() {
  useEffect(followLine, []);
  const narration = useHeldLine(({ held }) => held?.narration ?? null);
  const isAtThing = useBarPlace((bar) => bar.isAtThing);
  const selection = useLab((state) => state.selection);
  const step = useLab((state) => state.step);
  // The replay of a shared link shows its own text.
  const isReplaying = useShare(({ replayingUs }) => replayingUs !== null);
  return (
    <section className={styles.line} aria-label="What happens">
      {step ? (
        <StepLine step={step} />
      ) : narration ? (
        <Telling narration={narration} />
      ) : (
        !isReplaying && <Invitation />
      )}
      {!isAtThing && selection && selection.kind !== 'message' && (
        <div className={styles.actions}>
          <b className={styles.whose}>
            {selection.kind === 'node' ? selection.id : `${selection.from} ↔ ${selection.to}`}
          </b>
          <ActionButtons about={selection} />
        </div>
      )}
    </section>
  );
}

function Invitation() {
  const lab = useLab((state) => state.lab);
  const summary = useLab((state) => labEntries.find(({ id }) => id === state.labId)?.summary ?? '');
  const hasArrived = useShare((share) => share.hasArrived);
  const isOwn = useShare(({ home }) => home?.id === OWN_LAB || home?.lab !== lab);
  const isLoading = useLab(({ missing }) => !hasArrived && !missing);
  const invitation = useInvitation();
  const hasProtocol = useLab((state) => state.opened?.hasProtocol);
  const { isOffered } = useLessonProgress();
  const opened = useReportRun((state) => state.opened);
  const isPrepared = useLab((state) => opened !== null && isReportRunOnScreen(state));
  // No fault button here: another fault would change the run that the user has opened from the report.
  if (isPrepared) return <p className={styles.words}>This is just before it goes wrong.</p>;
  if (isLoading) return <p className={classes(styles.words, styles.try)}>Loading…</p>;
  return (
    <>
      <p className={styles.words}>
        {invitation ? (
          <>
            {invitation.is} <span className={styles.try}>{invitation.try}</span>
          </>
        ) : lab && isOwn ? (
          <OwnInvitation />
        ) : (
          summary
        )}
      </p>
      <Buttons>
        {hasProtocol ? <StepByStepButton /> : <ShowMe />}
        {isOffered ? <LessonButton /> : <BreakButton isFirst />}
      </Buttons>
    </>
  );
}

function Telling({ narration }: { narration: Narration }) {
  const last = useHistory(({ past }) => past.at(-1)?.words);
  const isHealed = useLab((state) => whyNothingToHeal(state) !== null);
  // A lesson step has its own narration, so the action is taken from the narration of the run.
  const ofRun = useLab((state) => (narration.rule === 'lessonStep' ? state.narration : narration));
  const isSelecting = useLab(({ selection }) => selection !== null);
  const { isOffered, staged } = useLessonProgress();
  // In a lesson step, *Why?* asks about the step's impact. A step without a fault has nothing to ask about.
  const why = staged ? staged.now.inputs.length > 0 && (() => void askWhy(null)) : ofRun && whyOf(ofRun);
  return (
    <>
      <p className={styles.words}>
        <Words parts={narration.parts} isBad={narration.tone === 'bad'} />
      </p>
      <Buttons>
        {isOffered && !isHealed && !staged && <CureButton isMain={false} />}
        {last !== undefined && (
          <Button
            onClick={() => void undo()}
            title={`Undo ${last}`}
            aria-label="Undo"
            className={classes(isOffered && styles.small)}
          >
            <Undo2 size={16} aria-hidden="true" /> {!isOffered && 'Undo'}
          </Button>
        )}
        {why && (
          <Button className={styles.why} onClick={why}>
            Why?
          </Button>
        )}
        {ofRun && <RescueButton narration={ofRun} isSmall={isOffered || isSelecting} />}
        {ofRun && <StepThroughButton input={ofRun.aboutInput} />}
        {isOffered ? <LessonButton /> : isHealed ? <BreakButton /> : <CureButton />}
      </Buttons>
    </>
  );
}

/** The buttons of the narration, below the lesson's steps. */
function Buttons({ children }: { children: ReactNode }) {
  return (
    <div className={styles.side}>
      <LessonSteps />
      <div className={styles.buttons}>{children}</div>
    </div>
  );
}

/**
 * The click handler of *Why?*. It explains the narration's event, else one of its failed requests (a link with
 * `asked`), else its first node.
 */
function whyOf({ parts, tone }: Narration): (() => void) | null {
  const links = parts.flatMap(({ link }) => (link ? [link] : []));
  const event = links.find((link) => 'event' in link);
  if (event) return () => void askWhy({ about: 'event', event: event.event });
  const requests = links.find((link) => 'asked' in link);
  if (requests && tone !== 'good') return () => void askWhy(lostRequestsQuery(requests));
  const node = links.find((link) => 'node' in link);
  return node ? () => void askWhy({ about: 'node', node: node.node }) : null;
}
