/** The action bar while it asks for the amount of a link's fault: usual values, and a field for any other. */
import { useState } from 'react';
import { actionSpec, type LinkFault } from '../../../kernel/shared/input';
import { US_PER_MS } from '../../../kernel/shared/time';
import { FAULT_LABELS } from '../../../scenario/text/input-label';
import { inputHandler } from '../../state/actions/action';
import styles from './action-bar.module.css';
import { ButtonBar } from './button-bar';
import { NumberInput } from '../../../ui/number-input';

const DELAY = {
  unit: 'ms',
  presets: [50, 200, 1000],
  max: 60_000,
  toArg: (ms: number) => Math.round(ms * US_PER_MS),
};
const SHARE = { unit: '%', presets: [5, 20, 50], max: 100, toArg: (percent: number) => percent / 100 };

interface Props {
  fault: LinkFault;
  target: string;
  /** The field takes the focus, since the menu that had it has closed. */
  takesFocus: boolean;
  onDone: () => void;
}

export function LinkAmount({ fault, target, takesFocus, onDone }: Props) {
  const { unit, presets, max, toArg } = actionSpec(fault).arg?.unit === 'duration' ? DELAY : SHARE;
  const name = unit === DELAY.unit ? 'Add latency' : FAULT_LABELS[fault].menu;
  const [typedAmount, setTypedAmount] = useState<number | null>(null);
  const inject = (amount: number): void => {
    inputHandler(fault, target, toArg(amount))();
    onDone();
  };
  const choices = presets.map((amount) => ({
    title: `${amount} ${unit}`,
    run: () => {
      inject(amount);
    },
  }));
  return (
    <ButtonBar about={name} name={<b>{name}</b>} choices={choices} onBack={onDone}>
      <form
        className={styles.amount}
        action={() => {
          if (typedAmount !== null) inject(typedAmount);
        }}
      >
        <NumberInput
          value={typedAmount}
          onChange={setTypedAmount}
          unit={unit}
          min={0}
          max={max}
          required
          placeholder="other"
          aria-label={`${name} in ${unit}`}
          autoFocus={takesFocus}
        />
        {unit}
        <button type="submit">Apply</button>
      </form>
    </ButtonBar>
  );
}
