/** Adds the main diagram's partition lines to the ring. */
import { memo, useMemo } from 'react';
import type { Scene } from '../../../drawing/diagram/scene';
import { PartitionLines } from '../../diagram/canvas/partition';
import type { RingViewLayout } from './view-layout';

export const RingTools = memo(function RingTools({ stage, scene }: { stage: RingViewLayout; scene: Scene }) {
  const { boxes, obstacles } = useMemo(
    () => ({
      // Only the servers determine the partition line, because partitioned clients are drawn in the corners.
      boxes: stage.apart ? new Map([...stage.boxes].filter(([id]) => stage.centres.has(id))) : stage.boxes,
      obstacles: [...(stage.apart?.values() ?? [])],
    }),
    [stage],
  );
  return (
    <PartitionLines
      boxes={boxes}
      obstacles={obstacles}
      scene={scene}
      area={stage}
      isNamed={stage.apart !== null}
    />
  );
});
