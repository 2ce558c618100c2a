/** One segment of the group of faults. */
import type { ComponentProps, ReactNode } from 'react';
import { Tip } from '../../../ui/tip';
import { notify } from '../../state/run/store';

interface FaultButtonProps extends ComponentProps<'button'> {
  help: string;
  shortcut?: string;
  /** Why the fault is unavailable. A press shows it too, because a touch screen has no tooltips. */
  refusal: string | null;
}

export function FaultButton({ help, shortcut, refusal, onClick, ...props }: FaultButtonProps): ReactNode {
  return (
    <Tip text={refusal ?? help} shortcut={shortcut} isPassive>
      <button
        type="button"
        {...props}
        aria-disabled={refusal !== null || undefined}
        onClick={refusal === null ? onClick : () => notify(refusal)}
      />
    </Tip>
  );
}
