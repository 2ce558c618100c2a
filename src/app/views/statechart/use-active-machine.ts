/** What decides the machine on screen, while the user has not chosen one. */
import { useEffect, useMemo, useState } from 'react';
import { useLab } from '../../state/run/store';
import { activeMachine, firstMachineOf, type MachineOfNode } from './choose';

/** While the run plays, a machine stays on screen for at least so long. */
const HOLD_MS = 1_500;

/** The machine in which something last happened. */
export function useActiveMachine(all: readonly MachineOfNode[]): MachineOfNode | undefined {
  const isRunning = useLab(({ life }) => life === 'running');
  const marks = useLab((state) => state.marks);
  const count = useLab(
    ({ marks, position }) => marks.findLastIndex(({ event }) => event <= position.events) + 1,
  );
  const active = useMemo(() => activeMachine(all, marks, count), [all, marks, count]);
  const [held, setHeld] = useState({ key: keyOf(active), isDue: true });
  if (keyOf(active) !== held.key && (held.isDue || !isRunning)) setHeld({ key: keyOf(active), isDue: false });
  useEffect(() => {
    const timer = setTimeout(() => {
      setHeld({ key: held.key, isDue: true });
    }, HOLD_MS);
    return () => {
      clearTimeout(timer);
    };
  }, [held.key]);
  return all.find((one) => keyOf(one) === held.key) ?? active;
}

function keyOf(one: MachineOfNode | undefined): string {
  return one ? `${one.node} ${one.machine.id}` : '';
}

/** The selected node, unless its machine is down with it. After a crash, the others show what happens next. */
export function useSelectedNode(all: readonly MachineOfNode[]): string | null {
  return useLab(({ selection, summaries }) => {
    const id = selection?.kind === 'node' ? selection.id : null;
    const host = firstMachineOf(all, id)?.node;
    return host !== undefined && summaries[host]?.life === 'down' ? null : id;
  });
}
