/** The choices for a traffic spike. They also hold for the *Spike* button and its key. */
import { useId } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../../ui/button';
import { chooseSpike, clientGroups, useSpike, type SpikeChoice } from '../../state/actions/spike';
import { isClosedLoop } from '../../state/run/naming';
import { useLab } from '../../state/run/store';
import styles from './spike-options.module.css';

const SIZES = [2, 3, 5, 10, 20].map((factor): Option => [`×${factor}`, { factor }]);
const LENGTHS = [1, 5, 20, 60].map((seconds): Option => [`${seconds} s`, { seconds }]);

type Option = [label: string, choice: Partial<SpikeChoice>];

export function SpikeOptions({ clients, onStart }: { clients: string; onStart: () => void }) {
  const { factor, seconds } = useSpike();
  const groups = useLab(useShallow(clientGroups));
  const waits = useLab((state) => isClosedLoop(state, clients));
  return (
    <div className={styles.options}>
      <Choices title="Size" options={SIZES} chosen={`×${factor}`} />
      <Choices title="Length" options={LENGTHS} chosen={`${seconds} s`} />
      {groups.length > 1 && (
        <Choices title="From" options={groups.map((one) => [one, { clients: one }])} chosen={clients} />
      )}
      {waits && (
        <p>
          These clients wait for each response (closed loop). A spike divides their think time by {factor}, so
          the traffic rises less.
        </p>
      )}
      <Button look="primary" onClick={onStart}>
        Start the spike
      </Button>
    </div>
  );
}

function Choices({ title, options, chosen }: { title: string; options: readonly Option[]; chosen: string }) {
  const name = useId();
  return (
    <div className={styles.row} role="radiogroup" aria-label={title}>
      <span>{title}</span>
      <div>
        {options.map(([label, choice]) => (
          <label key={label}>
            <input
              type="radio"
              name={name}
              checked={label === chosen}
              onChange={() => {
                chooseSpike(choice);
              }}
            />
            {label}
          </label>
        ))}
      </div>
    </div>
  );
}
