/** The table of the comparison view. */
import { counted } from '../../../scenario/text/wording';
import { classes } from '../../../ui/classes';
import { formatReading } from '../../../drawing/charts/ticks';
import { changeOf, evidenceOf, type Change, type ComparisonRow } from './differences';
import type { SampleStatistics } from '../../../run/shared/sweep/statistics';
import type { ManySeeds } from './many-seeds';
import { NONE } from '../../state/run/store';
import styles from './comparison.module.css';

interface TableProps {
  rows: readonly ComparisonRow[];
  /** A baseline run is pinned. */
  pinned: boolean;
  /** The results of many seeds for these runs. */
  manySeeds: ManySeeds | null;
}

/** All figures of the charts: the value in both runs, the change, and the results of many seeds. */
export function Table({ rows, pinned, manySeeds }: TableProps) {
  if (rows.length === 0) return <p className={styles.note}>This lab has no metrics to compare.</p>;
  const hasSeedChanges = pinned && manySeeds !== null && manySeeds.change.length > 0;
  const headers = ['This run', ...(pinned ? ['Baseline', 'Change'] : [])];
  const groups = [...new Set(rows.map(({ figure }) => figure.chart))];
  return (
    <div className={styles.scroll} tabIndex={0} role="region" aria-label="Metrics">
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">Over the whole run</th>
            {headers.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        {groups.map((group) => (
          <tbody key={group}>
            <tr>
              <th scope="rowgroup" colSpan={headers.length + 1} className={styles.group}>
                {group}
                {unitOf(rows, group)}
              </th>
            </tr>
            {rows
              .filter(({ figure }) => figure.chart === group)
              .map((row) => (
                <FigureRow
                  key={row.index}
                  row={row}
                  pinned={pinned}
                  manySeeds={manySeeds}
                  hasSeedChanges={hasSeedChanges}
                />
              ))}
          </tbody>
        ))}
      </table>
    </div>
  );
}

function unitOf(rows: readonly ComparisonRow[], group: string): string {
  const unit = rows.find(({ figure }) => figure.chart === group)?.unit ?? '';
  return unit === '' ? '' : `, ${unit}`;
}

function FigureRow({
  row,
  pinned,
  manySeeds,
  hasSeedChanges,
}: Pick<TableProps, 'pinned' | 'manySeeds'> & { row: ComparisonRow; hasSeedChanges: boolean }) {
  const { factor, unit, index } = row;
  const format = (value: number): string => formatReading(value * factor, unit);
  const change = (manySeeds?.change ?? NONE)[index];
  return (
    <tr>
      <th scope="row">{row.figure.label}</th>
      <td>
        {format(row.here)}
        <SpreadLines spread={manySeeds?.here[index]} read={format} />
      </td>
      {pinned && (
        <>
          <td>
            {format(row.there)}
            <SpreadLines spread={manySeeds?.there[index]} read={format} />
          </td>
          <td>
            <ChangeLine change={changeOf(row)} />
            {hasSeedChanges && change && <EvidenceLine change={evidenceOf(change, row)} />}
          </td>
        </>
      )}
    </tr>
  );
}

/** The result of many seeds for a figure: its mean, and the range that holds nine of ten values. */
function SpreadLines({
  spread,
  read: format,
}: {
  spread: SampleStatistics | undefined;
  read: (value: number) => string;
}) {
  if (!spread || spread.count === 0) return null;
  return (
    <>
      <span
        className={styles.subtext}
        title={`mean of ${counted(spread.count, 'seed')}, with its 95 % interval`}
      >
        {format(spread.mean)} ±{format(spread.margin)}
      </span>
      <span className={styles.subtext} title="range of nine of ten seeds">
        {format(spread.p5)} … {format(spread.p95)}
      </span>
    </>
  );
}

function ChangeLine({ change: { words, verdict } }: { change: Change }) {
  return (
    <span className={verdict === null ? undefined : styles[verdict]}>
      {words} {verdict !== null && <span className={styles.verdict}>{verdict}</span>}
    </span>
  );
}

/** Tells whether the change is larger than random variation. */
function EvidenceLine({ change: { words, verdict, evidence } }: { change: ReturnType<typeof evidenceOf> }) {
  return (
    <>
      <span
        className={classes(styles.subtext, verdict !== null && styles[verdict])}
        title="mean change, seed by seed"
      >
        {words}
      </span>
      <span className={styles.subtext}>{evidence}</span>
    </>
  );
}
