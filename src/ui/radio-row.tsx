import { useId, type ReactNode } from 'react';
import styles from './radio-row.module.css';

interface RadioRowProps<T> {
  title: string;
  options: readonly T[];
  chosen: T | undefined;
  labelOf?: (option: T) => ReactNode;
  onChoose: (option: T) => void;
  /** Further controls after the options. */
  children?: ReactNode;
}

/** A title and a few options, of which one is chosen. */
export function RadioRow<T extends string | number>(props: RadioRowProps<T>): ReactNode {
  const { title, options, chosen, labelOf = String, onChoose, children } = props;
  const name = useId();
  return (
    <div className={styles.row} role="radiogroup" aria-label={title}>
      <span>{title}</span>
      <div>
        {options.map((option) => (
          <label key={option}>
            <input
              type="radio"
              name={name}
              checked={option === chosen}
              onChange={() => {
                onChoose(option);
              }}
            />
            {labelOf(option)}
          </label>
        ))}
        {children}
      </div>
    </div>
  );
}
