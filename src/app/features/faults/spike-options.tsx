/** The choices for a traffic spike. They also hold for the *Spike* button and its key. */
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../../ui/button';
import { RadioRow } from '../../../ui/radio-row';
import { chooseSpike, clientGroups, useSpike } from '../../state/actions/spike';
import { useLab } from '../../state/run/store';
import styles from './spike-options.module.css';

const SIZES = [2, 3, 5, 10, 20];
const LENGTHS = [1, 5, 20, 60];

export function SpikeOptions({ clients, onStart }: { clients: string; onStart: () => void }) {
  const { factor, seconds } = useSpike();
  const groups = useLab(useShallow(clientGroups));
  return (
    <div className={styles.options}>
      <RadioRow
        title="Size"
        options={SIZES}
        chosen={factor}
        labelOf={(one) => `×${one}`}
        onChoose={(one) => {
          chooseSpike({ factor: one });
        }}
      />
      <RadioRow
        title="Length"
        options={LENGTHS}
        chosen={seconds}
        labelOf={(one) => `${one} s`}
        onChoose={(one) => {
          chooseSpike({ seconds: one });
        }}
      />
      {groups.length > 1 && (
        <RadioRow
          title="From"
          options={groups}
          chosen={clients}
          onChoose={(one) => {
            chooseSpike({ clients: one });
          }}
        />
      )}
      <Button look="primary" onClick={onStart}>
        Start the spike
      </Button>
    </div>
  );
}
