/** Network partitions on the canvas: the user sees both sides, and heals the partition with a click. */
import { useStore } from '@xyflow/react';
import { controller } from '../../state/run/controller';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { useLab } from '../../state/run/store';
import { usePreviewedTarget } from './previewed-target';
import styles from './canvas.module.css';
import { boxesOverlap, type Box } from '../../../drawing/geometry';
import { partitionLineOf } from '../../../drawing/diagram/partition-line';

const LABEL: Box = { x: -66, y: -13, width: 132, height: 26 };
/** Along the line. On a ring, the label takes the first that covers no node. */
const LABEL_PLACES = [0.5, 0.55, 0.45, 0.6, 0.4, 0.65, 0.35, 0.7, 0.3];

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
  const label = (isHorizontal || isNamed ? LABEL_PLACES : [])
    .map((share) => ({ x: line.x1 + share * (line.x2 - line.x1), y: line.y1 + share * (line.y2 - line.y1) }))
    .find(
      ({ x, y }) =>
        !isNamed ||
        ![...boxes.values()].some((box) => boxesOverlap(box, { ...LABEL, x: x + LABEL.x, y: y + LABEL.y })),
    );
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
      {label && (
        <g className={styles.partitionName} transform={`translate(${label.x} ${label.y})`}>
          <rect {...LABEL} rx="13" />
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
