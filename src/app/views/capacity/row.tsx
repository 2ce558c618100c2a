/** One row of the capacity worksheet. */
import { useId, useState } from 'react';
import styles from './capacity.module.css';
import { parseEstimate, TOLERANCE, formatEstimate } from './estimate';

interface RowProps {
  title: string;
  formula: string;
  value: number;
  /** The user has overridden the value. */
  isTyped: boolean;
  /** What the run has measured, before it is scaled up. */
  measured: number | null;
  /** How many times smaller the run is than the estimate. */
  scale: number;
  onType: (value: number) => void;
}

/** An input with the estimated value, and beside it the value that the run has measured. */
export function Row({ title, formula, value, isTyped, measured, scale, onType }: RowProps) {
  const id = useId();
  const [draft, setDraft] = useState<string | null>(null);
  const parsed = draft === null ? value : parseEstimate(draft);
  const errorMessage = typeof parsed === 'string' ? parsed : null;
  return (
    <li className={styles.row}>
      <div>
        <label htmlFor={id}>{title}</label>
        {formula !== '' && <small>{isTyped ? 'your own number' : `= ${formula}`}</small>}
      </div>
      <input
        id={id}
        value={draft ?? formatEstimate(value)}
        maxLength={24}
        autoComplete="off"
        data-computed={formula !== '' || undefined}
        data-typed={isTyped || undefined}
        aria-invalid={errorMessage !== null}
        aria-describedby={errorMessage === null ? undefined : `${id}-problem`}
        onChange={({ target }) => {
          setDraft(target.value);
          const typed = parseEstimate(target.value);
          if (typeof typed === 'number') onType(typed);
        }}
        onBlur={() => {
          if (errorMessage === null) setDraft(null);
        }}
      />
      {measured !== null && <Measured estimate={value} measured={measured} scale={scale} />}
      {errorMessage !== null && (
        <p id={`${id}-problem`} className={styles.errorMessage} role="alert">
          {errorMessage}
        </p>
      )}
    </li>
  );
}

function Measured({ estimate, measured, scale }: { estimate: number; measured: number; scale: number }) {
  const relativeError = (measured * scale) / estimate - 1;
  const differs = Math.abs(relativeError) > TOLERANCE;
  return (
    <div className={styles.measured} data-differs={differs || undefined}>
      <b>{formatEstimate(measured * scale)}</b>
      <small>
        {differs
          ? `${formatEstimate(Math.round(Math.abs(relativeError) * 100))} % ${relativeError > 0 ? 'more' : 'less'}`
          : `${formatEstimate(measured)} × ${formatEstimate(scale)}`}
      </small>
    </div>
  );
}
