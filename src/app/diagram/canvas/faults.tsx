/** Chooses the layer that draws faults over the diagram. */
import { useViewportStore, ViewportPortal } from '@xyflow/react';
import { useMemo, type ReactNode } from 'react';
import type { Scene } from '../../../drawing/diagram/scene';
import { useWireTexts } from '../detail/wire-texts';
import { lazyComponent } from '../../state/loading/lazy-component';
import type { Diagram } from '../../../drawing/layout/types';
import { useLab } from '../../state/run/store';
import type { Box } from '../../../drawing/geometry';
import { classes } from '../../../ui/classes';
import styles from './canvas.module.css';
import { PartitionLines } from './partition';

const SketchLayer = lazyComponent(
  'The diagram of faults',
  async () => (await import('../sketch/layer')).SketchLayer,
  {
    waiting: null,
  },
);

interface FaultsProps {
  placed: Diagram;
  boxes: ReadonlyMap<string, Box>;
  scene: Scene;
}

/** A run with user code gets the sketch layer, which also explains failures. Other runs show only partitions. */
export function Faults(props: FaultsProps): ReactNode {
  const hasCode = useLab(({ lab }) => lab?.scenario.programs !== undefined);
  return hasCode ? <SketchLayer placed={props.placed} /> : <Partitions {...props} />;
}

function Partitions({ placed, ...props }: FaultsProps): ReactNode {
  const transform = useViewportStore((store) => store.transform);
  const texts = useWireTexts(({ boxes }) => boxes);
  const obstacles = useMemo(() => [...(placed.headings ?? []), ...texts], [placed, texts]);
  return (
    <PartitionLines
      {...props}
      obstacles={obstacles}
      area={placed}
      transform={transform}
      ClickLayer={BelowCards}
    />
  );
}

/** An SVG layer between the links and the cards. React Flow pans and zooms it. */
function BelowCards({ children }: { children: ReactNode }): ReactNode {
  return (
    <ViewportPortal>
      <svg className={classes(styles.layer, styles.belowCards, 'nopan')}>{children}</svg>
    </ViewportPortal>
  );
}
