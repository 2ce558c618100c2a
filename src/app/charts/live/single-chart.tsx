import { useMemo, useRef } from 'react';
import { ChartCard } from './chart-card';
import styles from './charts.module.css';
import type { Script } from './feed';
import { useFontSize } from './use-font-size';
import { useRow } from './use-row';

/** One chart by its id, which fills the box around it: that of a signal, or one of the lab's. */
export function SingleChart({ id, script }: { id: string; script?: Script }) {
  const box = useRef<HTMLDivElement>(null);
  const fontSize = useFontSize(box);
  const shown = useRow(
    useMemo(() => ({ id }), [id]),
    script,
  );
  const chart = shown?.row.first[0];
  return (
    <div ref={box} className={styles.single}>
      {chart && fontSize !== null && <ChartCard {...shown} chart={chart} index={0} fontSize={fontSize} />}
    </div>
  );
}
