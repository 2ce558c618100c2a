/** A view of a state machine of a node, drawn from the definition that the simulation runs. */
import { useState } from 'react';
import { NONE, useLab } from '../../state/run/store';
import {
  chooseMachine,
  concernsNode,
  firstMachineOf,
  machineNameOf,
  type MachineOfNode,
  type MachineRef,
} from './choose';
import { MachineBody } from './machine-body';
import { useMachines } from './machines';
import { Empty, Loading } from '../frame';
import { useActiveMachine, useSelectedNode } from './use-active-machine';
import styles from './statechart.module.css';

export function View() {
  const opened = useLab((state) => state.opened);
  const machines = useMachines();
  const all = machines ?? NONE;
  const selected = useSelectedNode(all);
  const [choice, setChoice] = useState<MachineRef | null>(null);
  const shown = chooseMachine(all, choice, selected, useActiveMachine(all));
  const [lastSelected, setLastSelected] = useState(selected);
  if (lastSelected !== selected) {
    setLastSelected(selected);
    if (shown && firstMachineOf(all, selected) && !concernsNode(shown, selected)) setChoice(null);
  }
  if (!opened || !machines) return <Loading />;
  if (!shown) return <NoStateMachines />;
  return (
    <section
      className={styles.view}
      aria-label="State machine"
      // The view follows the active machine only until the user works in it.
      onFocus={() => {
        setChoice(refOf(shown));
      }}
    >
      <MachineBody selected={shown} all={machines} name={machineNameOf(shown, machines)}>
        <MachineSelect machines={machines} shown={shown} onChoose={setChoice} />
      </MachineBody>
    </section>
  );
}

function refOf({ node, machine }: MachineOfNode): MachineRef {
  return { node, machine: machine.id };
}

function NoStateMachines() {
  return (
    <Empty label="State machine">
      <p>With these settings, no node has a state machine.</p>
      <p>A circuit breaker has one, and so does the health of servers behind a balancer.</p>
    </Empty>
  );
}

function MachineSelect({
  machines,
  shown,
  onChoose,
}: {
  machines: readonly MachineOfNode[];
  shown: MachineOfNode;
  onChoose: (choice: MachineRef) => void;
}) {
  const at = machines.findIndex(
    ({ node, machine }) => node === shown.node && machine.id === shown.machine.id,
  );
  return (
    <select
      className={styles.select}
      aria-label="Machine"
      value={at}
      onChange={(event) => {
        const entry = machines[Number(event.target.value)];
        if (entry) onChoose({ node: entry.node, machine: entry.machine.id });
      }}
    >
      {machines.map((entry, index) => (
        <option key={`${entry.node} ${entry.machine.id}`} value={index}>
          {machineNameOf(entry, machines)}
        </option>
      ))}
    </select>
  );
}
