import { Lock } from 'lucide-react';
import { useMemo, useRef } from 'react';
import type { Transactions as Shown } from '../../../nodes/commit/shown';
import { formatMoment } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useGivers, usePictures } from '../cluster/use-pictures';
import { Empty, Loading } from '../frame';
import { NodeName } from '../rows/node-name';
import { useFollowed, useFollowedInSight, type Followed } from '../rows/use-followed';
import { Waited } from '../rows/waited';
import {
  boardOf,
  captionOf,
  endOf,
  queueAt,
  sayWaiting,
  type Board,
  type Claimant,
  type TransactionRow,
} from './board';
import styles from './transactions.module.css';

/** The owner of each lock and the transactions that wait for it, and the state of each transaction at each node. */
export function View() {
  const opened = useLab((state) => state.opened);
  const nodes = useGivers<Shown>('transactions');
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
      <Phases board={board} />
      <Transactions board={board} followed={followed} />
      <Locks board={board} followed={followed.id} />
    </section>
  );
}

/** The rounds of messages of one transaction. Each is a question to every participant, and its answer. */
function Phases({ board: { nodes, participants, hasPreCommit } }: { board: Board }) {
  const messages = String(2 * participants.length);
  // The phase is of use only while the coordinator is down.
  const [extra, why] = !hasPreCommit
    ? ['off', 'only the coordinator knows the votes']
    : nodes.at(0)?.up
      ? ['costs', `${messages} more messages a trip`]
      : ['on', 'nobody commits before all know the votes'];
  return (
    <ol className={styles.phases} aria-label="Phases">
      <li>
        <b>Phase 1: all vote</b> <span>{messages} messages a trip</span>
      </li>
      <li data-extra={extra}>
        <b>{hasPreCommit ? 'Phase 2: pre-commit' : 'No pre-commit phase'}</b> <span>{why}</span>
      </li>
      <li>
        <b>Phase {hasPreCommit ? 3 : 2}: all commit</b> <span>{messages} messages a trip</span>
      </li>
    </ol>
  );
}

/** Under each participant the locks that matter most. */
function Locks({ board, followed }: { board: Board; followed: number | null }) {
  const { nodes, participants } = board;
  const queues = participants.map((_, i) => queueAt(board, i));
  const isBlocked = queues.some((queue) => queue.at(0)?.standing === 'blocked');
  return (
    <table className={styles.locks} aria-label="Locks">
      <tbody>
        <tr data-bad={isBlocked || undefined}>
          <th scope="row">Locks</th>
          {nodes.map(({ id, up }) => {
            const claimants = queues[participants.findIndex((one) => one.id === id)];
            return (
              <td key={id}>
                {claimants && <span className="visually-hidden">{id}: </span>}
                {claimants &&
                  (up ? (
                    <Queue claimants={claimants} followed={followed} />
                  ) : (
                    <span className={styles.pill}>down</span>
                  ))}
              </td>
            );
          })}
          <td className={styles.end}>
            {isBlocked ? 'others cannot book these places' : 'a lock lasts until the decision'}
          </td>
        </tr>
      </tbody>
    </table>
  );
}

/** The owner of a lock, and how many wait for it. */
function Queue({ claimants, followed }: { claimants: readonly Claimant[]; followed: number | null }) {
  const [holder, ...waiting] = claimants;
  if (holder === undefined) return <span className={styles.pill}>all free</span>;
  const [count, who, wait] = sayWaiting(waiting).split(' ');
  return (
    <span
      className={styles.pill}
      data-standing={holder.standing}
      data-followed={holder.name === `trip ${String(followed)}` || undefined}
      title={claimants.map(({ name }) => name).join(', then ')}
    >
      <Lock size={15} aria-hidden="true" />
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
              <th key={id} scope="col" data-node={id}>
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
  const { id, row, atUs, cells, blockedSinceUs, isRescued } = transaction;
  const end = endOf(transaction);
  const isFollowed = id === followed.id;
  return (
    <tr
      aria-current={isFollowed || undefined}
      data-good={isRescued}
      data-bad={blockedSinceUs !== undefined || end === 'partly booked' || undefined}
    >
      <th scope="row">
        <button
          type="button"
          title={`T${id}, row ${row}. Go to ${formatMoment(atUs)}`}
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
          captionOf(transaction)
        ) : (
          <Waited sinceUs={blockedSinceUs}>locked, since their votes</Waited>
        )}
      </td>
    </tr>
  );
}
