/** The *Spike* button, and the popover beside it that chooses the spike's size, length and clients. */
import { ChevronDown, TrendingUp } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../../ui/button';
import { clientGroups, spikeAction, spikedClients, spikeSize, useSpike } from '../../state/actions/spike';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { useLab } from '../../state/run/store';
import styles from './quiet-buttons.module.css';

const SpikeOptions = lazyComponent('The options', async () => (await import('./spike-options')).SpikeOptions);

export function SpikeButton() {
  const choice = useSpike();
  const [isOpen, setOpen] = useState(false);
  const clients = useLab((state) => spikedClients(state, choice));
  const size = useLab((state) => clients && spikeSize(state, clients, choice.factor));
  // With other clients, the factor is not that of the whole traffic, so the label says whose it is.
  const hasOthers = useLab((state) => clientGroups(state).length > 1);
  if (clients === undefined) return null;
  const start = (): void => {
    spikeAction(clients).run();
    setOpen(false);
  };
  return (
    <span className={styles.split}>
      <Button
        look="ghost"
        title={`Traffic from ${clients} ${size} for ${choice.seconds} s. Key: S`}
        onClick={start}
      >
        <TrendingUp size={16} aria-hidden="true" /> Spike {hasOthers && clients} {size}
      </Button>
      <PopoverButton
        title="Traffic spike"
        open={isOpen}
        onOpen={setOpen}
        button={
          <Button look="ghost" aria-label="Size and length of the spike" title="Size and length of the spike">
            <ChevronDown size={14} aria-hidden="true" />
          </Button>
        }
      >
        <SpikeOptions clients={clients} onStart={start} />
      </PopoverButton>
    </span>
  );
}
