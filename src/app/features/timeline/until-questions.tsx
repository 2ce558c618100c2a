/** The *Run until* form: the stop condition and the time limit. */
import { useState } from 'react';
import { Button } from '../../../ui/button';
import { availableSignals } from '../../charts/live/signal-figures';
import { LIMITS_IN_MINUTES, runUntil, DEFAULT_LIMIT_MIN } from '../../state/run/run-until';
import { NONE, useLab } from '../../state/run/store';
import { closeTools } from './tools';
import { Choice, UntilFields } from './until-fields';
import {
  toStopCondition,
  watchedLines,
  watchedSignals,
  type UntilFormValues,
  type UntilKind,
} from './until-form';
import styles from './until.module.css';

const KINDS: readonly (readonly [UntilKind, string])[] = [
  ['event', 'an event'],
  ['mode', 'a state'],
  ['message', 'a message to a node'],
  ['broken', 'an invariant violation'],
  ['metric', 'a value on a chart'],
  ['time', 'a time'],
];

export function UntilForm() {
  const [values, setValues] = useState<UntilFormValues>(initialValues);
  const [limitMin, setLimitMin] = useState<number>(DEFAULT_LIMIT_MIN);
  const charts = useLab((state) => state.lab?.charts) ?? NONE;
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const lines = [...watchedSignals(availableSignals()), ...watchedLines(charts, nodes)];
  const condition = toStopCondition(values, lines);
  const change = (changes: Partial<UntilFormValues>): void => {
    setValues((before) => ({ ...before, ...changes }));
  };
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (typeof condition === 'string') return;
        closeTools();
        void runUntil(condition.until, condition.words, limitMin);
      }}
    >
      <Choice
        title="What"
        value={values.kind}
        options={KINDS}
        onChange={(kind) => {
          change({ kind: kind as UntilKind });
        }}
      />
      <UntilFields values={values} lines={lines} change={change} />
      {values.kind !== 'time' && (
        <Choice
          title="Give up after"
          value={String(limitMin)}
          options={LIMITS_IN_MINUTES.map((min) => [String(min), min === 1 ? '1 minute' : `${min} minutes`])}
          help="of simulated time"
          onChange={(min) => {
            setLimitMin(Number(min));
          }}
        />
      )}
      <Button type="submit" look="primary" refusal={typeof condition === 'string' ? condition : null}>
        Run
      </Button>
    </form>
  );
}

/** The initial values of the fields. The node defaults to the selected one. */
function initialValues(): UntilFormValues {
  const { selection, opened, position } = useLab.getState();
  return {
    kind: 'event',
    seconds: String(Math.floor(position.us / 1_000_000) + 10),
    what: 'mode',
    node: selection?.kind === 'node' ? selection.id : (opened?.nodes[0]?.id ?? ''),
    mode: '',
    invariant: '',
    line: '',
    above: true,
    value: '',
  };
}
