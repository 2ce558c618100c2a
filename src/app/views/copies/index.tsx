import type { Copies } from '../../../nodes/quorum/shown';
import { openClips } from '../../state/run/open-clips';
import { useLab } from '../../state/run/store';
import { useOutOfReach } from '../cluster/use-out-of-reach';
import { usePictures } from '../cluster/use-pictures';
import { Aside, Empty, Loading } from '../frame';
import styles from './copies.module.css';
import { rowsOf, sayRule, type CopiesRow } from './rows';

const MOST_KEYS = 100;

/** The replicas of each key of a quorum store, and how many more of them may fail. */
export function View() {
  const isSplit = useLab((state) => openClips(state).some(({ input }) => input.action === 'partition'));
  const glances = usePictures<Copies>('copies', { mostKeys: MOST_KEYS });
  const out = useOutOfReach(null);
  if (!glances) return <Loading />;
  const picture = glances.find((glance) => glance.picture)?.picture;
  if (!picture) return <Empty label="Copies">No node of this lab keeps copies of keys.</Empty>;
  return (
    <Aside label="Copies" title="Who keeps which keys">
      <table className={styles.table}>
        <tbody>
          {rowsOf(picture, out).map((row) => (
            <Row key={row.keys[0]} row={row} out={out} />
          ))}
        </tbody>
      </table>
      <p>
        {sayRule(picture)}
        {isSplit && ' The table counts those on the larger side of the partition.'}
        {picture.keys > MOST_KEYS && ` These are the first ${MOST_KEYS} keys.`}
      </p>
    </Aside>
  );
}

function Row({ row: { keys, replicas, says, tone }, out }: { row: CopiesRow; out: readonly string[] }) {
  return (
    <tr>
      <th scope="row" title={keys.join(', ')}>
        {keys.length === 1 && 'key '}
        <b>{keys.length === 1 ? keys[0] : keys.length}</b>
        {keys.length > 1 && ' keys'}
      </th>
      <td>
        <div className={styles.copies}>
          {replicas.map((id) =>
            out.includes(id) ? (
              <del key={id} title="out of reach">
                {id}
              </del>
            ) : (
              <span key={id}>{id}</span>
            ),
          )}
        </div>
      </td>
      <td data-tone={tone}>{says}</td>
    </tr>
  );
}
