/** A view of the pinned run's diagram, at the same time and under the same faults as the current run. */
import { Button } from '../../../ui/button';
import { Canvas } from '../../diagram/canvas/canvas';
import { Captioned } from '../captioned';
import { openTwin } from '../comparison/open';
import { RunCaption } from './run-caption';
import { useLab } from '../../state/run/store';
import { Empty } from '../frame';

export function View() {
  const hasBaseline = useLab((state) => state.baseline !== null);
  if (hasBaseline)
    return (
      <Captioned caption={<RunCaption side="pinned" />}>
        <Canvas side="pinned" />
      </Captioned>
    );
  return (
    <Empty label="Side by side">
      <p>Two runs side by side: the same seed and faults, but different settings.</p>
      <p>
        <Button look="primary" onClick={() => void openTwin()}>
          Pin this run as baseline
        </Button>
      </p>
    </Empty>
  );
}
