/** A view of a state machine of a node, drawn from the definition that the simulation runs. */
import { useState } from 'react';
import { NONE, useLab } from '../../state/run/store';
import {
  chooseMachine,
  concerns,
  firstOf,
  lastMoved,
  nameOf,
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
  const [place, setPlace] = useState<MachineRef | null>(null);
  const [followed, setFollowed] = useState<string | null>(selected);
  // Until the user has made a choice, the view shows the first machine that changes its state.
  const isOpen = place === null && selected === null;
  const marks = useLab((state) => (isOpen ? state.marks : NONE));
  const events = useLab((state) => (isOpen ? state.position.events : 0));
  const moved = isOpen ? lastMoved(all ?? [], marks, events) : undefined;
  if (moved) setPlace(placeOf(moved));
  const shown = chooseMachine(all ?? [], place, selected);
  if (followed !== selected && all) {
    setFollowed(selected);
    // When the user selects a node, the view shows its first machine, unless it already shows one of its machines.
    const first = firstOf(all, selected);
    if (first && !(shown && concerns(shown, selected))) setPlace(placeOf(first));
    else if (shown) setPlace(placeOf(shown));
  }
  if (!opened || !all) return <Loading />;
  if (!shown) return <Nothing />;
  return (
    <section className={styles.view} aria-label="Statechart">
      <MachineSelect all={all} shown={shown} onChoose={setPlace} />
      <MachineBody found={shown} all={all} name={nameOf(shown, all)} />
    </section>
  );
}

function placeOf({ node, machine }: MachineOfNode): MachineRef {
  return { node, machine: machine.id };
}

function Nothing() {
  return (
    <Empty label="Statechart">
      <p>No node of this lab has modes to draw.</p>
      <p>A circuit breaker has them, and so does the health of servers behind a balancer.</p>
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
  onChoose: (place: MachineRef) => void;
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
            {nameOf(found, all)}
          </option>
        ))}
      </select>
    </div>
  );
}
