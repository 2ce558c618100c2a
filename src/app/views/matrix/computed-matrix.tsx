/** The matrix that a lab declares: each column turns on one setting, and each row is an input to try under it. */
import { Zap } from 'lucide-react';
import { useId } from 'react';
import type { Lab } from '../../../scenario/lab/types';
import type { LabMatrix } from '../../../scenario/lab/view-specs';
import { parseInput } from '../../../scenario/text/read-input';
import { Switch } from '../../../ui/switch';
import { knobSpec, setKnob } from '../../state/run/knob-spec';
import { controller } from '../../state/run/controller';
import { offerToPlay } from '../../state/run/offer-to-play';
import { knobValue, useLab, type LabState } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { viewTitle } from '../titles';
import styles from './matrix.module.css';
import { countsChart, buildMatrixTable } from './plan';
import { Table } from './table';
import { useMatrixRuns } from './use-runs';

/** Later than the end of any run. */
const NEVER_US = Number.MAX_SAFE_INTEGER;

/** Each column is computed by a background run. The switches and the last column act on the current run. */
export function ComputedMatrix({ lab, matrix }: { lab: Lab; matrix: LabMatrix }) {
  const { results, isBusy, errorMessage } = useMatrixRuns(lab, matrix);
  const table = buildMatrixTable(matrix, results);
  return (
    <section className={styles.view} aria-label={viewTitle('matrix')} aria-busy={isBusy}>
      <Table
        picture={{ ...table, note: errorMessage ?? undefined }}
        controls={matrix.columns.map((column) => (
          <ColumnSwitch key={column.knob} column={column} />
        ))}
        last={{
          title: matrix.own.title,
          cells: [
            ...matrix.rows.map((row) => <CurrentRunCell key={row.does} row={row} labels={matrix.own} />),
            <small key="" className={styles.scrollHint}>
              scroll for more columns
            </small>,
          ],
        }}
      />
    </section>
  );
}

function ColumnSwitch({ column: { title, knob, value } }: { column: LabMatrix['columns'][number] }) {
  const id = useId();
  const isOn = useLab((state) => knobValue(state, knob) === value);
  const spec = () => knobSpec(useLab.getState(), { target: knob });
  const toggle = (on: boolean): void => {
    // Switching off restores the scenario's own value.
    const to = on ? value : knobValue({ ...useLab.getState(), log: null, spec: null }, knob);
    const paramSpec = spec();
    if (paramSpec && to !== undefined) void setKnob(knob, paramSpec, to);
  };
  return (
    <span className={styles.control} title={spec()?.help}>
      <label htmlFor={id} className="visually-hidden">
        {title}
      </label>
      <Switch id={id} checked={isOn} onChange={toggle} />
    </span>
  );
}

/** The time of the current run's latest input whose text starts with `words`; null if there is none. */
function lastInputTime({ log, position }: LabState, inputPrefix: string): number | null {
  const inputs = log?.branches.find(({ id }) => id === log.current)?.inputs ?? [];
  const last = inputs.findLast(
    ({ action, target, args, atUs, muted }) =>
      !muted &&
      atUs <= position.us + 1 &&
      `${[action, target, ...args].join(' ')} `.startsWith(`${inputPrefix} `),
  );
  return last?.atUs ?? null;
}

/** A button that applies the row's input to the current run, and shows the outcome of its latest use. */
function CurrentRunCell({ row, labels }: { row: LabMatrix['rows'][number]; labels: LabMatrix['own'] }) {
  const appliedUs = useLab((state) => lastInputTime(state, row.does));
  // An outcome from before the last change of a setting says nothing about the system as it is now.
  const isStale = useLab((state) => appliedUs !== null && (lastInputTime(state, 'set') ?? 0) > appliedUs);
  const fromUs = isStale ? null : appliedUs;
  const specs = [countsChart([row.good, row.bad])];
  const charts = useWorkerQuery(
    'charts',
    fromUs === null ? null : { specs, fromUs, toUs: NEVER_US, stepUs: NEVER_US },
  );
  const lines = fromUs === null ? [] : (charts?.[0]?.lines ?? []);
  const [good = 0, bad = 0] = lines.map(({ points }) => points.at(-1) ?? 0);
  const applyInput = (): void => {
    const parsed = parseInput(`0s ${row.does}`, '');
    if (!parsed.ok) throw new Error(parsed.problem);
    const { action, target, args } = parsed.value;
    void controller.act({ action, target, args });
    offerToPlay();
  };
  const outcome =
    bad > 0 ? `${bad} ${row.badWords ?? labels.bad}` : good > 0 ? `${good} ${labels.good}` : null;
  return (
    <button
      type="button"
      className={styles.applyButton}
      data-tone={bad > 0 ? 'bad' : good > 0 ? 'good' : undefined}
      aria-label={`${labels.button}: ${row.title}${outcome === null ? '' : `, ${outcome}`}`}
      title={outcome === null ? undefined : `${labels.button} again`}
      onClick={applyInput}
    >
      <Zap size={13} aria-hidden="true" />
      {outcome ?? (isStale ? `${labels.button} again` : labels.button)}
    </button>
  );
}
