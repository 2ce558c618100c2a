/** The two buttons that start single-stepping: from a fault, or from the start of the run. */
import { Button } from '../../../ui/button';
import { controller } from '../../state/run/controller';
import { hasProtocol, stepThrough, takeStep } from '../../state/run/steps';
import { select, useLab } from '../../state/run/store';

/** Goes back to where the system notices the newest fault, or its end, and pauses there. */
export function StepThroughButton({ input }: { input: string }) {
  const atUs = useLab((state) => {
    const action = state.log?.branches
      .find(({ id }) => id === state.log?.current)
      ?.inputs.find(({ id }) => id === input);
    if (!action || !hasProtocol(state)) return null;
    const endUs = state.clips.find((clip) => clip.input.id === input)?.endsAtUs ?? Infinity;
    return endUs <= state.position.us ? endUs : action.atUs;
  });
  if (atUs === null) return null;
  return (
    <Button
      onClick={() => {
        select(null);
        void stepThrough(atUs);
      }}
    >
      Step through it
    </Button>
  );
}

/** Goes to the first protocol step of the run, where the protocol can be seen from its beginning without overlap. */
export function StepByStepButton() {
  // A circuit breaker has no steps before a fault, so the run's `hasProtocol` is used, and not the lab's.
  if (!useLab(({ opened }) => opened?.hasProtocol)) return null;
  return (
    <Button
      title="From the start of the run, one step at a time"
      onClick={() => void controller.seek(0).then(() => takeStep('step'))}
    >
      Step by step
    </Button>
  );
}
