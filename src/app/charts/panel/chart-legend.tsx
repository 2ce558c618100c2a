import type { ChartSpec } from '../../../scenario/types';
import { classes } from '../../../ui/classes';
import { LineMark } from '../../../ui/line-mark';
import { formatNumber } from '../../../ui/format';
import styles from './charts.module.css';
import {
  ENOUGH_SAMPLES,
  lastTimeOf,
  latestOf,
  lineKey,
  samplesOf,
  TRAILING_SEC,
  valueAt,
  type ChartShot,
  type ShownLine,
} from './shot';
import { formatReading } from './ticks';
import { toggleLine, useChartView } from './view';

interface ChartLegendProps {
  spec: ChartSpec;
  shot: ChartShot | undefined;
  hidden: readonly string[];
}

/** The values of the compared run are shown only up to this number of lines. */
const COMPARED_MOST = 3;

/**
 * The lines of a chart with their values, now or at the time under the pointer. A click on a line hides or shows it.
 */
export function ChartLegend({ spec, shot, hidden }: ChartLegendProps) {
  const cursorUs = useChartView((view) => view.cursorUs);
  if (!shot) return <div className={styles.legend} />;
  const own = shot.lines.filter(({ beside }) => !beside);
  const others = new Map(shot.lines.filter(({ beside }) => beside).map((line) => [line.label, line]));
  const value = (line: ShownLine): number | null =>
    cursorUs === null ? latestOf(line, shot.range) : valueAt(line, cursorUs / 1e6);
  // Both runs are read at the same time, even if the compared run is longer.
  const otherValue = (line: ShownLine, like: ShownLine): number | null =>
    valueAt(line, cursorUs === null ? lastTimeOf(like, shot.range) : cursorUs / 1e6);
  return (
    <div className={styles.legend} role="group" aria-label={`Lines of ${spec.title}`}>
      {own.map((line) => {
        const other = own.length <= COMPARED_MOST ? others.get(line.label) : undefined;
        return (
          <Entry
            key={line.id}
            chart={spec.id}
            line={line}
            on={!hidden.includes(lineKey(spec.id, line.label))}
            value={formatReading(value(line), shot.unit)}
            other={other ? formatReading(otherValue(other, line), shot.unit) : null}
          />
        );
      })}
      {spec.series.some(({ stat }) => stat === 'ratio') ? (
        <span className={styles.samples}>{TRAILING_WORDS}</span>
      ) : (
        <SampleNote samples={samplesOf(shot.lines)} now={cursorUs === null} />
      )}
    </div>
  );
}

const TRAILING_WORDS = `last ${TRAILING_SEC} s`;

/** The window over which percentiles are computed. The number of samples is known only for the newest value. */
function SampleNote({ samples, now }: { samples: number; now: boolean }) {
  if (samples < 0) return null;
  const words = `${TRAILING_WORDS}${now ? `, n ${formatNumber(samples)}` : ''}`;
  const few = samples < ENOUGH_SAMPLES;
  return (
    <span
      className={styles.samples}
      title={`Computed over the last ${TRAILING_SEC} s: ${samples} samples${few ? ', too few for a reliable value' : ''}`}
    >
      {words}
    </span>
  );
}

interface EntryProps {
  chart: string;
  line: ShownLine;
  on: boolean;
  value: string;
  /** The value in the compared run. */
  other: string | null;
}

function Entry({ chart, line, on, value, other }: EntryProps) {
  const few = line.samples >= 0 && line.samples < ENOUGH_SAMPLES;
  return (
    <button
      type="button"
      aria-pressed={on}
      className={classes(styles.entry, line.strong && styles.strong, !on && styles.off)}
      title={`${line.label}: ${on ? 'hide' : 'show'} this line${few ? '. Faint: fewer than 100 samples' : ''}`}
      onClick={() => {
        toggleLine(chart, line.label);
      }}
    >
      <LineMark token={line.token} dash={line.dash} width={line.strong ? 2.5 : 2} faint={few || !on} />
      <span className={styles.entryName}>{line.label}</span>{' '}
      <span className={styles.value}>
        {value}
        {other !== null && <span className={styles.other}> ({other})</span>}
      </span>
    </button>
  );
}
