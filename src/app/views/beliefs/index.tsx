/** A view that compares the true state (first row) with what each node believes (one row for each). */
import type { Beliefs } from '../../../nodes/serving/view';
import { usePictures } from '../cluster/use-pictures';
import { Aside, Empty, Loading } from '../frame';
import styles from './beliefs.module.css';
import { tableOf, type Row } from './table';

/** With more rows of beliefs than this, the table uses compact rows. */
const MOST_ROOMY = 6;

export function View() {
  const glances = usePictures<Beliefs>('beliefs', null);
  if (!glances) return <Loading />;
  const table = tableOf(glances);
  if (!table) return <Empty label="Beliefs">No node tells what it believes.</Empty>;
  const { topic, columns, truth, believers } = table;
  return (
    <Aside label="Beliefs" title={topic.title}>
      <table className={styles.table} data-dense={believers.length > MOST_ROOMY || undefined}>
        <thead>
          <tr>
            <td />
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody className={styles.truth}>
          <Cells row={truth} columns={columns.length} />
        </tbody>
        <tbody>
          {believers.map((row, place) => (
            <Cells key={place} row={row} columns={columns.length} />
          ))}
        </tbody>
      </table>
      {topic.note !== '' && <p>{topic.note}</p>}
    </Aside>
  );
}

function Cells({ row: { name, cells }, columns }: { row: Row; columns: number }) {
  return (
    <tr>
      <th scope="row">{name}</th>
      {cells.map(({ says, tone }, place) => (
        <td key={place} colSpan={columns / cells.length}>
          <span data-tone={tone}>{says}</span>
        </td>
      ))}
    </tr>
  );
}
