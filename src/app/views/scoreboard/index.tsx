/**
 * A view that compares stores under a network partition: the consistency and availability that their clients got in the
 * run, and the trade-off.
 */
import { Check, X } from 'lucide-react';
import { useMemo } from 'react';
import type { Scoreboard, StoreScore } from '../../../nodes/quorum/view';
import { NONE, useLab } from '../../state/run/store';
import { useInvariantView } from '../cluster/use-invariant-view';
import { Empty, Loading } from '../frame';
import styles from './scoreboard.module.css';
import {
  availabilityCell,
  consistencyCell,
  countCell,
  successRateCell,
  wasPartitioned,
  type ScoreCell,
} from './scores';

const TONE_ICONS = { good: Check, bad: X, warn: null, muted: null };

export function View() {
  const nodes = useLab((state) => state.opened?.nodes);
  const scores = useInvariantView<Scoreboard>('scoreboard');
  const groups = useMemo(() => [...new Set(nodes?.map(({ group }) => group) ?? NONE)], [nodes]);
  if (!nodes) return <Loading />;
  const stores = groups.flatMap((group) => scores?.find(({ store }) => store === group) ?? []);
  if (stores.length === 0)
    return (
      <Empty label="Scoreboard">
        <p>No client has had a response yet.</p>
      </Empty>
    );
  return (
    <section className={styles.view} aria-label="Scoreboard">
      <div className={styles.scroller} tabIndex={0} role="region" aria-label="Stores">
        <Table stores={stores} />
      </div>
    </section>
  );
}

function partitionCaption(stores: readonly StoreScore[]): string {
  return stores.some((store) => store.split || wasPartitioned(store))
    ? 'All partitions so far'
    : 'Partition the network to fill this table';
}

function Table({ stores }: { stores: readonly StoreScore[] }) {
  const sides = [...new Set(stores.flatMap((one) => one.sides.map(({ side }) => side)))];
  const flagsStaleReads = stores.some(({ marked }) => marked > 0);
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <td>{partitionCaption(stores)}</td>
          {stores.map(({ store }) => (
            <th key={store} scope="col">
              {store.toUpperCase()}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <Row
          title="Consistent"
          help="no response contradicts another"
          stores={stores}
          cellOf={consistencyCell}
          isHeadline
        />
        <Row
          title="Available"
          help="both sides get responses"
          stores={stores}
          cellOf={availabilityCell}
          isHeadline
        />
        {sides.map((side) => (
          <Row
            key={side}
            title={`Served in the ${side}`}
            stores={stores}
            cellOf={(one) => successRateCell(one.sides.find((other) => other.side === side))}
          />
        ))}
        <Row
          title="Contradictions"
          help="stale values; rare without a partition"
          stores={stores}
          cellOf={({ anomalies }) => countCell(anomalies)}
        />
        {flagsStaleReads && (
          <Row
            title="Marked as possibly stale"
            help="and how many really were stale"
            stores={stores}
            cellOf={({ marked, markedOld }) => countCell(marked, `${markedOld} stale`)}
          />
        )}
        <Row
          title="Conflicts"
          help="found after a partition; rare without one"
          stores={stores}
          cellOf={({ conflicts, settled }) => countCell(conflicts, `${settled} resolved`)}
        />
      </tbody>
    </table>
  );
}

function Row({
  title,
  help,
  stores,
  cellOf,
  isHeadline = false,
}: {
  title: string;
  help?: string;
  stores: readonly StoreScore[];
  cellOf: (score: StoreScore) => ScoreCell;
  isHeadline?: boolean;
}) {
  return (
    <tr data-strong={isHeadline || undefined}>
      <th scope="row">
        {title}
        {help !== undefined && <small>{help}</small>}
      </th>
      {stores.map((score) => {
        const { text, tone, detail } = cellOf(score);
        const Icon = isHeadline && TONE_ICONS[tone];
        return (
          <td key={score.store} data-tone={tone}>
            {Icon && <Icon size={20} strokeWidth={2.75} aria-hidden="true" />}
            {text}
            {detail !== undefined && <small> {detail}</small>}
          </td>
        );
      })}
    </tr>
  );
}
