/** The narration and the buttons that are shown while the user single-steps through a run. */
import { StepForward } from 'lucide-react';
import { Button } from '../../../ui/button';
import { formatSpan } from '../../../drawing/text/format';
import { lazyComponent } from '../../state/loading/lazy-component';
import { whyNothingToHeal } from '../../state/run/active-faults';
import { controller } from '../../state/run/controller';
import { takeStep } from '../../state/run/steps';
import { useLab, type CurrentStep } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { askWhy } from '../../state/why/ask-why';
import { Buttons } from './buttons';
import { HealButton } from './heal-button';
import barStyles from './narration-bar.module.css';
import styles from './step-narration.module.css';
import { NarrationText } from './narration-text';

const LatencyBar = lazyComponent(
  'The latency bar',
  async () => (await import('../why/replay/latency-bar')).LatencyBar,
  { waiting: null },
);

/** In place of the narration: what a step did, what comes next, and the button that takes the next step. */
export function StepNarration({ step }: { step: CurrentStep }) {
  const end = step.request?.end;
  const offersHeal = useLab((state) => end?.isStuck === true && whyNothingToHeal(state) === null);
  const isPlayMain = !!end && !offersHeal;
  const playOn = (
    <Button
      className={isPlayMain ? barStyles.mainButton : undefined}
      onClick={() => {
        controller.play();
      }}
    >
      Play on
    </Button>
  );
  const stepButton = <StepButton step={step} className={barStyles.mainButton} />;
  return (
    <>
      <StepText step={step} />
      <Buttons main={offersHeal ? <HealButton /> : isPlayMain ? playOn : stepButton}>
        {step.event > 0 && (
          <Button onClick={() => void askWhy({ about: 'event', event: step.event })}>Why?</Button>
        )}
        {!isPlayMain && playOn}
      </Buttons>
    </>
  );
}

/** A shorter wait is not mentioned. */
const MIN_WAIT_US = 1_000;

export function StepText({ step: { parts, next, at, request } }: { step: CurrentStep }) {
  const waitUs = next ? next.atUs - at.us : 0;
  return (
    <div className={styles.step} data-step-text>
      <p className={styles.lastStep}>
        <NarrationText parts={parts} />
      </p>
      {request?.isResult && <RequestLatency key={request.sentAtUs} sentAtUs={request.sentAtUs} />}
      {next && (
        <p className={styles.next}>
          <b>Next</b> <NarrationText parts={next.parts} />
          {next.letter || waitUs < MIN_WAIT_US ? '.' : `, in ${formatSpan(waitUs)}.`}
        </p>
      )}
      {request?.end && (
        <p className={styles.requestEnd}>
          <NarrationText parts={request.end.parts} />
        </p>
      )}
      {!next && !request && <p className={styles.next}>Nothing more will change, until you do something.</p>}
    </div>
  );
}

function RequestLatency({ sentAtUs }: { sentAtUs: number }) {
  const parts = useWorkerQuery('followRequest', { of: { sentAtUs } })?.result?.parts;
  return parts ? <LatencyBar parts={parts} /> : null;
}

/** Takes the announced step: delivers a message (`letter`), or advances the time. */
export function StepButton({ step: { next, size }, className }: { step: CurrentStep; className?: string }) {
  if (!next) return null;
  return (
    <Button
      className={className}
      data-takes-focus
      onClick={() => void takeStep(size === 'event' ? 'event' : 'step')}
    >
      <StepForward size={16} aria-hidden="true" /> {next.letter ? 'Deliver it' : 'Let time pass'}
    </Button>
  );
}
