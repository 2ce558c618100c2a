/** The *Spike* button, and the popover beside it that chooses the spike's size, length and clients. */
import { ChevronDown, TrendingUp } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { disarmTool } from '../../state/actions/fault-tool';
import { clientGroups, spikeAction, spikedClients, useSpike } from '../../state/actions/spike';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { useLab } from '../../state/run/store';
import { FaultButton } from './fault-button';
import styles from './fault-tools.module.css';

const SpikeOptions = lazyComponent('The options', async () => (await import('./spike-options')).SpikeOptions);
const OPTIONS_LABEL = 'Size and length of the spike';

/** @param notOpen why no fault is available yet */
export function SpikeButton({ notOpen }: { notOpen: string | null }): ReactNode {
  const choice = useSpike();
  const [isOpen, setOpen] = useState(false);
  const clients = useLab((state) => spikedClients(state, choice) ?? '');
  const hasOthers = useLab((state) => clientGroups(state).length > 1);
  const refusal = notOpen ?? (clients === '' ? 'This system has no traffic source.' : null);
  const start = (): void => {
    disarmTool();
    spikeAction(clients).run();
    setOpen(false);
  };
  return (
    <>
      <FaultButton
        className={styles.spike}
        help={`Traffic from ${clients} ×${choice.factor} for ${choice.seconds} s`}
        shortcut="S"
        aria-label={hasOthers ? `Spike ×${choice.factor} from ${clients}` : undefined}
        refusal={refusal}
        onClick={start}
      >
        <TrendingUp size={16} aria-hidden="true" /> Spike <small>×{choice.factor}</small>
      </FaultButton>
      <PopoverButton
        title="Traffic spike"
        open={isOpen}
        onOpen={setOpen}
        button={
          <FaultButton
            className={styles.options}
            aria-label={OPTIONS_LABEL}
            help={OPTIONS_LABEL}
            refusal={refusal}
          >
            <ChevronDown size={14} aria-hidden="true" />
          </FaultButton>
        }
      >
        <SpikeOptions clients={clients} onStart={start} />
      </PopoverButton>
    </>
  );
}
