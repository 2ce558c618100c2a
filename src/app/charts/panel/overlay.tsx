/** The elements over and under the lines of a chart: faults, events, the playhead, the cursor and the selection. */
import { usePlotArea, useYAxisScale, ZIndexLayer } from 'recharts';
import { NONE, useLab } from '../../state/run/store';
import { LABEL_ROWS, layoutBands } from '../bands';
import { thinMarks } from '../slider/range';
import { pixelOf } from '../time-axis';
import { usePlayhead } from '../use-playhead';
import styles from './charts.module.css';
import { useLabelSizes } from './label-room';
import { clampTo } from './ranges';
import { valueAt, type ChartShot, type ShownLine } from './shot';
import { useChartView, useNamedClips, useScript } from './view';

/** Layers above the lines. */
const MARKS_Z = 1100;
const CURSOR_Z = 1200;

/** A band for each fault, ticks for events, and the playhead. @param isNamed the names of the faults stand above */
export function Marks({ shot: { range, headUs }, isNamed }: { shot: ChartShot; isNamed: boolean }) {
  const { y = 0, width = 0, height = 0 } = usePlotArea() ?? {};
  const clips = useNamedClips();
  const sizes = useLabelSizes();
  // The chart of a prepared run has no mark without a name.
  const isPrepared = useScript(({ names }) => names !== null);
  const marks = useLab((state) => (isPrepared ? NONE : state.marks));
  const playhead = usePlayhead<SVGLineElement>(range, width);
  const bands = layoutBands(clips, range, width, headUs, isNamed ? LABEL_ROWS : 0, sizes);
  const seen = marks.filter(({ atUs }) => atUs >= range.fromUs && atUs <= range.toUs);
  const foot = y + height;
  return (
    <>
      {bands.map(({ id, words, x, width: wide }) => (
        <g key={id}>
          <title>{words}</title>
          <rect className={styles.band} x={x} y={y} width={wide} height={height} />
          <line className={styles.bandEdge} x1={x} x2={x} y1={y} y2={foot} />
        </g>
      ))}
      <ZIndexLayer zIndex={MARKS_Z}>
        {bands.map(
          ({ id, x, label }) =>
            label && (
              <text key={id} className={styles.bandLabel} x={x} y={y - 3 - label.row * sizes.row}>
                {label.text}
              </text>
            ),
        )}
        {thinMarks(seen, range.toUs - range.fromUs).map(({ event, node, text, kind, atUs }) => (
          <path
            key={`${event} ${node} ${text}`}
            className={kind === 'broken' ? styles.brokenTick : styles.modeTick}
            d={`M${pixelOf(range, width, atUs).toFixed(1)} ${(foot - 5).toFixed(1)}l3 5h-6z`}
          />
        ))}
        <line ref={playhead} className={styles.playhead} y1={y} y2={foot} />
      </ZIndexLayer>
    </>
  );
}

/**
 * The time under the pointer of any chart, the values of the lines there, and the range that the user is selecting.
 * The library's reference lines and dots update its store at every move, which takes twice as long.
 */
export function Cursor({ shot: { range, scale }, lines }: { shot: ChartShot; lines: readonly ShownLine[] }) {
  const { y = 0, width = 0, height = 0 } = usePlotArea() ?? {};
  const toY = useYAxisScale();
  const { cursorUs: us, drag } = useChartView();
  const toX = (atUs: number): number => pixelOf(range, width, clampTo(range, atUs));
  return (
    <ZIndexLayer zIndex={CURSOR_Z}>
      {us !== null && us === clampTo(range, us) && (
        <g className={styles.cursor}>
          <line x1={toX(us)} x2={toX(us)} y1={y} y2={y + height} />
          {lines.map((line) => {
            const value = valueAt(line, us / 1e6);
            if (value === null || value < scale.low || value > scale.high) return null;
            return <circle key={line.id} cx={toX(us)} cy={toY?.(value)} r={3} fill={`var(${line.token})`} />;
          })}
        </g>
      )}
      {drag && (
        <rect
          className={styles.chosen}
          x={toX(drag.fromUs)}
          y={y}
          width={toX(drag.toUs) - toX(drag.fromUs)}
          height={height}
        />
      )}
    </ZIndexLayer>
  );
}
