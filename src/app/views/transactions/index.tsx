import { Lock } from 'lucide-react';
import { useMemo, useRef } from 'react';
import type { Transactions as Shown } from '../../../nodes/commit/shown';
import { formatMoment } from '../../format';
import { controller } from '../../run/controller';
import { NONE, useLab } from '../../run/store';
import { usePictures } from '../cluster/use-pictures';
import { Empty, Loading } from '../frame';
import { NodeName } from '../rows/node-name';
import { useFollowed, useFollowedInSight, type Followed } from '../rows/use-followed';
import { Waited } from '../rows/waited';
import { boardOf, endOf, sayWaiting, type Board, type Claimant, type TransactionRow } from './board';
import styles from './transactions.module.css';

const KINDS: ReadonlySet<string> = new Set(['commit-coordinator', 'commit-participant']);

/** The owner of each lock and the transactions that wait for it, and the state of each transaction at each node. */
export function View() {
  const opened = useLab((state) => state.opened);
  const nodes = useMemo(
    () => opened?.nodes.flatMap(({ id, kind }) => (KINDS.has(kind) ? [id] : [])) ?? NONE,
    [opened],
  );
  const glances = usePictures<Shown>('transactions', null, nodes);
  const followed = useFollowed('trip');
  const board = useMemo(
    () => (glances === null ? null : boardOf(glances, followed.id)),
    [glances, followed.id],
  );
  if (opened && nodes.length === 0) {
    return (
      <Empty label="Transactions">
        <p>No node of this lab takes part in transactions.</p>
      </Empty>
    );
  }
  if (board === null) return <Loading />;
  return (
    <section className={styles.view} aria-label="Transactions">
      <Transactions board={board} followed={followed} />
      <Locks board={board} followed={followed.id} />
    </section>
  );
}

/** The rows of each participant's database. */
function Locks({ board: { participants, locks }, followed }: { board: Board; followed: number | null }) {
  return (
    <table className={styles.locks} aria-label="Locks">
      <caption>
        <strong>Locks</strong> A trip locks one row in each database until the decision is stored there.{' '}
        <span>Guests need the same rows at the hotel.</span>
      </caption>
      <thead>
        <tr>
          <td />
          {locks.map(({ row }) => (
            <th key={row} scope="col">
              row {row}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {participants.map(({ id, up }, i) => (
          <tr key={id}>
            <th scope="row">{id}</th>
            {locks.map(({ row, cells }) => (
              <td key={row}>
                {up ? (
                  <Queue claimants={cells[i] ?? []} followed={followed} />
                ) : (
                  <span className={styles.pill}>down</span>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The owner of a lock, and how many wait for it. */
function Queue({ claimants, followed }: { claimants: readonly Claimant[]; followed: number | null }) {
  const [holder, ...waiting] = claimants;
  if (holder === undefined) return <span className={styles.pill}>free</span>;
  const [count, who, wait] = sayWaiting(waiting).split(' ');
  return (
    <span
      className={styles.pill}
      data-standing={holder.standing}
      data-followed={holder.name === `trip ${String(followed)}` || undefined}
      title={claimants.map(({ name }) => name).join(', then ')}
    >
      <Lock size={12} aria-hidden="true" />
      <span>
        {holder.name}
        {waiting.length > 0 && (
          <strong>
            {count} <span>{who}</span> {wait}
          </strong>
        )}
      </span>
    </span>
  );
}

function Transactions({ board: { nodes, transactions }, followed }: { board: Board; followed: Followed }) {
  const scroller = useRef<HTMLDivElement>(null);
  useFollowedInSight(scroller, followed.id);
  return (
    <div ref={scroller} className={styles.scroller}>
      <table className={styles.transactions} aria-label="Transactions">
        <thead>
          <tr>
            <td />
            {nodes.map(({ id }) => (
              <th key={id} scope="col">
                <NodeName id={id} />
              </th>
            ))}
            <td className={styles.end} />
          </tr>
        </thead>
        <tbody>
          {transactions.map((one) => (
            <Row key={one.id} transaction={one} nodes={nodes} followed={followed} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Row({
  transaction,
  nodes,
  followed,
}: {
  transaction: TransactionRow;
  nodes: Board['nodes'];
  followed: Followed;
}) {
  const { id, row, atUs, cells, blockedSinceUs } = transaction;
  const end = endOf(transaction);
  const isFollowed = id === followed.id;
  return (
    <tr
      aria-current={isFollowed || undefined}
      data-bad={blockedSinceUs !== undefined || end === 'partly booked' || undefined}
    >
      <th scope="row">
        <button
          type="button"
          title={`T${String(id)}, row ${String(row)}. Go to ${formatMoment(atUs)}`}
          onClick={() => void controller.seek(atUs)}
        >
          trip {id}
        </button>
      </th>
      {cells.map(({ standing, says }, i) => (
        <td key={nodes[i]?.id}>
          <span
            className={styles.pill}
            data-standing={standing}
            data-next={(isFollowed && nodes[i]?.id === followed.nextNode) || undefined}
          >
            {says}
          </span>
        </td>
      ))}
      <td className={styles.end}>
        {blockedSinceUs === undefined ? (
          end
        ) : (
          <Waited sinceUs={blockedSinceUs}>{`blocked, locks row ${String(row)}`}</Waited>
        )}
      </td>
    </tr>
  );
}
