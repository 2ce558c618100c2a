/** Adds the main diagram's partition lines to the ring. */
import { ReactFlowProvider } from '@xyflow/react';
import { memo } from 'react';
import { PartitionLines } from '../../diagram/canvas/partition';
import type { RingViewLayout } from './view-layout';

export const RingTools = memo(function RingTools({ stage }: { stage: RingViewLayout }) {
  // Only the servers determine the partition line, because partitioned clients are drawn in the corners.
  const partitionBoxes = stage.apart
    ? new Map([...stage.boxes].filter(([id]) => stage.centres.has(id)))
    : stage.boxes;
  return (
    // The lines read the pan and zoom from React Flow, so they need a provider even though the ring has neither.
    <ReactFlowProvider>
      <PartitionLines boxes={partitionBoxes} isNamed={stage.apart !== null} />
    </ReactFlowProvider>
  );
});
