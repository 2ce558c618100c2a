import type { ComponentType, PointerEvent } from 'react';
import { cssPercent } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { thinMarks } from '../slider/range';
import { timelineRange } from '../slider/timeline-range';
import type { Axis } from './axis';
import styles from './story-chart.module.css';

export interface WholeRunProps {
  axis: Axis;
  isInBeat: boolean;
  /** Draws the bookmarks on the line. */
  Flags?: ComponentType<{ rangeUs: number }>;
}

/** The whole run in one line: where the chart stands in it, what happened, and the bookmarks. A click jumps. */
export function WholeRun({ axis, isInBeat, Flags }: WholeRunProps) {
  const rangeUs = useLab(timelineRange);
  const headUs = useLab((state) => state.headUs);
  const marks = useLab((state) => state.marks);
  const bookmarked = useLab((state) => (state.log?.bookmarks?.length ?? 0) > 0);
  // As long as the chart shows the whole run or the whole beat, the line would only repeat it.
  if (headUs <= axis.toUs && (axis.fromUs === 0 || isInBeat) && !bookmarked)
    return <div className={styles.whole} />;
  const goTo = (event: PointerEvent): void => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    const share = Math.min(1, Math.max(0, (event.clientX - left) / width));
    void controller.seek(Math.min(headUs, share * rangeUs));
  };
  return (
    <div
      className={styles.whole}
      onPointerDown={(event) => {
        // Bookmarks have their own click.
        if (event.target instanceof HTMLButtonElement) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        goTo(event);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) goTo(event);
      }}
    >
      <div className={styles.track} />
      <div
        className={styles.shown}
        style={{
          left: cssPercent(Math.min(axis.fromUs, rangeUs), rangeUs),
          width: cssPercent(Math.max(0, Math.min(axis.toUs, headUs) - axis.fromUs), rangeUs),
        }}
      />
      {thinMarks(marks, rangeUs).map(({ event, node, text, kind, atUs }) => (
        <span
          key={`${event} ${node} ${text}`}
          className={styles.mark}
          data-kind={kind}
          style={{ left: cssPercent(atUs, rangeUs) }}
        />
      ))}
      {Flags && <Flags rangeUs={rangeUs} />}
    </div>
  );
}
