/** Renders plain data, such as the state of a node, as a tree or as verbatim text. */
import type { Plain } from '../../../protocol/messages';
import styles from './plain-tree.module.css';
import { entriesOf, formatLeaf, formatFieldName } from './plain-format';

const ITEMS_SHOWN = 24;

/** Plain data as a tree of names and values. The first `depth` levels are open. */
export function PlainTree({ value, depth = 3 }: { value: Plain; depth?: number }) {
  if (value === null || typeof value !== 'object') return <span>{formatLeaf('', value)}</span>;
  const entries = entriesOf(value);
  if (entries.length === 0) return <span className={styles.empty}>empty</span>;
  return (
    <dl className={styles.tree}>
      {entries.slice(0, ITEMS_SHOWN).map(([name, item]) => (
        <div key={name} className={styles.row}>
          <dt>{formatFieldName(name)}</dt>
          <dd>
            {typeof item === 'object' && item !== null && depth > 1 ? (
              <PlainTree value={item} depth={depth - 1} />
            ) : (
              formatLeaf(name, item)
            )}
          </dd>
        </div>
      ))}
      {entries.length > ITEMS_SHOWN && (
        <div className={styles.empty}>and {entries.length - ITEMS_SHOWN} more</div>
      )}
    </dl>
  );
}

/** Text from user code, verbatim. */
export function PlainText({ title, text }: { title: string; text: string }) {
  return (
    <pre className={styles.text} role="group" aria-label={title} tabIndex={0}>
      {text}
    </pre>
  );
}
