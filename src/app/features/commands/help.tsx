/** The dialog that lists the keyboard shortcuts. */
import { useId } from 'react';
import { Dialog } from '../../../ui/dialog';
import { Kbd } from '../../../ui/kbd';
import { Switch } from '../../../ui/switch';
import { allowSingleKeys, usePrefs } from '../../state/storage/prefs';
import { closeDialogs } from '../../state/dialogs';
import styles from './help.module.css';
import { KEY_ROWS, formatKey, type KeyRow } from '../../state/actions/keys';

const GROUPS: readonly KeyRow['group'][] = ['Time', 'System', 'Canvas', 'Page'];

/** The list of all keys, and the switch for keys without a modifier. */
export function Help() {
  const id = useId();
  const singleKeys = usePrefs((prefs) => prefs.singleKeys);
  return (
    <Dialog title="Keyboard shortcuts" onClose={closeDialogs}>
      <div className={styles.switch}>
        <label htmlFor={id}>
          Single-key shortcuts
          <span className={styles.help}>Keys without a modifier run commands, except while you type.</span>
        </label>
        <Switch id={id} checked={singleKeys} onChange={allowSingleKeys} />
      </div>
      <table className={styles.table} data-keys>
        <caption className="visually-hidden">Keys and what they do</caption>
        {GROUPS.map((group) => (
          <tbody key={group}>
            <tr>
              <th colSpan={2} scope="rowgroup">
                {group}
              </th>
            </tr>
            {KEY_ROWS.filter((row) => row.group === group).map((row) => (
              <tr key={row.title} data-off={(!singleKeys && row.always !== true) || undefined}>
                <td>
                  <Keys row={row} />
                </td>
                <td>{row.title}</td>
              </tr>
            ))}
          </tbody>
        ))}
      </table>
      <p className={styles.help}>
        Tab moves through all elements. Enter opens the action bar of a node or link, and Shift F10 all its
        actions. Space selects it. The arrow keys move a selected node.
      </p>
    </Dialog>
  );
}

function Keys({ row: { commands, range } }: { row: KeyRow }) {
  const names = Object.keys(commands);
  const visibleKeys = range ? [names[0] ?? '', names[names.length - 1] ?? ''] : names;
  return visibleKeys.map((name, index) => (
    <span key={name}>
      {index > 0 && (range ? ' … ' : ' ')}
      <Kbd>{formatKey(name)}</Kbd>
    </span>
  ));
}
