/** The fields of the *Run until* form, which depend on the kind of stop condition. */
import { useEffect, useId, useState } from 'react';
import type { MachineView } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { NONE, useLab } from '../../state/run/store';
import { EVENT_LABELS, machineStateKey, type UntilFormValues, type WatchedSeries } from './until-form';
import styles from './until.module.css';

interface FieldsProps {
  values: UntilFormValues;
  change: (changes: Partial<UntilFormValues>) => void;
}

export function UntilFields({ values, lines, change }: FieldsProps & { lines: readonly WatchedSeries[] }) {
  switch (values.kind) {
    case 'time':
      return (
        <Field
          title="Time"
          help="in seconds from the start"
          value={values.seconds}
          onChange={(seconds) => {
            change({ seconds });
          }}
        />
      );
    case 'event':
      return (
        <Choice
          title="Event"
          value={values.what}
          options={Object.entries(EVENT_LABELS)}
          onChange={(what) => {
            change({ what: what as UntilFormValues['what'] });
          }}
        />
      );
    case 'message':
      return <NodeChoice values={values} change={change} />;
    case 'mode':
      return (
        <>
          <NodeChoice values={values} change={change} />
          <StateChoice values={values} change={change} />
        </>
      );
    case 'broken':
      return <InvariantChoice values={values} change={change} />;
    case 'metric':
      return <MetricFields values={values} change={change} lines={lines} />;
  }
}

function NodeChoice({ values, change }: FieldsProps) {
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  return (
    <Choice
      title="Node"
      value={values.node}
      options={nodes.map(({ id }) => [id, id])}
      onChange={(node) => {
        change({ node, mode: '' });
      }}
    />
  );
}

/** The states of all machines of the node. A node that is down has none. */
function StateChoice({ values, change }: FieldsProps) {
  const [machines, setMachines] = useState<{ node: string; list: readonly MachineView[] } | null>(null);
  const { node } = values;
  useEffect(() => {
    let isCancelled = false;
    void controller.tryRequest('inspect', { node }).then((details) => {
      if (!isCancelled) setMachines({ node, list: details?.machines ?? [] });
    });
    return () => {
      isCancelled = true;
    };
  }, [node]);
  if (machines?.node !== node) return null;
  const { list } = machines;
  if (list.length === 0) return <p className={styles.help}>{node} has no states now.</p>;
  const options = list.flatMap(({ id, title, chart }) =>
    chart.modes.map((mode): [string, string] => [
      machineStateKey(id, mode.id, mode.title),
      list.length > 1 ? `${mode.title} (${title})` : mode.title,
    ]),
  );
  return (
    <Choice
      title="State"
      value={values.mode}
      options={[['', 'Choose…'], ...options]}
      onChange={(mode) => {
        change({ mode });
      }}
    />
  );
}

function InvariantChoice({ values, change }: FieldsProps) {
  const invariants = useLab((state) => state.opened?.invariants) ?? NONE;
  if (invariants.length === 0) return <p className={styles.help}>This lab has no invariants.</p>;
  return (
    <Choice
      title="Invariant"
      value={values.invariant}
      options={[['', 'any of them'], ...invariants.map(({ id, title }): [string, string] => [id, title])]}
      onChange={(invariant) => {
        change({ invariant });
      }}
    />
  );
}

function MetricFields({ values, change, lines }: FieldsProps & { lines: readonly WatchedSeries[] }) {
  const line = lines.find(({ key }) => key === values.line) ?? lines[0];
  if (!line) return <p className={styles.help}>This lab has no charts.</p>;
  return (
    <>
      <Choice
        title="Series"
        value={line.key}
        options={lines.map(({ key, title }) => [key, title])}
        onChange={(key) => {
          change({ line: key });
        }}
      />
      <Choice
        title="Is"
        value={values.above ? 'above' : 'below'}
        options={[
          ['above', 'above'],
          ['below', 'below'],
        ]}
        onChange={(direction) => {
          change({ above: direction === 'above' });
        }}
      />
      <Field
        title="Value"
        help={`${line.unit === '' ? '' : `in ${line.unit}, `}checked every half second`}
        value={values.value}
        onChange={(value) => {
          change({ value });
        }}
      />
    </>
  );
}

function Field({
  title,
  help,
  value,
  onChange,
}: {
  title: string;
  help: string;
  value: string;
  onChange: (value: string) => void;
}) {
  const id = useId();
  return (
    <div className={styles.row}>
      <label htmlFor={id}>{title}</label>
      <span className={styles.control}>
        <input
          id={id}
          className={styles.field}
          inputMode="decimal"
          autoComplete="off"
          value={value}
          aria-describedby={`${id}help`}
          onChange={(event) => {
            onChange(event.target.value);
          }}
        />
        <span id={`${id}help`} className={styles.help}>
          {help}
        </span>
      </span>
    </div>
  );
}

/** A list with a label from which the user chooses one value. */
export function Choice({
  title,
  value,
  options,
  help,
  onChange,
}: {
  title: string;
  value: string;
  options: readonly (readonly [value: string, title: string])[];
  help?: string;
  onChange: (value: string) => void;
}) {
  const id = useId();
  return (
    <div className={styles.row}>
      <label htmlFor={id}>{title}</label>
      <span className={styles.control}>
        <select
          id={id}
          className={styles.field}
          value={value}
          onChange={(event) => {
            onChange(event.target.value);
          }}
        >
          {options.map(([key, label]) => (
            <option key={key} value={key}>
              {label}
            </option>
          ))}
        </select>
        {help !== undefined && <span className={styles.help}>{help}</span>}
      </span>
    </div>
  );
}
