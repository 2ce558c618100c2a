/** The line chart of hit ratios in the race view. */
import { useRef } from 'react';
import type { RaceRow } from '../../../nodes/caching/view';
import { pathOf } from '../../charts/path';
import { useSize } from '../../../ui/use-size';
import styles from './race.module.css';
import { lineStyleOf, spreadLabels } from './format';

export interface Line {
  id: string;
  title: string;
  role: RaceRow['role'];
  /** The hit ratios from left to right; null for unknown values. */
  hitRatios: readonly (number | null)[];
}

interface HitRatioChartProps {
  lines: readonly Line[];
  title: string;
  /** The labels at both ends of the axis. */
  from: string;
  to: string;
  /** The line under the pointer, or ''. */
  hoveredId: string;
  onHover: (id: string) => void;
}

const HEIGHT = 220;
const LEFT = 46;
const RIGHT = 92;
const TOP = 10;
const FOOT = 24;
const LABEL_GAP = 14;
const TICKS = [0, 0.25, 0.5, 0.75, 1];

/** Shows hit ratios as lines, each with its name at its end. */
export function HitRatioChart({ lines, title, from, to, hoveredId, onHover }: HitRatioChartProps) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const right = Math.max(LEFT + 1, width - RIGHT);
  const toY = (share: number): number => TOP + (1 - share) * (HEIGHT - TOP - FOOT);
  const lineEndYs = lines.map(({ hitRatios }) => toY(hitRatios.findLast((share) => share !== null) ?? 0));
  const labelYs = spreadLabels(lineEndYs, LABEL_GAP, TOP, HEIGHT - FOOT);
  return (
    <div ref={box} className={styles.plot}>
      <svg width={width} height={HEIGHT} role="img" aria-label={title}>
        {TICKS.map((tick) => (
          <g key={tick}>
            <line className={styles.grid} x1={LEFT} x2={right} y1={toY(tick)} y2={toY(tick)} />
            <text className={styles.tick} x={LEFT - 6} y={toY(tick) + 4} textAnchor="end">
              {`${tick * 100} %`}
            </text>
          </g>
        ))}
        <text className={styles.tick} x={LEFT} y={HEIGHT - 6}>
          {from}
        </text>
        <text className={styles.tick} x={right} y={HEIGHT - 6} textAnchor="end">
          {to}
        </text>
        {lines.map(({ id, title: name, role, hitRatios }, index) => {
          const { colour, dash, width: thick } = lineStyleOf(index, role);
          const points = hitRatios.map((share, i) => ({
            x: LEFT + ((right - LEFT) * i) / Math.max(1, hitRatios.length - 1),
            y: share === null ? null : toY(share),
          }));
          return (
            <g
              key={id}
              className={styles.line}
              data-dim={(hoveredId !== '' && hoveredId !== id) || undefined}
              onPointerEnter={() => {
                onHover(id);
              }}
              onPointerLeave={() => {
                onHover('');
              }}
            >
              <path d={pathOf(points)} stroke={colour} strokeWidth={thick} strokeDasharray={dash} />
              <text x={right + 8} y={(labelYs[index] ?? 0) + 4} fill={colour}>
                {name}
              </text>
            </g>
          );
        })}
      </svg>
    </div>
  );
}
