import { StepForward } from 'lucide-react';
import { Button } from '../../ui/button';
import { hasProtocol, stepThrough } from '../run/steps';
import { select, useLab } from '../run/store';

/** Goes back to where the system notices the newest fault, or its end, and pauses there. */
export function StepThroughButton({ input }: { input: string }) {
  const atUs = useLab((state) => {
    const deed = state.log?.branches
      .find(({ id }) => id === state.log?.current)
      ?.inputs.find(({ id }) => id === input);
    if (!deed || !hasProtocol(state)) return null;
    const endUs = state.clips.find((clip) => clip.input.id === input)?.endsAtUs ?? Infinity;
    return endUs <= state.position.us ? endUs : deed.atUs;
  });
  if (atUs === null) return null;
  return (
    <Button
      onClick={() => {
        select(null);
        void stepThrough(atUs);
      }}
    >
      <StepForward size={16} aria-hidden="true" /> Step through it
    </Button>
  );
}
