/** Shows the main state variables of the selected node, below its action bar. */
import { mainRows } from '../inspect/plain-format';
import { useInspection } from '../../state/run/use-inspection';
import styles from './main-values.module.css';

export function MainValues({ id }: { id: string }) {
  const details = useInspection(id);
  if (!details || details.texts || details.main.length === 0) return null;
  return (
    <dl className={styles.values} aria-label={`State of ${id}`} data-main-values>
      {mainRows(details.main).map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
