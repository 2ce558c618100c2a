/** Chooses the layer that draws faults over the diagram. */
import { lazyComponent } from '../../state/loading/lazy-component';
import type { Diagram } from '../../../drawing/layout/types';
import { useLab } from '../../state/run/store';
import type { Box } from '../../../drawing/geometry';
import { PartitionLines } from './partition';

const SketchLayer = lazyComponent(
  'The diagram of faults',
  async () => (await import('../sketch/layer')).SketchLayer,
  {
    waiting: null,
  },
);

/** A run with user code gets the sketch layer, which also explains failures. Other runs show only partitions. */
export function Faults({ boxes, placed }: { placed: Diagram; boxes: ReadonlyMap<string, Box> }) {
  const hasCode = useLab(({ lab }) => lab?.scenario.programs !== undefined);
  return hasCode ? <SketchLayer placed={placed} /> : <PartitionLines boxes={boxes} />;
}
