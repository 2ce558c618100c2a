/** Adds the main diagram's fault injection tools to the ring. */
import { ReactFlowProvider } from '@xyflow/react';
import { memo, useEffect } from 'react';
import { ActionButtons } from '../../diagram/canvas/action-buttons';
import { useBarPlacement } from '../../diagram/canvas/bar-place';
import { PartitionTool, PartitionLines } from '../../diagram/canvas/partition';
import { useLab } from '../../state/run/store';
import { TOUCH_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import { TOPOLOGY } from '../../state/view-choice';
import { useShownViews } from '../use-shown-views';
import styles from './ring.module.css';
import { actionBarBox, type RingViewLayout } from './view-layout';

/** The partition tool and the action bar. If the main diagram is open too, it shows the action bar instead. */
export const RingTools = memo(function RingTools({ stage }: { stage: RingViewLayout }) {
  const { open } = useShownViews();
  // Only the servers determine the partition line, because partitioned clients are drawn in the corners.
  const partitionBoxes = stage.apart
    ? new Map([...stage.boxes].filter(([id]) => stage.centres.has(id)))
    : stage.boxes;
  return (
    // These components read the pan and zoom from React Flow, so they need a provider even though the ring has neither.
    <ReactFlowProvider>
      {!open.includes(TOPOLOGY) && <NodeActionBar stage={stage} />}
      <PartitionLines boxes={partitionBoxes} isNamed={stage.apart !== null} />
      <PartitionTool boxes={stage.boxes} />
    </ReactFlowProvider>
  );
});

function NodeActionBar({ stage }: { stage: RingViewLayout }) {
  const node = useLab(({ selection }) => (selection?.kind === 'node' ? selection : null));
  // While stepping, the middle of the ring is reserved for the next message.
  const isStepping = useLab(({ step }) => step !== null);
  const barBox = useMedia(TOUCH_SCREEN) || isStepping ? null : node && actionBarBox(stage, node.id);
  const isAtSelection = barBox !== null;
  useEffect(() => {
    useBarPlacement.setState({ isAtSelection });
    return () => {
      useBarPlacement.setState({ isAtSelection: false });
    };
  }, [isAtSelection]);
  if (!node || !barBox) return null;
  // Long labels overflow towards the middle, where no edge clips them.
  const justifyContent = barBox.x + barBox.width / 2 > stage.width / 2 ? 'flex-end' : 'flex-start';
  return (
    <div
      className={styles.actionBar}
      style={{ left: barBox.x, top: barBox.y, width: barBox.width, justifyContent }}
    >
      <ActionButtons about={node} />
    </div>
  );
}
