/** Explains why a state machine is not doing its job. */
import { use } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { MachineView } from '../../../protocol/messages';
import { IsWorkbench } from '../../diagram/canvas/is-workbench';
import { knobValue, useLab } from '../../state/run/store';

export interface MachineNotice {
  status: string;
  effect: string;
}

/** @param isMissing the node has been inspected, and does not run the machine */
export function useMachineNotice(node: string | null, isMissing: boolean): MachineNotice | null {
  return useLab(
    useShallow((state): MachineNotice | null => {
      if (node === null) return null;
      const life = state.summaries[node]?.life;
      if (life === 'down')
        return { status: `${node} is down`, effect: 'Its state machine runs again after a restart.' };
      const off = state.lab?.stateMachine?.off;
      if (off && knobValue(state, off.knob) === false) return off;
      return isMissing
        ? { status: 'Not running', effect: `With these settings, ${node} does not use this state machine.` }
        : null;
    }),
  );
}

/** The lab's hint, until its state is reached. Slides and embeds lack the controls that it names. */
export function useMachineHint(live: MachineView | null): string | null {
  const hint = useLab(({ lab }) => lab?.stateMachine?.hint);
  const isWorkbench = use(IsWorkbench);
  if (!hint || !live || !isWorkbench) return null;
  return live.mode === hint.state || (live.others?.[hint.state] ?? 0) > 0 ? null : hint.text;
}
