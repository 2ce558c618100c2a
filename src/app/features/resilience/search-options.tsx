/** The limits of a search for a rare failure, folded under *Options*. */
import { useId, type Ref } from 'react';
import { counted } from '../../../scenario/text/wording';
import { Switch } from '../../../ui/switch';
import { NumberInput } from '../../../ui/number-input';
import type { FailureQuery } from '../../state/run/find-failure';
import styles from './rare-failures.module.css';

type Limits = Pick<FailureQuery, 'runs' | 'maxFaults' | 'healed'>;

const COUNTS = [
  { name: 'runs', label: 'Max runs', min: 1, max: 1_000_000 },
  { name: 'maxFaults', label: 'Max faults', min: 0, max: 10 },
] as const;

interface Props {
  ref: Ref<HTMLFormElement>;
  limits: Limits;
  onChange: (limits: Limits) => void;
}

export function SearchOptions({ ref, limits, onChange }: Props) {
  const healedId = useId();
  return (
    <details
      className={styles.options}
      onInvalid={({ currentTarget }) => {
        currentTarget.open = true;
      }}
    >
      <summary>
        Options{limits.runs >= 1 && ` · up to ${counted(limits.runs, 'run')} for each search`}
      </summary>
      <form ref={ref}>
        {COUNTS.map(({ name, label, min, max }) => (
          <label key={name}>
            {label}
            <NumberInput
              min={min}
              max={max}
              isWhole
              required
              value={Number.isNaN(limits[name]) ? null : limits[name]}
              onChange={(value) => {
                onChange({ ...limits, [name]: value ?? NaN });
              }}
            />
          </label>
        ))}
        <label htmlFor={healedId}>
          All faults end in time
          <Switch
            id={healedId}
            checked={limits.healed}
            onChange={(healed) => {
              onChange({ ...limits, healed });
            }}
          />
        </label>
      </form>
    </details>
  );
}
