/** A live chart that is shown on its own, outside the row. */
import { useMemo, useRef } from 'react';
import { ChartCard } from './chart-card';
import styles from './charts.module.css';
import type { ScriptedRun } from './row-reader';
import { useFontSize } from './use-font-size';
import { useRow } from './use-row';

/** Fills its container with the chart that has this id: a signal chart, or one that the lab declares. */
export function SingleChart({ id, script }: { id: string; script?: ScriptedRun }) {
  const box = useRef<HTMLDivElement>(null);
  const fontSize = useFontSize(box);
  const current = useRow(
    useMemo(() => ({ id }), [id]),
    script,
  );
  const chart = current?.row.first[0];
  return (
    <div ref={box} className={styles.single}>
      {chart && fontSize !== null && <ChartCard {...current} chart={chart} index={0} fontSize={fontSize} />}
    </div>
  );
}
