/** Reserves the place of a lab's state machine below the diagram, so that nothing moves when its code arrives. */
import type { ReactNode, RefObject } from 'react';
import { useSize } from '../../../ui/use-size';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useLab } from '../../state/run/store';
import { usePrefs } from '../../state/storage/prefs';
import { useShownViews } from '../../views/use-shown-views';
import styles from './workbench.module.css';

const MachinePanel = lazyComponent(
  'The state machine',
  async () => (await import('../../features/code/machine/machine-panel')).MachinePanel,
  { waiting: null },
);

/** Mirrors the height of `.diagram > main`. */
const MIN_DIAGRAM_PX = 346;

/** @param area the element that the diagram and the machine share */
export function MachineSlot({ area }: { area: RefObject<HTMLElement | null> }): ReactNode {
  const height = useLab(({ lab }) => lab?.stateMachine?.height);
  const available = useSize(area)?.height ?? 0;
  const isCodeOpen = usePrefs(({ tools }) => tools.includes('code'));
  const { all, opening, show } = useShownViews();
  if (!all.includes('statechart')) return null;
  if (height === undefined || available - height < MIN_DIAGRAM_PX || !opening || isCodeOpen) return null;
  return (
    <div className={styles.machine} style={{ height }}>
      <MachinePanel
        onExpand={() => {
          show('statechart');
        }}
      />
    </div>
  );
}
