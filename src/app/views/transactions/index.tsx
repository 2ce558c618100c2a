/**
 * A view of one distributed transaction (the booking of a *trip*) as a sequence diagram with locks, and the outcomes of
 * the other transactions.
 */
import { Lock } from 'lucide-react';
import { useMemo, useRef, useState, type CSSProperties } from 'react';
import type { Transactions as Shown } from '../../../nodes/commit/view';
import { formatMoment } from '../../../drawing/text/format';
import { useSize } from '../../../ui/use-size';
import { Drawing } from '../../diagram/detail/drawing';
import { describeArrow } from '../../../drawing/widgets/arrows';
import { presentFromUs } from '../../state/lesson/store';
import { controller } from '../../state/run/controller';
import { playsFast } from '../../state/run/plays-fast';
import { useLab } from '../../state/run/store';
import { useViewProviders, useViewData } from '../cluster/use-view-data';
import { Empty, Loading } from '../frame';
import { NodeName } from '../rows/node-name';
import { useFollowed, type Followed } from '../rows/use-followed';
import { ElapsedTime } from '../rows/elapsed-time';
import {
  boardOf,
  outcomeOf,
  lockQueueAt,
  type Board,
  type Claimant,
  type TransactionRow,
} from '../../../drawing/views/transactions/board';
import { arrowOf, drawLifelines } from '../../../drawing/views/transactions/lifelines';
import { nextListing, withoutOldTrips, type Listing } from './listing';
import { NoTrip } from './no-trip';
import styles from './transactions.module.css';
import { roundsOf, chooseTransaction } from '../../../drawing/views/transactions/trip';

/** Up to this speed, the messages of a trip can be watched one by one. */
const MAX_WATCHABLE_SPEED = 0.25;
/** The height of a row in the list of transactions, and of the text below the list. */
const LIST = { row: 48, foot: 60 };

export function View() {
  const opened = useLab((state) => state.opened);
  const nodes = useViewProviders<Shown>('transactions');
  const snapshots = useViewData<Shown>('transactions', null, nodes);
  const followed = useFollowed('trip');
  const fromUs = useLab(presentFromUs);
  const board = useMemo(() => {
    const whole = snapshots && boardOf(snapshots, followed.id);
    return whole && withoutOldTrips(whole, fromUs, followed.id);
  }, [snapshots, followed.id, fromUs]);
  if (opened && nodes.length === 0) {
    return (
      <Empty label="Transactions">
        <p>No node of this lab takes part in transactions.</p>
      </Empty>
    );
  }
  return board === null ? <Loading /> : <TransactionBoard board={board} followed={followed} />;
}

/** The trips to show while the run plays fast; otherwise null. */
function useListing(board: Board, isPointedAt: boolean): Listing | null {
  const isFast = useLab(playsFast);
  const [kept, setKept] = useState<{ board: Board; listing: Listing } | null>(null);
  if (!isFast) {
    if (kept) setKept(null);
    return null;
  }
  if (kept?.board === board) return kept.listing;
  const { position, speed } = useLab.getState();
  const listing = nextListing(kept?.listing ?? null, board, position.us / 1e6 / speed, isPointedAt);
  setKept({ board, listing });
  return listing;
}

/** The first rows. The last of them gives way to the drawn trip, if that is further down. */
function rowsThatFit(
  rows: readonly TransactionRow[],
  drawn: TransactionRow | undefined,
  height: number,
): TransactionRow[] {
  const first = rows.slice(0, Math.max(1, Math.floor((height + LIST.foot) / LIST.row)));
  const hidden = rows.slice(first.length).find(({ id }) => id === drawn?.id);
  return hidden ? [...first.slice(0, -1), hidden] : first;
}

function TransactionBoard({ board: present, followed }: { board: Board; followed: Followed }) {
  const diagramBox = useRef<HTMLDivElement>(null);
  const size = useSize(diagramBox);
  const isSlowMotion = useLab(({ speed }) => speed <= MAX_WATCHABLE_SPEED);
  const [isPointedAt, setPointedAt] = useState(false);
  const listing = useListing(present, isPointedAt);
  const board = listing ? { ...present, hops: listing.hops } : present;
  const trip =
    board.transactions.find(({ id }) => id === followed.id) ??
    listing?.drawn ??
    chooseTransaction(board, isSlowMotion);
  const { nodes, participants, hasPreCommit } = board;
  const width = size?.width ?? 0;
  const gutterWidth = width > 860 ? 170 : width > 500 ? 100 : 52;
  const isBlocked = participants.some((_, i) => lockQueueAt(board, i).at(0)?.standing === 'blocked');
  const listed = rowsThatFit(listing?.rows ?? board.transactions, trip, size?.height ?? 0);
  const style: CSSProperties = {
    gridTemplateColumns: `${gutterWidth}px repeat(${nodes.length}, minmax(0, 1fr))`,
  };
  return (
    <section className={styles.view} aria-label="Transactions">
      <div className={styles.trip} style={style} role="group" aria-label="One trip">
        <h2>{trip ? `trip ${trip.id}` : 'no trip'}</h2>
        {nodes.map(({ id }) => (
          <div key={id} className={styles.name} data-node={id}>
            <NodeName id={id} />
          </div>
        ))}
        {nodes.map(({ id }, i) => (
          <i key={id} className={styles.column} data-draws={id} style={{ gridColumn: `${i + 2} / span 1` }} />
        ))}
        <div ref={diagramBox} className={styles.lifelines}>
          <svg aria-hidden="true">
            {size && trip && <Drawing marks={drawLifelines(board, trip, size, gutterWidth)} />}
          </svg>
          {!trip && <NoTrip coordinator={nodes.at(0)?.id ?? ''} />}
          <ol className="visually-hidden" aria-label="Messages">
            {(trip ? roundsOf(board, trip) : [])
              .flatMap(({ hops }) => hops.map((hop) => describeArrow(arrowOf(hop, hasPreCommit))))
              .map((says, i) => (
                <li key={i}>{says}</li>
              ))}
          </ol>
        </div>
        <b data-bad={trip?.blockedSinceUs !== undefined || undefined}>
          {trip && (trip.blockedSinceUs === undefined ? outcomeOf(trip) : 'waits')}
        </b>
        {nodes.map(({ id }, i) => (
          <span
            key={id}
            className={styles.pill}
            data-status={trip?.cells[i]?.standing}
            data-next={id === followed.nextNode || undefined}
          >
            <span className="visually-hidden">{id}: </span>
            {trip ? trip.cells[i]?.says || '–' : 'no trip'}
          </span>
        ))}
        <b className={styles.locks} data-bad={isBlocked || undefined}>
          Locks
        </b>
        {nodes.map(({ id }) => (
          <div key={id}>
            <Locks
              board={board}
              node={id}
              followed={followed.id}
              shownId={width > 700 ? trip?.id : undefined}
              isFast={listing !== null}
            />
          </div>
        ))}
      </div>
      <div className={styles.others}>
        <ol
          aria-label="Trips"
          onPointerEnter={() => {
            setPointedAt(true);
          }}
          onPointerLeave={() => {
            setPointedAt(false);
          }}
        >
          {listed.map((one) => (
            <TransactionListItem
              key={one.id}
              trip={one}
              hasPreCommit={hasPreCommit}
              isShown={one.id === trip?.id}
            />
          ))}
        </ol>
        <p data-bad={isBlocked || undefined}>
          {isBlocked ? 'Others cannot book the locked places.' : 'A lock lasts until the decision.'}
        </p>
      </div>
    </section>
  );
}

interface LocksProps {
  board: Board;
  node: string;
  followed: number | null;
  /** The trip that is drawn, if there is room to say that the locks are not its own. */
  shownId: number | undefined;
  isFast: boolean;
}

/** The locks of a participant. Healthy ones change hands too quickly to name their holder while the run plays fast. */
function Locks({ board, node, followed, shownId, isFast }: LocksProps) {
  const index = board.participants.findIndex(({ id }) => id === node);
  if (index < 0) return null;
  const claimants = lockQueueAt(board, index);
  const column = board.nodes.findIndex(({ id }) => id === node);
  const isLocked = board.transactions.some(({ cells }) => cells[column]?.standing === 'blocked');
  const holders = board.locks.flatMap(({ cells }) => cells[index]?.at(0)?.name ?? []);
  const held = holders.length;
  // Without it, the locks would seem to outlive the trip that is drawn above them.
  const byOthers = shownId !== undefined && !holders.includes(`trip ${shownId}`) ? ' by others' : '';
  return (
    <>
      <span className="visually-hidden">Locks of {node}: </span>
      {!board.participants[index]?.up ? (
        <span className={styles.pill}>{isLocked ? 'down, still locked' : 'down'}</span>
      ) : isFast && claimants.at(0)?.standing !== 'blocked' ? (
        <span className={styles.pill}>{held === 0 ? 'all free' : `${held} held${byOthers}`}</span>
      ) : (
        <LockHolder claimants={claimants} followed={followed} />
      )}
    </>
  );
}

/** The owner of a lock. Its title names those that wait. */
function LockHolder({ claimants, followed }: { claimants: readonly Claimant[]; followed: number | null }) {
  const holder = claimants.at(0);
  if (holder === undefined) return <span className={styles.pill}>all free</span>;
  return (
    <span
      className={styles.pill}
      data-status={holder.standing === 'blocked' ? 'blocked' : 'doubt'}
      data-followed={holder.name === `trip ${String(followed)}` || undefined}
      title={claimants.map(({ name }) => name).join(', then ')}
    >
      <Lock size={15} aria-hidden="true" />
      <span>for {holder.name}</span>
    </span>
  );
}

function TransactionListItem({
  trip,
  hasPreCommit,
  isShown,
}: {
  trip: TransactionRow;
  hasPreCommit: boolean;
  isShown: boolean;
}) {
  const { id, row, atUs, blockedSinceUs, isOnlyOnDisk } = trip;
  // The chart counts a lock as blocked once its participant has had to ask for the decision.
  const hasAsked = trip.cells.some(({ standing }) => standing === 'blocked');
  const outcome = outcomeOf(trip);
  const isBad = blockedSinceUs !== undefined || outcome === 'partly booked';
  return (
    <li style={{ height: LIST.row }} aria-current={isShown || undefined} data-bad={isBad || undefined}>
      <button
        type="button"
        title={`T${id}, row ${row}. Go to ${formatMoment(atUs)}`}
        onClick={() => void controller.seek(atUs)}
      >
        trip {id}
      </button>
      {blockedSinceUs === undefined ? (
        outcome
      ) : (
        <ElapsedTime sinceUs={blockedSinceUs}>
          {hasAsked && !isOnlyOnDisk && !hasPreCommit ? 'blocked' : 'in doubt'}
        </ElapsedTime>
      )}
    </li>
  );
}
