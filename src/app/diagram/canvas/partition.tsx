/** Network partitions on the canvas: the user draws a line, sees both sides, and heals the partition with a click. */
import { useStore } from '@xyflow/react';
import { useEffect, useState, type PointerEvent } from 'react';
import { partition } from '../../state/actions/actions';
import { controller } from '../../state/run/controller';
import { activeClips } from '../../state/run/active-faults';
import { notify, useLab } from '../../state/run/store';
import { usePreviewedTarget } from './previewed-target';
import styles from './canvas.module.css';
import { sideOfLine, type Box, type Point } from './geometry';
import { toLocalPoint } from './hit';
import { partitionLineOf, middleOf } from './partition-line';
import { assignHiddenNodes } from './partition-sides';
import { disarmPartition, registerDiagram, usePartitionTool } from './partition-tool';

/**
 * Lets the user draw a line that splits the nodes. The line may cross the whole canvas or only run between the nodes.
 */
export function PartitionTool({ boxes }: { boxes: ReadonlyMap<string, Box> }) {
  const armed = usePartitionTool((tool) => tool.armed);
  const [panX, panY, zoom] = useStore((store) => store.transform);
  const [line, setLine] = useState<{ from: Point; to: Point } | null>(null);
  // A line between clients alone splits nothing.
  const hasSides = useLab(
    ({ opened }) =>
      boxes.size > 1 && opened?.nodes.some(({ id, isSource }) => !isSource && boxes.has(id)) === true,
  );
  useEffect(() => (hasSides ? registerDiagram() : undefined), [hasSides]);
  if (!armed) return null;

  const pointOf = (event: PointerEvent<HTMLElement>): Point =>
    toLocalPoint(event.currentTarget, { x: event.clientX, y: event.clientY });
  const finishLine = (event: PointerEvent<HTMLElement>): void => {
    setLine(null);
    disarmPartition();
    if (!line) return;
    const toDiagramPoint = ({ x, y }: Point): Point => ({ x: (x - panX) / zoom, y: (y - panY) / zoom });
    const [a, b] = [toDiagramPoint(line.from), toDiagramPoint(pointOf(event))];
    const [left, right] = split(boxes, a, b);
    if (Math.hypot(b.x - a.x, b.y - a.y) < 20 || left.length === 0 || right.length === 0) {
      notify('A partition needs nodes on both sides of its line.', 'warn');
      return;
    }
    const { opened } = useLab.getState();
    partition(...assignHiddenNodes([left, right], opened?.nodes ?? [], opened?.links ?? []));
  };
  return (
    <div
      className={styles.partitionTool}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        const at = pointOf(event);
        setLine({ from: at, to: at });
      }}
      onPointerMove={(event) => {
        if (line) setLine({ ...line, to: pointOf(event) });
      }}
      onPointerUp={finishLine}
      onPointerCancel={() => {
        setLine(null);
      }}
    >
      <p className={styles.hint}>Draw a line between the two sides. Esc cancels.</p>
      {line && (
        <svg width="100%" height="100%">
          <line className={styles.partitionPreview} {...extended(line.from, line.to)} />
          <line
            className={styles.partitionLine}
            x1={line.from.x}
            y1={line.from.y}
            x2={line.to.x}
            y2={line.to.y}
          />
        </svg>
      )}
    </div>
  );
}

/** Longer than any window: the infinite line splits the nodes, not only the segment that was drawn. */
const EXTENSION = 4000;

function extended(a: Point, b: Point): { x1: number; y1: number; x2: number; y2: number } {
  const size = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [dx, dy] = [((b.x - a.x) / size) * EXTENSION, ((b.y - a.y) / size) * EXTENSION];
  return { x1: a.x - dx, y1: a.y - dy, x2: b.x + dx, y2: b.y + dy };
}

/** Ids on the two sides of the line through two points. */
function split(boxes: ReadonlyMap<string, Box>, a: Point, b: Point): [string[], string[]] {
  const left: string[] = [];
  const right: string[] = [];
  for (const [id, box] of boxes) (sideOfLine(a, b, middleOf(box)) > 0 ? left : right).push(id);
  return [left, right];
}

/** Shows the active partitions, and previews that of a suggested action as a dotted line. A click heals one. */
export function PartitionLines({ boxes, isNamed }: Omit<PartitionLineProps, 'target'>) {
  const transform = useStore((store) => store.transform);
  const clips = useLab((state) => state.clips);
  const position = useLab((state) => state.position);
  const activePartitions = activeClips({ clips, position }).filter(
    ({ input }) => input.action === 'partition',
  );
  const previewedTarget = usePreviewedTarget(({ target }) => target ?? '');
  const preview = partitionLineOf(previewedTarget, boxes);
  const [x, y, zoom] = transform;
  return (
    <svg
      width="100%"
      height="100%"
      style={{ position: 'absolute', inset: 0, zIndex: 2, pointerEvents: 'none' }}
    >
      <g transform={`translate(${x} ${y}) scale(${zoom})`}>
        {preview && <line className={styles.partitionPreview} {...preview.line} />}
        {activePartitions.map(({ input }) => (
          <PartitionLine key={input.id} target={input.target} boxes={boxes} isNamed={isNamed} />
        ))}
      </g>
    </svg>
  );
}

interface PartitionLineProps {
  target: string;
  boxes: ReadonlyMap<string, Box>;
  /** Label the line whatever its direction, and omit the tint. */
  isNamed?: boolean;
}

function PartitionLine({ target, boxes, isNamed }: PartitionLineProps) {
  const geometry = partitionLineOf(target, boxes);
  if (!geometry) return null;
  const { line, tinted, isHorizontal } = geometry;
  const cardCutouts = [...boxes.values()].map(
    ({ x, y, width, height }) => `M${[x, y].join()}h${[width, 'v', height, 'h', -width].join('')}z`,
  );
  const betweenCards = {
    clipPath: `path(evenodd, 'M-9999,-9999H9999V9999H-9999z${cardCutouts.join('')}') view-box`,
  };
  const heal = (): void => void controller.act({ action: 'heal', target, args: [] });
  return (
    <>
      {(isNamed ? [] : tinted).map((box, index) => (
        <rect
          key={index}
          {...box}
          rx={Math.abs(box.width - box.height) < 1 ? box.width / 2 : 8}
          fill="var(--youbg)"
          opacity="0.6"
        />
      ))}
      <line className={styles.partitionLine} {...line} style={betweenCards} />
      {(isHorizontal || isNamed) && (
        <g
          className={styles.partitionName}
          transform={`translate(${(line.x1 + line.x2) / 2} ${(line.y1 + line.y2) / 2})`}
        >
          <rect x="-66" y="-13" width="132" height="26" rx="13" />
          <text y="4.5">network partition</text>
        </g>
      )}
      <line
        className={styles.partitionHit}
        {...line}
        style={betweenCards}
        role="button"
        tabIndex={0}
        aria-label={`Heal the partition ${target}`}
        onClick={heal}
        onKeyDown={(event) => {
          if (event.key === 'Enter') heal();
        }}
      />
    </>
  );
}
