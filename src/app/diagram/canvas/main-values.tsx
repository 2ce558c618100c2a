/** Shows the main state variables of the selected node. */
import { useCallback, useRef, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { mainRows } from '../inspect/plain-format';
import { useInspection } from '../../state/run/use-inspection';
import { useBarPlacement } from './bar-place';
import styles from './main-values.module.css';
import { useFloating } from './use-floating';

/** They float beside the node when its action bar is there, and otherwise form a strip above the bar. */
export function MainValues({ id }: { id: string }) {
  const details = useInspection(id);
  const isAtSelection = useBarPlacement((bar) => bar.isAtSelection);
  if (!details || details.texts || details.main.length === 0) return null;
  const values = (
    <dl aria-label={`State of ${id}`} data-main-values>
      {mainRows(details.main).map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
  if (isAtSelection) return createPortal(<FloatingValues id={id}>{values}</FloatingValues>, document.body);
  return (
    <div className={styles.strip}>
      <b>{id}</b>
      {values}
    </div>
  );
}

function FloatingValues({ id, children }: { id: string; children: ReactNode }) {
  const card = useRef<HTMLDivElement>(null);
  const keepVisible = '[data-action-bar]';
  const position = useFloating(
    card,
    useCallback(() => ({ nodes: [id], keeps: keepVisible, isInView: true }), [id]),
  );
  return (
    <div
      ref={card}
      className={styles.floating}
      style={position ? { left: position.x, top: position.y } : { opacity: 0 }}
    >
      <b>{id}</b>
      {children}
    </div>
  );
}
