/** The header of a row in the log grid. */
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { useIsHighlighted } from '../../state/hovered-link';
import { useLab } from '../../state/run/store';
import styles from './log-grid.module.css';

/** The server's name, as a button that selects it. It is highlighted whenever the server is. */
export function RowHeader({ id, says }: { id: string; says: string | undefined }) {
  const isSelected = useLab(({ selection }) => selection?.kind === 'node' && selection.id === id);
  const isLit = useIsHighlighted(id);
  return (
    <button
      type="button"
      className={styles.head}
      aria-pressed={isSelected}
      aria-label={says}
      title={says}
      data-lit={isLit || undefined}
      {...nodeButtonProps(id)}
    >
      {id}
    </button>
  );
}
