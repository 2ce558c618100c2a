/** The header of a row in the log grid. */
import { useStyledNodeButton } from '../../diagram/canvas/node-button';
import { useIsHighlighted } from '../../state/hovered-link';
import styles from './log-grid.module.css';

/** The server's name, as a button that selects it. It is highlighted whenever the server is. */
export function RowHeader({ id, says }: { id: string; says: string | undefined }) {
  const isLit = useIsHighlighted(id);
  return (
    <button
      type="button"
      className={styles.head}

      aria-label={says}
      title={says}
      data-lit={isLit || undefined}
      {...useStyledNodeButton(id)}
    >
      {id}
    </button>
  );
}
