/** The form control for a knob (an adjustable parameter): a slider with a text field, a switch or a menu. */
import { useId, useMemo, useState } from 'react';
import type { NumberSpec, ParamValue } from '../../../protocol/messages';
import { readingOf } from '../../../scenario/text/number';
import { typedValue } from '../../../scenario/text/typed';
import type { LabKnob } from '../../../scenario/lab/types';
import { Chip } from '../../../ui/chip';
import { decimalSign } from '../../../ui/decimal-sign';
import { knobValue, useLab } from '../../state/run/store';
import type { Setting } from '../../state/run/forecast';
import {
  knobAdvice,
  knobInput,
  knobProblem,
  isKnobRelevant,
  knobSpec,
  setKnob,
} from '../../state/run/knob-spec';
import { editComparison, isComparing } from '../compare/compare-settings';
import styles from './knob.module.css';
import { SettingMenu, SettingSlider, SettingSwitch } from './setting-controls';
import { sliderStops } from './slider-stops';
import { useShownValue } from './use-hold';

/** Binds the control to the current run. Renders nothing while the other settings make the knob irrelevant. */
export function Knob({ knob }: { knob: LabKnob }) {
  const value = useLab((state) => knobValue(state, knob.target));
  const opened = useLab((state) => state.opened);
  const spec = useMemo(() => (opened ? knobSpec(useLab.getState(), knob) : undefined), [opened, knob]);
  const relevant = useLab((state) => spec !== undefined && isKnobRelevant(state, knob.target, spec));
  const advice = useLab((state) => (spec === undefined ? '' : knobAdvice(state, knob.target, spec)));
  const [rejection, setRejection] = useState('');
  if (!spec || value === undefined || !relevant) return null;
  const validate = (to: ParamValue): string | null => knobProblem(useLab.getState(), knob.target, spec, to);
  const inputFor = (to: ParamValue) =>
    isComparing() ? null : knobInput(useLab.getState(), knob.target, spec, to);
  const setValue = async (to: ParamValue): Promise<void> => {
    const reason = validate(to);
    setRejection(reason ?? '');
    if (reason !== null) return;
    await (isComparing()
      ? editComparison(({ changeSettings }) => changeSettings(spec.title, { [knob.target]: to }))
      : setKnob(knob.target, spec, to));
  };
  return (
    <div data-knob={knob.target}>
      <KnobControl spec={spec} value={value} turn={setValue} problem={validate} inputFor={inputFor} />
      {rejection !== '' && (
        <p className={styles.error} role="alert">
          {rejection}
        </p>
      )}
      {advice !== '' && (
        <p className={styles.help}>
          <Chip tone="warn">anti-pattern</Chip> {advice}
        </p>
      )}
    </div>
  );
}

export function KnobControl(setting: Setting) {
  const id = useId();
  const { spec, value } = setting;
  if (spec.type === 'number') return <NumberKnob {...setting} spec={spec} />;
  if (spec.type === 'switch') {
    return (
      <div className={styles.knob}>
        <div className={styles.head}>
          <label htmlFor={id}>{spec.title}</label>
          {spec.restarts === true && <span className={styles.note}>restarts the run</span>}
          <SettingSwitch id={id} setting={setting} />
        </div>
        {spec.breaks !== undefined && (
          <p className={styles.help}>
            {value === spec.default ? (
              <Chip>{value ? 'unsafe when off' : 'unsafe when on'}</Chip>
            ) : (
              <Chip tone="warn">deliberate bug</Chip>
            )}{' '}
            {spec.breaks}
          </p>
        )}
        <p className={styles.help}>{spec.help}</p>
      </div>
    );
  }
  if (spec.type === 'choice') {
    const chosen = spec.options.find((option) => option.value === value);
    return (
      <div className={styles.knob}>
        <div className={styles.head}>
          <label id={id}>{spec.title}</label>
          {spec.restarts === true && <span className={styles.note}>restarts the run</span>}
        </div>
        <SettingMenu labelId={id} setting={setting} className={styles.select} />
        <p className={styles.help}>{chosen?.help ?? spec.help}</p>
      </div>
    );
  }
  return null;
}

function NumberKnob(setting: Setting<NumberSpec>) {
  const { spec, value, turn: setValue, problem: validate } = setting;
  const id = useId();
  const [draft, setDraft] = useState<string | null>(null);
  const [parsed, setParsed] = useState<{ value: ParamValue; says: string | null } | null>(null);
  const shownValue = Number(useShownValue(id, setting));
  const sliderValues = useMemo(() => sliderStops(spec), [spec]);
  const typed = draft === null ? null : typedValue(spec.title, spec, draft, decimalSign());
  const errorMessage = typed && (typed.ok ? validate(typed.value) : typed.problem);
  const commit = (): void => {
    if (typed?.ok && errorMessage === null) {
      void setValue(typed.value);
      setParsed({ value: typed.value, says: readingOf(draft ?? '', typed.value) });
      setDraft(null);
    } else if (draft !== null && draft.trim() === '') setDraft(null);
  };
  return (
    <div className={styles.knob}>
      <div className={styles.head}>
        <label htmlFor={id}>{spec.title}</label>
        {spec.restarts === true && <span className={styles.note}>restarts the run</span>}
        <span className={styles.field}>
          <input
            id={id}
            className={styles.input}
            inputMode="decimal"
            value={draft ?? String(Number(shownValue.toPrecision(6)))}
            aria-invalid={errorMessage !== null}
            aria-describedby={`${id}-help`}
            onChange={(event) => {
              setDraft(event.target.value);
            }}
            onBlur={commit}
            onKeyDown={(event) => {
              if (event.key === 'Enter') commit();
              if (event.key === 'Escape') setDraft(null);
            }}
          />
          <span className={styles.unit}>{spec.unit}</span>
        </span>
      </div>
      <SettingSlider
        id={id}
        stops={sliderValues}
        setting={{
          ...setting,
          turn: (to) => {
            setDraft(null);
            return setValue(to);
          },
        }}
      />
      <p
        id={`${id}-help`}
        className={errorMessage === null ? styles.help : styles.error}
        role={errorMessage === null ? undefined : 'alert'}
      >
        {errorMessage ?? (parsed?.value === value ? parsed.says : null) ?? spec.help}
      </p>
    </div>
  );
}
