/** The fixed group of faults in the toolbar: Crash, Partition, Spike and Heal. */
import { HeartPulse, Power, Scissors } from 'lucide-react';
import type { ReactNode } from 'react';
import { healEverything } from '../../state/actions/actions';
import { armTool, disarmTool, useFaultTool, type FaultTool } from '../../state/actions/fault-tool';
import { whyNothingToHeal } from '../../state/run/active-faults';
import { useLab } from '../../state/run/store';
import { FaultButton } from './fault-button';
import styles from './fault-tools.module.css';
import { ArmedTool } from './parts';
import { SpikeButton } from './spike-button';

export function FaultTools(): ReactNode {
  const armed = useFaultTool((tool) => tool.armed);
  const nodeCount = useLab(({ opened }) => opened?.nodes.length ?? 0);
  const nothingToHeal = useLab(whyNothingToHeal);
  const notOpen = nodeCount === 0 ? 'The simulation has not started yet.' : null;
  const toggle = (tool: FaultTool) => (): void => {
    if (armed === tool) disarmTool();
    else armTool(tool);
  };
  return (
    <div className={styles.tools}>
      <div
        className={styles.group}
        role="group"
        aria-label="Faults"
        onPointerEnter={() => void ArmedTool.preload()}
      >
        <FaultButton
          help="Crash, kill, slow or isolate a node"
          refusal={notOpen}
          aria-pressed={armed === 'crash'}
          onClick={toggle('crash')}
        >
          <Power size={16} aria-hidden="true" /> Crash
        </FaultButton>
        <FaultButton
          help="Split the network into two sides"
          refusal={nodeCount === 1 ? 'A partition needs two nodes.' : notOpen}
          aria-pressed={armed === 'partition'}
          onClick={toggle('partition')}
        >
          <Scissors size={16} aria-hidden="true" /> Partition
        </FaultButton>
        <SpikeButton notOpen={notOpen} />
        <FaultButton
          className={styles.heal}
          help="End all faults"
          shortcut="H"
          refusal={nothingToHeal}
          onClick={() => {
            disarmTool();
            healEverything().run();
          }}
        >
          <HeartPulse size={16} aria-hidden="true" /> Heal
        </FaultButton>
      </div>
      <div className={styles.hintSlot} data-hint-slot />
    </div>
  );
}
