/** The internal state of a node, shown on its card at high zoom. */
import { useInspection } from '../../state/run/use-inspection';
import { PlainTree } from '../inspect/plain-tree';
import styles from './node-card.module.css';

/** Lazy-loaded by `node-card.tsx`. */
export function NodeDetail({ id }: { id: string }) {
  const details = useInspection(id);
  if (!details) return null;
  return (
    <div className={styles.internals}>
      <PlainTree value={details.state} depth={2} />
    </div>
  );
}
