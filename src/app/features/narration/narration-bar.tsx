/**
 * The narration below the diagram, with its buttons. In one or two sentences it introduces the system and suggests a
 * first fault; after that it describes the effect of the user's latest action.
 */
import { memo, useEffect, type ReactNode } from 'react';
import type { Narration } from '../../../protocol/messages';
import { labEntries } from '../../../labs/index';
import { currentBranch } from '../../../run/shared/log';
import { OWN_LAB } from '../../../scenario/system/types';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { LessonButton } from '../lesson/lesson-button';
import { LessonSteps } from '../lesson/lesson-steps';
import { CompareAllButton } from '../compare/compare-button';
import { offeredFault } from '../variants/fault';
import { VariantFaultButton } from '../variants/fault-button';
import { watchedCell } from '../../state/compare-tab';
import { useInvitation } from '../../state/lesson/invitation';
import { useLessonProgress } from '../../state/lesson/store';
import { currentVariant } from '../../state/lesson/variant';
import { isReportRunOnScreen } from '../../state/resilience/on-screen';
import { useReportRun } from '../../state/resilience/report-run';
import { ShowMe } from '../guide/show-me';
import { lazyComponent } from '../../state/loading/lazy-component';
import { whyNothingToHeal } from '../../state/run/active-faults';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { askWhy, replayRequest } from '../../state/why/ask-why';
import { BreakButton } from './break-button';
import { Buttons } from './buttons';
import { GlossaryTerms } from './glossary-terms';
import { HealButton } from './heal-button';
import { followNarration, useHeldNarration } from './held-narration';
import { lostRequestsQuery } from '../../state/hovered-link';
import { NoReturnButton } from './no-return-button';
import styles from './narration-bar.module.css';
import { StepThroughButton } from './step-buttons';
import { StepNarration } from './step-narration';
import { NarrationText } from './narration-text';

const OwnSystemIntro = lazyComponent(
  'The narration',
  async () => (await import('./invitation')).OwnSystemIntro,
  {
    waiting: null,
  },
);

export function NarrationBar() {
  useEffect(followNarration, []);
  const narration = useHeldNarration(({ held }) => held?.narration ?? null);
  const step = useLab((state) => state.step);
  // The replay of a shared link shows its own text.
  const isReplaying = useShare(({ replayingUs }) => replayingUs !== null);
  return (
    <section className={styles.bar} aria-label="What happens">
      {!step && <LessonSteps />}
      {step ? (
        <StepNarration step={step} />
      ) : narration ? (
        <ActionNarration narration={narration} />
      ) : (
        !isReplaying && <Intro />
      )}
    </section>
  );
}

/** Keeps its text while the narration of the first action is on its way, so that no other introduction flashes up. */
const IntroText = memo(
  function IntroText({ children }: { children: ReactNode; isKept: boolean }) {
    return <p className={styles.text}>{children}</p>;
  },
  (_, { isKept }) => isKept,
);

function Intro() {
  const lab = useLab((state) => state.lab);
  const summary = useLab((state) => labEntries.find(({ id }) => id === state.labId)?.summary ?? '');
  const hasArrived = useShare((share) => share.hasArrived);
  const isOwnSystem = useShare(({ home }) => home?.id === OWN_LAB || home?.lab !== lab);
  const isLoading = useLab(({ missing }) => !hasArrived && !missing);
  const invitation = useInvitation();
  const hasProtocol = useLab((state) => state.opened?.hasProtocol);
  const { isOffered, isOnLesson } = useLessonProgress();
  const reportRun = useReportRun((state) => state.opened);
  const isReportRun = useLab((state) => reportRun !== null && isReportRunOnScreen(state));
  const isKept = useLab(({ log }) => log !== null && currentBranch(log).inputs.length > 0);
  const variant = useLab((state) => currentVariant(state)?.id);
  const isOfCell = useLab((state) => watchedCell(state) !== undefined);
  // No fault button here: another fault would change the run that the user has opened from the report.
  if (isReportRun) return <p className={styles.text}>This is just before it goes wrong.</p>;
  if (isLoading) return <p className={classes(styles.text, styles.try)}>Loading…</p>;
  const suggestion = isOnLesson || !isOffered ? (invitation?.try ?? '') : '';
  return (
    <>
      <IntroText key={variant} isKept={isKept}>
        {invitation ? (
          <>
            <GlossaryTerms text={invitation.is} />{' '}
            {suggestion !== '' && (
              <span className={styles.try}>
                <GlossaryTerms text={suggestion} />
              </span>
            )}
          </>
        ) : lab && isOwnSystem ? (
          <OwnSystemIntro />
        ) : (
          summary
        )}
      </IntroText>
      <Buttons main={isOffered || isOfCell ? <MainButton /> : <BreakButton isFirst />}>
        {hasProtocol ? <StepThroughButton /> : <ShowMe />}
      </Buttons>
    </>
  );
}

function ActionNarration({ narration }: { narration: Narration }) {
  // A lesson step has its own narration, so the action is taken from the narration of the run.
  const current = useHeldNarration((state) => state.current);
  const runNarration = useLab((state) => (narration.rule === 'lessonStep' ? state.narration : current));
  const { staged } = useLessonProgress();
  // In a lesson step, *Why?* asks about the step's impact. A step without a fault has nothing to ask about.
  const onWhy = staged
    ? staged.now.inputs.length > 0 && (() => void askWhy(null))
    : runNarration && whyHandlerOf(runNarration);
  return (
    <>
      <p className={classes(styles.text, narration.brief && styles.growing)}>
        <NarrationText parts={narration.parts} isBad={narration.tone === 'bad'} />
      </p>
      <Buttons main={<MainButton />}>
        {runNarration && <NoReturnButton narration={runNarration} />}
        {onWhy && <Button onClick={onWhy}>Why?</Button>}
        {runNarration && <StepThroughButton input={runNarration.aboutInput} />}
      </Buttons>
    </>
  );
}

/** The lesson's next step while the user follows it. After a fault of their own, the button heals that fault. */
function MainButton() {
  const { isOffered, isOnLesson } = useLessonProgress();
  const isHealed = useLab((state) => whyNothingToHeal(state) !== null);
  const fault = useLab(offeredFault);
  const isOfCell = useLab((state) => watchedCell(state) !== undefined);
  if (isOnLesson) return <LessonButton />;
  if (isOfCell) return <CompareAllButton title="Back to Compare" />;
  if (isOffered && fault) return <VariantFaultButton fault={fault} />;
  if (!isHealed) return <HealButton />;
  return isOffered ? <CompareAllButton /> : <BreakButton />;
}

/**
 * The click handler of *Why?*. It explains the narration's event, else one of its failed requests (a link with
 * `asked`), else its first node.
 */
function whyHandlerOf({ parts, tone, example }: Narration): (() => void) | null {
  const links = parts.flatMap(({ link }) => (link ? [link] : []));
  const event = links.find((link) => 'event' in link);
  if (event) return () => void askWhy({ about: 'event', event: event.event });
  if (example !== undefined) return () => void replayRequest(example);
  const requests = links.find((link) => 'asked' in link);
  if (requests && tone !== 'good') return () => void askWhy(lostRequestsQuery(requests));
  const node = links.find((link) => 'node' in link);
  return node ? () => void askWhy({ about: 'node', node: node.node }) : null;
}
