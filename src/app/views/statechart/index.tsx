/** A view of a state machine of a node, drawn from the definition that the simulation runs. */
import { useState } from 'react';
import { NONE, useLab } from '../../state/run/store';
import {
  chooseMachine,
  concernsNode,
  firstMachineOf,
  lastTransitionedMachine,
  machineNameOf,
  type MachineOfNode,
  type MachineRef,
} from './choose';
import { MachineBody } from './machine-body';
import { useMachines } from './machines';
import { Empty, Loading } from '../frame';
import styles from './statechart.module.css';

export function View() {
  const opened = useLab((state) => state.opened);
  const selected = useLab((state) => (state.selection?.kind === 'node' ? state.selection.id : null));
  const all = useMachines();
  const [choice, setChoice] = useState<MachineRef | null>(null);
  const [lastSelected, setLastSelected] = useState<string | null>(selected);
  // Until the user has made a choice, the view shows the first machine that changes its state.
  const isUnchosen = choice === null && selected === null;
  const marks = useLab((state) => (isUnchosen ? state.marks : NONE));
  const events = useLab((state) => (isUnchosen ? state.position.events : 0));
  const transitioned = isUnchosen ? lastTransitionedMachine(all ?? [], marks, events) : undefined;
  if (transitioned) setChoice(refOf(transitioned));
  const shown = chooseMachine(all ?? [], choice, selected);
  if (lastSelected !== selected && all) {
    setLastSelected(selected);
    // When the user selects a node, the view shows its first machine, unless it already shows one of its machines.
    const first = firstMachineOf(all, selected);
    if (first && !(shown && concernsNode(shown, selected))) setChoice(refOf(first));
    else if (shown) setChoice(refOf(shown));
  }
  if (!opened || !all) return <Loading />;
  if (!shown) return <NoStateMachines />;
  return (
    <section className={styles.view} aria-label="State machine">
      <MachineSelect all={all} shown={shown} onChoose={setChoice} />
      <MachineBody found={shown} all={all} name={machineNameOf(shown, all)} />
    </section>
  );
}

function refOf({ node, machine }: MachineOfNode): MachineRef {
  return { node, machine: machine.id };
}

function NoStateMachines() {
  return (
    <Empty label="State machine">
      <p>No node of this lab has a state machine.</p>
      <p>A circuit breaker has one, and so does the health of servers behind a balancer.</p>
    </Empty>
  );
}

function MachineSelect({
  all,
  shown,
  onChoose,
}: {
  all: readonly MachineOfNode[];
  shown: MachineOfNode;
  onChoose: (choice: MachineRef) => void;
}) {
  const at = all.findIndex(({ node, machine }) => node === shown.node && machine.id === shown.machine.id);
  return (
    <div className={styles.head}>
      <select
        className={styles.select}
        aria-label="Machine"
        value={at}
        onChange={(event) => {
          const found = all[Number(event.target.value)];
          if (found) onChoose({ node: found.node, machine: found.machine.id });
        }}
      >
        {all.map((found, index) => (
          <option key={`${found.node} ${found.machine.id}`} value={index}>
            {machineNameOf(found, all)}
          </option>
        ))}
      </select>
    </div>
  );
}
