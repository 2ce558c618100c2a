/** One row of the capacity worksheet. */
import { useId, useState } from 'react';
import styles from './capacity.module.css';
import { read, TOLERANCE, write } from './paper';

interface RowProps {
  title: string;
  formula: string;
  value: number;
  isTyped: boolean;
  /** What the run has measured, before it is scaled up. */
  measured: number | null;
  scale: number;
  onType: (value: number) => void;
}

/** An input with the estimated value, and beside it the value that the run has measured. */
export function Row({ title, formula, value, isTyped, measured, scale, onType }: RowProps) {
  const id = useId();
  const [draft, setDraft] = useState<string | null>(null);
  const parsed = draft === null ? value : read(draft);
  const problem = typeof parsed === 'string' ? parsed : null;
  return (
    <li className={styles.row}>
      <div>
        <label htmlFor={id}>{title}</label>
        {formula !== '' && <small>{isTyped ? 'your own number' : `= ${formula}`}</small>}
      </div>
      <input
        id={id}
        value={draft ?? write(value)}
        maxLength={24}
        autoComplete="off"
        data-computed={formula !== '' || undefined}
        data-typed={isTyped || undefined}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : `${id}-problem`}
        onChange={({ target }) => {
          setDraft(target.value);
          const typed = read(target.value);
          if (typeof typed === 'number') onType(typed);
        }}
        onBlur={() => {
          if (problem === null) setDraft(null);
        }}
      />
      {measured !== null && <Measured paper={value} measured={measured} scale={scale} />}
      {problem !== null && (
        <p id={`${id}-problem`} className={styles.problem} role="alert">
          {problem}
        </p>
      )}
    </li>
  );
}

function Measured({ paper, measured, scale }: { paper: number; measured: number; scale: number }) {
  const off = (measured * scale) / paper - 1;
  const differs = Math.abs(off) > TOLERANCE;
  return (
    <div className={styles.measured} data-differs={differs || undefined}>
      <b>{write(measured * scale)}</b>
      <small>
        {differs
          ? `${write(Math.round(Math.abs(off) * 100))} % ${off > 0 ? 'more' : 'less'}`
          : `${write(measured)} × ${write(scale)}`}
      </small>
    </div>
  );
}
