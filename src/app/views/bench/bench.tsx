/** The shared layout of views that pass the user's text to a real library, and show the results side by side. */
import { useId, type ReactNode } from 'react';
import styles from './bench.module.css';

const MAX_INPUT_LENGTH = 200;

interface BenchProps {
  label: string;
  /** The label of the field. */
  inputLabel: string;
  samples: readonly string[];
  text: string;
  onText: (text: string) => void;
  children: ReactNode;
}

export function Bench({ label, inputLabel, samples, text, onText, children }: BenchProps) {
  const id = useId();
  const handleChange = ({ target }: { target: { value: string } }): void => {
    onText(target.value.slice(0, MAX_INPUT_LENGTH));
  };
  return (
    <section className={styles.view} aria-label={label} tabIndex={0}>
      <label htmlFor={id}>{inputLabel}</label>
      <div className={styles.fields}>
        <input
          id={id}
          value={text}
          maxLength={MAX_INPUT_LENGTH}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={handleChange}
        />
        <select aria-label="Examples" value="" onChange={handleChange}>
          <option value="" disabled>
            Examples
          </option>
          {samples.map((sample) => (
            <option key={sample} value={sample}>
              {sample}
            </option>
          ))}
        </select>
      </div>
      <div className={styles.results}>{children}</div>
    </section>
  );
}

export function ResultPanel({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div role="group" aria-label={title} className={styles.resultPanel}>
      <h2>{title}</h2>
      {children}
    </div>
  );
}
