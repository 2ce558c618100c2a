/** A lab embedded in an iframe of another site: the diagram, the charts, the narration, and one row of buttons. */
import { ExternalLink, Pause, Play } from 'lucide-react';
import { useEffect, useLayoutEffect, type ReactNode } from 'react';
import { Button, IconButton } from '../../../ui/button';
import { LiveCode } from '../../features/code/lazy-live-code';
import { LessonButton } from '../../features/lesson/lesson-button';
import { useLessonProgress } from '../../state/lesson/store';
import { formatSince } from '../../../drawing/text/format';
import { goToSlide, nextSlide, previousSlide } from '../../features/guide/player';
import { isGuideLeading, runSlideOf, useGuide } from '../../state/guide';
import { BreakButton } from '../../features/narration/break-button';
import { HealButton } from '../../features/narration/heal-button';
import { overrideTheme } from '../../state/storage/prefs';
import { controller } from '../../state/run/controller';
import { whyNothingToHeal } from '../../state/run/active-faults';
import { StepButtons } from '../../features/timeline/step-buttons';
import { useLabKey } from '../../features/talk/lab-key';
import { useLab } from '../../state/run/store';
import { withDisplayMode } from '../../state/address';
import { useShare } from '../../state/share';
import { LiveRegion } from '../shell/live-region';
import { Notices } from '../shell/notices';
import { ReplaySlot } from '../../features/why/replay-slot';
import { WhySection } from '../../features/why/why-section';
import { variantIdInUrl } from '../../features/variants/address';
import { offeredFault } from '../../features/variants/fault';
import { VariantFaultButton } from '../../features/variants/fault-button';
import { CompareTab, MatrixSlide } from '../../features/compare/lazy-compare';
import { asCompareAddress, useCompareTab } from '../../state/compare-tab';
import { CODE_HEIGHT, useCodeLayout } from './code-layout';
import styles from './embed.module.css';
import { connectToHost } from './messages';
import { Scene } from './scene';
import { EmbedText } from './text';
import { readAmount } from '../../../scenario/text/number';

export function Embed({ options }: { options: readonly string[] }) {
  useOptions(options);
  return options.includes('compare') ? <EmbeddedMatrix /> : <EmbeddedRun options={options} />;
}

function PageLink({ href }: { href: string }): ReactNode {
  return (
    <a href={href} target="_blank" rel="noopener">
      Open in Faultline <ExternalLink size={14} aria-hidden="true" />
    </a>
  );
}

function EmbeddedMatrix(): ReactNode {
  const place = useCompareTab((tab) => tab.place);
  return (
    <>
      <CompareTab pageLink={<PageLink href={asCompareAddress(location.href, place)} />} />
      <div className={styles.overlay}>
        <Notices />
      </div>
    </>
  );
}

function EmbeddedRun({ options }: { options: readonly string[] }): ReactNode {
  const isLocked = options.includes('locked');
  const isGuided = useGuide(isGuideLeading);
  const [card, labKey] = [useGuide((state) => state.card), useLabKey()];
  const wantsCode = useGuide((state) => runSlideOf(state)?.panel === 'code');
  const codeLayout = useCodeLayout(!card && (options.includes('code') || wantsCode));
  const hasCode = codeLayout !== 'none';
  return (
    <main className={styles.embed} data-code={codeLayout} data-screen>
      {card?.matrix ? (
        <div className={styles.matrix}>
          <MatrixSlide title={card.title} {...card.matrix} />
        </div>
      ) : card ? (
        <div className={styles.card}>
          <h1>{card.title}</h1>
          {Boolean(card.subtitle) && <p>{card.subtitle}</p>}
        </div>
      ) : (
        <Scene key={labKey} isLocked={isLocked} codeLayout={codeLayout} />
      )}
      <div className={styles.below}>
        {!card && <EmbedText isLocked={isLocked} narratesSteps={hasCode} />}
        <div className={styles.buttons}>
          <PlaybackControls />
          {hasCode && <StepButtons isEmbedded />}
          {!isLocked && <FaultControls wantsLesson={options.includes('beats')} />}
          <span className={styles.links}>
            <Button
              look="ghost"
              onClick={() => {
                location.reload();
              }}
            >
              Reset
            </Button>
            <PageLink href={fullPageUrl(hasCode)} />
          </span>
        </div>
        {!isGuided && <ReplaySlot />}
      </div>
      {hasCode && (
        <section
          className={styles.code}
          aria-label="Code"
          style={{ ['--code-height' as string]: `${CODE_HEIGHT}px` }}
        >
          <h2 className="visually-hidden">Code</h2>
          <LiveCode key={labKey} />
        </section>
      )}
      <div className={styles.overlay}>
        <Notices />
        <WhySection />
      </div>
      <LiveRegion />
    </main>
  );
}

/** An address that names a moment, a variant or a guide has no place for the Code panel. */
function fullPageUrl(hasCode: boolean): string {
  const url = withDisplayMode(location.href, []);
  return hasCode ? url.replace(/(#\/[\w-]+)\/?$/, '$1/code') : url;
}

function useOptions(options: readonly string[]): void {
  const hasArrived = useShare((share) => share.hasArrived);
  const theme = options.find((option) => option === 'dark' || option === 'light');
  const speedText = options.find((option) => option.startsWith('speed-'))?.slice('speed-'.length);
  const speed = readAmount(speedText ?? '', { unit: '×' }, '.').value;
  const isPaused = options.includes('paused') || options.includes('compare');
  useLayoutEffect(() => {
    if (theme) overrideTheme(theme);
  }, [theme]);
  useEffect(() => {
    if (!hasArrived) return;
    if (isPaused) controller.pause();
    if (speed > 0) controller.setSpeed(speed, true);
    return connectToHost();
  }, [hasArrived, isPaused, speed]);
}

/** Play/pause and the clock or, with a guide, buttons for its previous and next slide. */
function PlaybackControls() {
  const { guide, index, phase } = useGuide();
  const isPlaying = useLab(({ life }) => life === 'running');
  const clock = useLab(({ position }) => formatSince(position.us));
  if (!guide) {
    return (
      <>
        <IconButton
          label={isPlaying ? 'Pause' : 'Play'}
          icon={isPlaying ? <Pause size={16} /> : <Play size={16} />}
          onClick={() => {
            controller.togglePlay();
          }}
        />
        <span className={styles.clock}>{clock}</span>
      </>
    );
  }
  if (phase === 'astray') return <Button onClick={() => void goToSlide(index)}>Back to the guide</Button>;
  const { length } = guide.stops;
  const needsAnswer = (guide.stops[index]?.question ?? guide.stops[index]?.task) !== undefined;
  return (
    <>
      <Button refusal={index === 0 ? 'This is the first slide.' : null} onClick={() => void previousSlide()}>
        Back
      </Button>
      <Button
        look={needsAnswer ? 'plain' : 'primary'}
        refusal={index === length - 1 ? 'This is the last slide.' : null}
        onClick={() => void nextSlide()}
      >
        Next
      </Button>
      <span>
        {index + 1} of {length}
      </span>
    </>
  );
}

/** The buttons that inject or heal a fault. */
function FaultControls({ wantsLesson }: { wantsLesson: boolean }) {
  const hasGuide = useGuide(({ guide }) => guide !== null);
  const { isOffered, isOnLesson } = useLessonProgress();
  const fault = useLab(offeredFault);
  const labId = useLab((state) => state.labId);
  const isHealed = useLab((state) => whyNothingToHeal(state) !== null);
  if (hasGuide) return null;
  // An embed does not list the lesson steps, so it offers no way back to them after another action.
  if (isOnLesson && (wantsLesson || variantIdInUrl(labId) === null))
    return (
      <span className={styles.break}>
        <LessonButton staysInLab />
      </span>
    );
  if (isOffered && fault)
    return (
      <span className={styles.break}>
        <VariantFaultButton fault={fault} />
      </span>
    );
  return <span className={styles.break}>{isHealed ? <BreakButton /> : <HealButton />}</span>;
}
