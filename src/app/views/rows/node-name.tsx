/** A node's name as a button, for the headers of views. */
import { useStyledNodeButton } from '../../diagram/canvas/node-button';
import { useIsHighlighted } from '../../state/hovered-link';
import { select, useLab } from '../../state/run/store';
import { faultLabel, faultOf } from '../../../drawing/diagram/fault-labels';
import styles from './rows.module.css';

/** Shows the node's current fault, as its card does. A click selects the node, and a right click opens its actions. */
export function NodeName({ id }: { id: string }) {
  const fault = useLab(({ summaries }) => {
    const word = faultOf(summaries[id]);
    // A header has no room for the factor of a slow node.
    return word === 'down' ? faultLabel(summaries[id]) : word;
  });
  const isPointed = useIsHighlighted(id);
  const props = useStyledNodeButton(id);
  return (
    <button
      type="button"
      className={styles.node}

      data-fault={fault || undefined}
      data-pointed={isPointed || undefined}
      {...props}
      onClick={(event) => {
        if (props['aria-pressed']) select(null);
        else props.onClick(event);
      }}
    >
      {id}
      {fault && ` ${fault}`}
    </button>
  );
}
