/** A number of a situation, as a field in its caption. */
import { RotateCcw } from 'lucide-react';
import { useEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { ColumnNumber } from '../../../compare/shared/comparison';
import { capitalised } from '../../../compare/shared/figure-text';
import { formatNumber, formatNumberRange, readNumber, steppedNumber } from '../../../compare/shared/numbers';
import { decimalSign } from '../../../ui/decimal-sign';
import { changeNumber, resetNumber } from './edits';
import styles from './number-field.module.css';

/** A held arrow key starts no runs until it rests. */
export const STEP_DELAY_MS = 300;

interface NumberFieldProps {
  number: ColumnNumber;
  /** Gets the sentence on a value that was refused, or null when there is none to show. */
  onProblem: (problem: string | null) => void;
}

export function NumberText({ number: { unit, value, labValue } }: { number: ColumnNumber }): ReactNode {
  return (
    <b className={styles.text} data-changed={value !== labValue}>
      {formatNumber(unit, value)}
    </b>
  );
}

export function NumberField({ number, onProblem }: NumberFieldProps): ReactNode {
  const { name, unit, value, labValue } = number;
  const [draft, setDraft] = useState<string | null>(null);
  const fieldRef = useRef<HTMLInputElement>(null);
  const timerRef = useRef<number>(undefined);
  useEffect(
    () => () => {
      clearTimeout(timerRef.current);
    },
    [],
  );
  const text = draft ?? formatNumber(unit, value);
  const read = (typed: string) => readNumber(number, typed, { shown: value, decimal: decimalSign() });
  const commit = async (typed: string | null): Promise<void> => {
    clearTimeout(timerRef.current);
    if (typed === null) return;
    const result = typed.trim() === '' || typed === formatNumber(unit, value) ? null : read(typed);
    onProblem(result?.ok === false ? result.problem : null);
    if (result?.ok && result.value !== value) await changeNumber(number, result.value);
    setDraft((current) => (current === typed ? null : current));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') void commit(draft);
    else if (event.key === 'Escape')
      void commit('').then(() => {
        setDraft(null);
      });
    else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      event.preventDefault();
      const from = draft === null ? null : read(draft);
      const next = formatNumber(
        unit,
        steppedNumber(number, from?.ok ? from.value : value, event.key === 'ArrowUp' ? 1 : -1),
      );
      setDraft(next);
      clearTimeout(timerRef.current);
      timerRef.current = window.setTimeout(() => void commit(next), STEP_DELAY_MS);
    }
  };
  return (
    <span className={styles.number} data-changed={value !== labValue}>
      <span className={styles.sizer} data-text={text}>
        <input
          ref={fieldRef}
          size={1}
          maxLength={40}
          value={text}
          aria-label={capitalised(name)}
          title={`${capitalised(name)}: type your own, ${formatNumberRange(number)}`}
          autoComplete="off"
          spellCheck={false}
          enterKeyHint="done"
          onFocus={({ target }) => {
            target.select();
          }}
          onChange={({ target }) => {
            setDraft(target.value);
          }}
          onBlur={() => void commit(draft)}
          onKeyDown={onKeyDown}
        />
      </span>
      {value !== labValue && (
        <button
          type="button"
          data-screen-only
          aria-label={`Reset the ${name} to ${formatNumber(unit, labValue)}`}
          title={`Reset to ${formatNumber(unit, labValue)}`}
          onClick={({ detail: clicks }) => {
            // The button goes with the change. A touch must not open the keyboard.
            if (clicks === 0) fieldRef.current?.focus();
            onProblem(null);
            void resetNumber(number);
          }}
        >
          <RotateCcw size={12} aria-hidden="true" />
        </button>
      )}
    </span>
  );
}
