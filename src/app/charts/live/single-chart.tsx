import { useMemo } from 'react';
import { ChartCard } from './chart-card';
import styles from './charts.module.css';
import type { Script } from './feed';
import { useRow } from './use-row';

/** One chart by its id, which fills the box around it: that of a signal, or one of the lab's. */
export function SingleChart({ id, script }: { id: string; script?: Script }) {
  const shown = useRow(
    useMemo(() => ({ id }), [id]),
    script,
  );
  const chart = shown?.row.first[0];
  return (
    <div className={styles.single}>{chart && <ChartCard {...shown} chart={chart} index={0} isLow />}</div>
  );
}
