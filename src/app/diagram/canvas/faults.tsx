import { lazyComponent } from '../../state/loading/lazy-component';
import type { Picture } from '../layout/types';
import { useLab } from '../../state/run/store';
import type { Box } from './geometry';
import { PartitionVeils } from './partition';

const SketchLayer = lazyComponent(
  'The picture of faults',
  async () => (await import('../sketch/layer')).SketchLayer,
  {
    waiting: null,
  },
);

/** The partitions of a lab, or the partitions and the failure of own code. */
export function Faults({
  boxes,
  ...props
}: {
  placed: Picture;
  boxes: ReadonlyMap<string, Box>;
  corner: Box | null;
}) {
  const hasCode = useLab(({ lab }) => lab?.scenario.programs !== undefined);
  return hasCode ? <SketchLayer {...props} /> : <PartitionVeils boxes={boxes} />;
}
