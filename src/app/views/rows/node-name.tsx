/** A node's name as a button, for the headers of views. */
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { useIsHighlighted } from '../../state/hovered-link';
import { select, useLab, type LabState } from '../../state/run/store';
import { downLabel } from '../../state/down-labels';
import styles from './rows.module.css';

/** Shows the node's current fault, as its card does. A click selects the node, and a right click opens its actions. */
export function NodeName({ id }: { id: string }) {
  const fault = useLab((state) => faultOf(state, id));
  const isSelected = useLab(({ selection }) => selection?.kind === 'node' && selection.id === id);
  const isPointed = useIsHighlighted(id);
  const props = nodeButtonProps(id);
  return (
    <button
      type="button"
      className={styles.node}
      aria-pressed={isSelected}
      data-fault={fault || undefined}
      data-pointed={isPointed || undefined}
      {...props}
      onClick={(event) => {
        if (isSelected) select(null);
        else props.onClick(event);
      }}
    >
      {id}
      {fault && ` ${fault}`}
    </button>
  );
}

function faultOf({ summaries }: LabState, id: string): string {
  const summary = summaries[id];
  if (!summary) return '';
  if (summary.life === 'down') return downLabel(summary);
  if (summary.paused) return 'paused';
  if (summary.isolated) return 'isolated';
  return summary.slow > 1 ? 'slow' : '';
}
