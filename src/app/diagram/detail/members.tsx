/** Makes the members that a group's card draws clickable, and outlines the selected one. */
import type { MouseEvent } from 'react';
import { useLab } from '../../state/run/store';
import { selectSpot } from '../canvas/anchor';
import { useSide } from '../canvas/side';
import type { Mark } from '../widgets/marks';
import styles from './detail.module.css';
import { memberBoxes } from './hit';

export function MemberTargets({ marks, members }: { marks: readonly Mark[]; members: readonly string[] }) {
  const selected = useLab(({ selection }) => (selection?.kind === 'node' ? selection.id : null));
  if (useSide() !== 'own') return null;
  return [...memberBoxes(marks, members)].map(([id, box]) => {
    const selectThis = (event: MouseEvent<SVGElement>): void => {
      selectSpot({ kind: 'node', id }, event.currentTarget.ownerSVGElement ?? event.currentTarget, event);
    };
    return (
      <rect
        key={id}
        {...box}
        rx={Math.min(box.width, box.height) / 2}
        className={styles.member}
        data-member={id}
        data-selected={id === selected || undefined}
        onClick={(event) => {
          event.stopPropagation();
          selectThis(event);
        }}
        onContextMenu={selectThis}
      />
    );
  });
}
