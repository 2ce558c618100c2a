/** The buttons + and − of a group, which add and remove members while the run goes on. */
import { ViewportPortal } from '@xyflow/react';
import { Minus, Plus } from 'lucide-react';
import type { CSSProperties } from 'react';
import { IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { addAction, removeAction, sizeLabel } from '../../state/actions/scaling';
import { groupOfNode } from '../../state/run/nodes';
import { useLab } from '../../state/run/store';
import styles from './scale-buttons.module.css';
import { useScalableGroups, type ScalePlaces } from './use-scale-places';

/** The buttons of each group that the diagram draws. */
export function DiagramScaleButtons({ places }: { places: ScalePlaces }) {
  return (
    <ViewportPortal>
      {places.map(({ group, isStacked, x, y, width }) => (
        <Buttons key={group} group={group} isStacked={isStacked} style={{ left: x, top: y, width }} />
      ))}
    </ViewportPortal>
  );
}

/** The buttons of a view that draws a group itself. They are in the lower right corner of the nearest positioned element. */
export function ViewScaleButtons({ member = '' }: { member: string | undefined }) {
  const groups = useScalableGroups();
  const group = useLab((state) => groupOfNode(state, member));
  return groups.includes(group) && <Buttons group={group} isStacked style={{ right: 4, bottom: 4 }} />;
}

function Buttons({ group, isStacked, style }: { group: string; isStacked: boolean; style: CSSProperties }) {
  const label = useLab((state) => sizeLabel(state, group));
  return (
    <div
      className={classes(styles.buttons, isStacked && styles.stacked, 'nopan')}
      style={style}
      role="group"
      aria-label={`Size of ${group}`}
      // To the diagram, this would be a click on its background, which ends the selection.
      onClick={(event) => {
        event.stopPropagation();
      }}
    >
      <ScaleButton group={group} actionOf={removeAction} Icon={Minus} />
      <span className={styles.label}>{label}</span>
      <ScaleButton group={group} actionOf={addAction} Icon={Plus} />
    </div>
  );
}

interface ScaleButtonProps {
  group: string;
  actionOf: typeof addAction;
  Icon: typeof Plus;
}

function ScaleButton({ group, actionOf, Icon }: ScaleButtonProps) {
  const title = useLab((state) => actionOf(state, group).title);
  const refusal = useLab((state) => actionOf(state, group).refusal);
  return (
    <IconButton
      size="small"
      label={title}
      refusal={refusal}
      icon={<Icon size={14} aria-hidden="true" />}
      onClick={() => {
        actionOf(useLab.getState(), group).run();
      }}
    />
  );
}
