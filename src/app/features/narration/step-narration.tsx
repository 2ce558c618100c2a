/** The narration and the buttons that are shown while the user single-steps through a run. */
import { StepForward } from 'lucide-react';
import { Button } from '../../../ui/button';
import { formatSpan } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import { takeStep } from '../../state/run/steps';
import type { CurrentStep } from '../../state/run/store';
import { askWhy } from '../../state/why/ask-why';
import { Buttons } from './buttons';
import barStyles from './narration-bar.module.css';
import styles from './step-narration.module.css';
import { NarrationText } from './narration-text';

/** In place of the narration: what a step did, what comes next, and the button that takes the next step. */
export function StepNarration({ step }: { step: CurrentStep }) {
  return (
    <>
      <StepText step={step} />
      <Buttons main={<StepButton step={step} className={barStyles.mainButton} />}>
        {step.event > 0 && (
          <Button onClick={() => void askWhy({ about: 'event', event: step.event })}>Why?</Button>
        )}
        <Button
          onClick={() => {
            controller.play();
          }}
        >
          Play on
        </Button>
      </Buttons>
    </>
  );
}

/** A shorter wait is not mentioned. */
const MIN_WAIT_US = 1_000;

export function StepText({ step: { parts, next, at } }: { step: CurrentStep }) {
  const waitUs = next ? next.atUs - at.us : 0;
  return (
    <div className={styles.step} aria-live="polite">
      <p className={styles.lastStep}>
        <NarrationText parts={parts} />
      </p>
      {next && (
        <p className={styles.next}>
          <b>Next</b> <NarrationText parts={next.parts} />
          {next.letter || waitUs < MIN_WAIT_US ? '.' : `, in ${formatSpan(waitUs)}.`}
        </p>
      )}
      {!next && <p className={styles.next}>Nothing more will change, until you do something.</p>}
    </div>
  );
}

/** Takes the announced step: delivers a message (`letter`), or advances the time. */
export function StepButton({ step: { next, size }, className }: { step: CurrentStep; className?: string }) {
  if (!next) return null;
  return (
    <Button className={className} onClick={() => void takeStep(size === 'event' ? 'event' : 'step')}>
      <StepForward size={16} aria-hidden="true" /> {next.letter ? 'Deliver it' : 'Let time pass'}
    </Button>
  );
}
