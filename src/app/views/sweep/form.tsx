/** The form that configures, starts and stops a parameter sweep. */
import { useEffect, useId, useState } from 'react';
import { counted } from '../../../scenario/text/wording';
import type { Axis } from '../../../scenario/text/axis';
import { Button } from '../../../ui/button';
import { suggestedValues, parseAxisField, sizeErrorOf, startSweep, stopSweep, useSweep } from './sweeps';
import { knobSpec } from '../../state/run/knob-spec';
import { NONE, useLab } from '../../state/run/store';
import styles from './sweep.module.css';

/** The form fields for one knob. */
interface Field {
  target: string;
  values: string;
}

const NO_FIELD: Field = { target: '', values: '' };
const DEFAULT_SEEDS = 20;
const MIN_DEFAULT_SEC = 10;
const MAX_DEFAULT_SEC = 60;

/** The form for the knobs to vary, their values, and the number of seeds. */
export function SweepForm() {
  const knobs = useSweepableKnobs();
  const [first, setFirst] = useState<Field | null>(null);
  const [second, setSecond] = useState<Field>(NO_FIELD);
  const [seeds, setSeeds] = useState(DEFAULT_SEEDS);
  const [untilSec, setUntilSec] = useState(() =>
    Math.round(Math.min(MAX_DEFAULT_SEC, Math.max(MIN_DEFAULT_SEC, useLab.getState().headUs / 1e6))),
  );
  const running = useSweep((state) => state.running);
  useEffect(() => stopSweep, []);
  const defaultTarget = knobs[0]?.target ?? '';
  const firstField = first ?? { target: defaultTarget, values: valuesFor(defaultTarget) };
  const fields = second.target === '' ? [firstField] : [firstField, second];
  const parsed = fields.map(({ target, values }) => parseAxisField(target, values));
  const axes = parsed.flatMap((field): Axis[] => ('axis' in field ? [field.axis] : []));
  const settings = { axes, seeds, untilSec };
  const duplicateError =
    firstField.target === second.target ? 'The two settings are the same: choose another.' : null;
  const errorMessage =
    axes.length < fields.length ? 'Some values are not valid.' : (duplicateError ?? sizeErrorOf(settings));
  const runs = axes.reduce((count, { values }) => count * values.length, seeds);
  if (knobs.length === 0) return <p className={styles.note}>This lab has no setting to vary.</p>;
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (running) stopSweep();
        else if (errorMessage === null) void startSweep(settings);
      }}
    >
      <KnobField
        label="Vary"
        field={firstField}
        knobs={knobs}
        onChange={setFirst}
        errorMessage={errorMessageOf(parsed[0])}
      />
      <KnobField
        label="and"
        field={second}
        knobs={knobs.filter(({ target }) => target !== firstField.target)}
        onChange={setSecond}
        optional
        errorMessage={errorMessageOf(parsed[1])}
      />
      <div className={styles.bar}>
        <CountInput label="Seeds" value={seeds} onChange={setSeeds} />
        <CountInput label="Seconds each" value={untilSec} onChange={setUntilSec} />
        <Button type="submit" look={running ? 'plain' : 'primary'} refusal={running ? null : errorMessage}>
          {running ? 'Stop' : `Start ${counted(runs, 'run')}`}
        </Button>
        <Progress />
      </div>
      {errorMessage !== null && axes.length === fields.length && (
        <p className={styles.errorMessage} role="alert">
          {errorMessage}
        </p>
      )}
    </form>
  );
}

function errorMessageOf(parsed: ReturnType<typeof parseAxisField> | undefined): string | null {
  return parsed && 'problem' in parsed ? parsed.problem : null;
}

/** The knobs of the lab for which a sweep is possible. */
function useSweepableKnobs(): readonly { target: string; title: string }[] {
  const knobs = useLab((state) => state.lab?.knobs) ?? NONE;
  const opened = useLab((state) => state.opened);
  if (!opened) return NONE;
  const state = useLab.getState();
  const found = knobs.flatMap((knob) => {
    const spec = knobSpec(state, knob);
    if (spec?.type !== 'number' && spec?.type !== 'choice' && spec?.type !== 'switch') return [];
    const section =
      knob.section === undefined || spec.title.startsWith(knob.section) ? '' : `${knob.section}: `;
    return [
      { target: knob.target, title: section + spec.title, unit: spec.type === 'number' ? spec.unit : '' },
    ];
  });
  // If two knobs have the same title, their units are added.
  const isDuplicate = (title: string): boolean => found.filter((one) => one.title === title).length > 1;
  return found.map(({ target, title, unit }) => ({
    target,
    title: unit !== '' && isDuplicate(title) ? `${title}, ${unit}` : title,
  }));
}

function valuesFor(target: string): string {
  const state = useLab.getState();
  const knob = state.lab?.knobs.find((one) => one.target === target);
  const spec = knob && knobSpec(state, knob);
  return spec ? suggestedValues(spec) : '';
}

interface KnobFieldProps {
  label: string;
  field: Field;
  knobs: readonly { target: string; title: string }[];
  onChange: (field: Field) => void;
  optional?: boolean;
  errorMessage: string | null;
}

function KnobField({ label, field, knobs, onChange, optional = false, errorMessage }: KnobFieldProps) {
  return (
    <fieldset className={styles.field}>
      <legend className="visually-hidden">{label}</legend>
      <label>
        <span className={styles.label}>{label}</span>
        <select
          className={styles.select}
          value={field.target}
          onChange={(event) => {
            const target = event.target.value;
            onChange({ target, values: valuesFor(target) });
          }}
        >
          {optional && <option value="">no second setting</option>}
          {knobs.map(({ target, title }) => (
            <option key={target} value={target}>
              {title}
            </option>
          ))}
        </select>
      </label>
      {field.target !== '' && (
        <ValuesInput field={field} label={label} errorMessage={errorMessage} onChange={onChange} />
      )}
    </fieldset>
  );
}

/** The input for the values: checkboxes for choices, and a text field with a list or ranges for numbers. */
function ValuesInput({ field, label, errorMessage, onChange }: Omit<KnobFieldProps, 'knobs' | 'optional'>) {
  const id = useId();
  const choices = choicesOf(field.target);
  const chosen = field.values.split(',').filter((value) => value !== '');
  if (choices) {
    return (
      <div className={styles.choices} role="group" aria-label={`Values of ${label}`}>
        {choices.map(({ value, title }) => (
          <label key={value}>
            <input
              type="checkbox"
              checked={chosen.includes(value)}
              onChange={({ target }) => {
                const ticked = choices.filter((one) =>
                  one.value === value ? target.checked : chosen.includes(one.value),
                );
                onChange({ ...field, values: ticked.map((one) => one.value).join(',') });
              }}
            />
            {title}
          </label>
        ))}
        {chosen.length === 0 && (
          <p className={styles.errorMessage} role="alert">
            Tick at least one.
          </p>
        )}
      </div>
    );
  }
  return (
    <>
      <label className={styles.values}>
        <span className="visually-hidden">Values of {label}</span>
        <input
          className={styles.input}
          value={field.values}
          spellCheck={false}
          aria-invalid={errorMessage !== null}
          aria-describedby={id}
          onChange={(event) => {
            onChange({ ...field, values: event.target.value });
          }}
        />
      </label>
      <p
        id={id}
        className={errorMessage === null ? styles.note : styles.errorMessage}
        role={errorMessage === null ? undefined : 'alert'}
      >
        {errorMessage ?? 'A list, or ranges such as 2..6:2.'}
      </p>
    </>
  );
}

/** The choices of a knob; null for numbers. */
function choicesOf(target: string): readonly { value: string; title: string }[] | null {
  const state = useLab.getState();
  const knob = state.lab?.knobs.find((one) => one.target === target);
  const spec = knob && knobSpec(state, knob);
  if (spec?.type === 'choice') return spec.options;
  if (spec?.type !== 'switch') return null;
  return [
    { value: 'false', title: 'off' },
    { value: 'true', title: 'on' },
  ];
}

function CountInput({
  label,
  value,
  onChange,
}: {
  label: string;
  value: number;
  onChange: (value: number) => void;
}) {
  return (
    <label>
      <span className={styles.label}>{label}</span>
      <input
        className={styles.count}
        type="number"
        min={1}
        step={1}
        value={Number.isNaN(value) ? '' : value}
        onChange={(event) => {
          onChange(event.target.valueAsNumber);
        }}
      />
    </label>
  );
}

function Progress() {
  const done = useSweep((state) => state.sweep?.done ?? 0);
  const total = useSweep((state) => (state.running ? (state.sweep?.results.length ?? 0) : 0));
  if (total === 0) return null;
  return (
    <span className={styles.progress} role="status">
      <progress max={total} value={done} aria-label="Runs made" /> {done} of {total}
    </span>
  );
}
