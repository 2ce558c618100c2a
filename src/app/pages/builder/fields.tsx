/** Form fields of the builder. Each passes its value to `set`, and shows the error message if `set` rejects it. */
import { useId, useState, type MouseEvent, type ReactNode } from 'react';
import {
  paramProblem,
  type NumberSpec,
  type ParamSpec,
  type ParamValue,
} from '../../../kernel/shared/params';
import { readingOf } from '../../../scenario/text/number';
import { typedValue } from '../../../scenario/text/typed';
import { Switch } from '../../../ui/switch';
import { decimalSign } from '../../../ui/decimal-sign';
import styles from './settings.module.css';

/** Applies a value. Returns the error message if it is rejected, or null. */
type Setter<T> = (value: T) => string | null;

/** Whether a value is a guess, and the way to change that. */
export interface GuessMark {
  isSet: boolean;
  toggle: () => void;
}

interface RowProps {
  id: string;
  title: string;
  help?: string;
  /** The error message for the entered value. */
  problem: string | null;
  note?: string | null;
  /** Present if the value can be a guess. */
  guess?: GuessMark;
  /** The name of the setting, by which its field gets the focus. */
  param?: string;
  children: ReactNode;
}

function Row({ id, title, help, problem, note, guess, param, children }: RowProps) {
  const toggleGuess = ({ detail }: MouseEvent): void => {
    guess?.toggle();
    // The button disappears, so keyboard users need a new focus. On touch, that would open the keypad.
    if (detail === 0) document.getElementById(id)?.focus();
  };
  return (
    <div className={styles.row} title={help} data-guess={guess?.isSet} data-param={param}>
      <label htmlFor={id}>{title}</label>
      {children}
      {guess?.isSet === false && (
        <button
          type="button"
          className={styles.markGuess}
          title="Mark as a guess: the report then tests it at half and at double"
          aria-label={`Mark as a guess: ${title}`}
          onClick={toggleGuess}
        >
          guess?
        </button>
      )}
      {guess?.isSet && (
        <p className={styles.guess}>
          A guess.{' '}
          <button type="button" aria-label={`Confirm the guess: ${title}`} onClick={toggleGuess}>
            Confirm
          </button>
        </p>
      )}
      {problem === null ? note && <p>{note}</p> : <p role="alert">{problem}</p>}
    </div>
  );
}

interface TextProps extends Pick<RowProps, 'title' | 'help' | 'note' | 'guess' | 'param'> {
  value: string;
  set: Setter<string>;
  /** With a unit, even an empty one, the field is numeric. */
  unit?: string;
  placeholder?: string;
  /** For a longer text: where it is stored until it is applied. `Esc` then applies it, and does not discard it. */
  unapplied?: { text: string | undefined; store: (text: string | undefined) => void };
}

export function TextField({ value, set, unit, placeholder, unapplied, ...row }: TextProps) {
  const id = useId();
  const [draft, setDraft] = useState<{ text: string; baseValue: string; problem: string | null } | null>(
    unapplied?.text === undefined ? null : { text: unapplied.text, baseValue: value, problem: null },
  );
  const activeDraft = draft?.baseValue === value ? draft : null;
  const commit = (): void => {
    if (!activeDraft) return;
    const problem = activeDraft.text.trim() === value ? null : set(activeDraft.text.trim());
    if (problem === null) unapplied?.store(undefined);
    setDraft(problem === null ? null : { ...activeDraft, problem });
  };
  return (
    <Row id={id} {...row} problem={activeDraft?.problem ?? null}>
      <span className={styles.field} data-number={unit !== undefined || undefined}>
        <input
          id={id}
          value={activeDraft?.text ?? value}
          placeholder={placeholder}
          style={
            unit !== undefined && value.length > 6 ? { width: `${Math.min(14, value.length)}ch` } : undefined
          }
          inputMode={unit === undefined ? 'text' : 'decimal'}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          aria-invalid={Boolean(activeDraft?.problem)}
          aria-description={row.help}
          onChange={({ target }) => {
            setDraft({ text: target.value, baseValue: value, problem: null });
            unapplied?.store(target.value);
          }}
          onFocus={({ target }) => {
            target.select();
          }}
          onBlur={commit}
          onKeyDown={({ key, currentTarget }) => {
            if (key === 'Enter') commit();
            if (key === 'Escape' && activeDraft && !unapplied) setDraft(null);
            else if (key === 'Escape') currentTarget.blur();
          }}
        />
        {unit}
      </span>
    </Row>
  );
}

interface NumberProps extends Pick<TextProps, 'note' | 'placeholder' | 'guess' | 'param'> {
  spec: Pick<NumberSpec, 'title' | 'help' | 'unit' | 'min' | 'max'> & Partial<NumberSpec>;
  value: number | undefined;
  set: Setter<number>;
  /** Called when the field is emptied. Without it, a value is required. */
  clear?: () => string | null;
}

export function NumberField({ spec: partialSpec, value, set, clear, note, ...field }: NumberProps) {
  const [parseNote, setParseNote] = useState<string | null>(null);
  const spec: NumberSpec = { type: 'number', integer: false, default: 0, ...partialSpec };
  const parseAndSet = (text: string): string | null => {
    if (text === '' && clear) return clear();
    const parsed = typedValue(spec.title, spec, text, decimalSign());
    if (!parsed.ok) return parsed.problem;
    setParseNote(readingOf(text, parsed.value));
    return paramProblem(spec.title, spec, parsed.value) ?? set(Number(parsed.value));
  };
  const text = value === undefined ? '' : String(Number(value.toPrecision(12)));
  return (
    <TextField
      title={spec.title}
      help={spec.help}
      unit={spec.unit}
      note={parseNote ?? note}
      {...field}
      value={text}
      set={parseAndSet}
    />
  );
}

/** The control for a parameter, made from its spec. */
export function Field({
  spec,
  value,
  set,
  ...marks
}: Pick<RowProps, 'note' | 'guess' | 'param'> & {
  spec: ParamSpec;
  value: ParamValue;
  set: Setter<ParamValue>;
}) {
  const id = useId();
  const [problem, setProblem] = useState<string | null>(null);
  const row = { title: spec.title, help: spec.help, ...marks };
  if (spec.type === 'number' && /\b0 (sets|means) no limit/.test(spec.help))
    return (
      <NumberField
        spec={spec}
        value={Number(value) || undefined}
        placeholder="no limit"
        set={set}
        clear={() => set(0)}
        {...marks}
      />
    );
  if (spec.type === 'number') return <NumberField spec={spec} value={Number(value)} set={set} {...marks} />;
  if (spec.type === 'ref' || spec.type === 'name')
    return <TextField {...row} placeholder="none" value={String(value)} set={set} />;
  return (
    <Row id={id} {...row} problem={problem}>
      {spec.type === 'switch' ? (
        <Switch
          id={id}
          checked={value === true}
          onChange={(on) => {
            setProblem(set(on));
          }}
        />
      ) : (
        <select
          id={id}
          value={String(value)}
          onChange={({ target }) => {
            setProblem(set(target.value));
          }}
        >
          {spec.options.map((option) => (
            <option key={option.value} value={option.value} title={option.help}>
              {option.title}
            </option>
          ))}
        </select>
      )}
    </Row>
  );
}
