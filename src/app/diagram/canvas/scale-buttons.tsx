/** The buttons + and − of a group, which add and remove members while the run goes on. */
import { ViewportPortal } from '@xyflow/react';
import { Minus, Plus } from 'lucide-react';
import { use, type CSSProperties } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { addAction, removeAction, scalableGroups } from '../../state/actions/scaling';
import { useLab } from '../../state/run/store';
import type { Diagram } from '../layout/types';
import { CanScale } from './can-scale';
import type { Box } from './geometry';
import styles from './scale-buttons.module.css';
import { placeScaleButtons } from './scale-place';

function useScalableGroups(): string[] {
  const canScale = use(CanScale);
  return useLab(useShallow((state) => (canScale ? scalableGroups(state) : [])));
}

/** The buttons of each group that the diagram draws. @param corner the area that the toolbar covers */
export function DiagramScaleButtons({ diagram, corner }: { diagram: Diagram; corner: Box | null }) {
  const groups = useScalableGroups();
  const nodes = useLab((state) => state.opened?.nodes);
  return (
    <ViewportPortal>
      {groups.map((group) => {
        const members = (nodes ?? []).filter((node) => node.group === group).map(({ id }) => id);
        const box = placeScaleButtons(diagram, members, corner);
        return box && <Buttons key={group} group={group} style={{ left: box.x, top: box.y }} />;
      })}
    </ViewportPortal>
  );
}

/** The buttons of a view that draws a group itself. They are in the lower right corner of the nearest positioned element. */
export function ViewScaleButtons({ member }: { member: string | undefined }) {
  const groups = useScalableGroups();
  const group = useLab(({ opened }) => opened?.nodes.find(({ id }) => id === member)?.group ?? '');
  return groups.includes(group) && <Buttons group={group} style={{ right: 4, bottom: 4 }} />;
}

function Buttons({ group, style }: { group: string; style: CSSProperties }) {
  return (
    <div
      className={classes(styles.buttons, 'nopan')}
      style={style}
      role="group"
      aria-label={`Size of ${group}`}
      // To the diagram, this would be a click on its background, which ends the selection.
      onClick={(event) => {
        event.stopPropagation();
      }}
    >
      <ScaleButton group={group} actionOf={removeAction} Icon={Minus} />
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
