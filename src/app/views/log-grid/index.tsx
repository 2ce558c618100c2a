/** A view of the replicated logs of a cluster, a row for each server, with the votes of the latest election. */
import {
  useRef,
  useState,
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  type WheelEvent,
} from 'react';
import type { Election, ElectionPicture } from '../../../nodes/display/view';
import type { Size } from '../../../drawing/geometry';
import { useSize } from '../../../ui/use-size';
import { cellWidthFor, columnsFor, isFold, type Column } from '../../../drawing/widgets/log/columns';
import { Logs, type LogRow } from './rows';
import { NONE, useLab } from '../../state/run/store';
import { epochColour } from '../../../drawing/pens/epochs';
import { groupOf } from '../cluster/members';
import { FATE_TONES } from '../cluster/use-user-entries';
import { useViewData } from '../cluster/use-view-data';
import { useClusterLabels } from '../cluster/use-cluster-labels';
import { Empty } from '../frame';
import { sortBySide, conflictSides, alignWithLeader } from '../../../drawing/views/log-grid/conflicts';
import { RowHeader } from './row-header';
import { LogLegend } from './legend';
import styles from './log-grid.module.css';
import { isElecting, leaderOf, toLogView, type NodeLog } from '../../../drawing/views/log-grid/logs';
import { measureGrid } from './measure';
import { RowStatus } from './row-status';
import { useLogs, type LogsView } from './use-logs';
import { logVerdict, type LogVerdict } from '../../../drawing/views/log-grid/verdict';
import { VoteCounts } from './votes';

/**
 * From this width on, the leader's match and next indices are always shown; below it, only while a server is selected.
 */
const WIDE_PX = 760;
/** The wheel distance that scrolls by one column. */
const WHEEL_PX = 40;

export function View() {
  const container = useRef<HTMLDivElement>(null);
  const size = useSize(container);
  const [scrolledTo, setScrolledTo] = useState<number | null>(null);
  const logsView = useLogs(scrolledTo);
  const election = useElection(logsView?.logs ?? NONE);
  const style: CSSProperties & Record<'--rows', number> = { '--rows': logsView?.logs.length ?? 0 };
  return (
    <div ref={container} className={styles.view} style={style}>
      {logsView?.logs.length === 0 && (
        <Empty label="Logs">
          <p>No node of this lab keeps a replicated log.</p>
          <p>The servers of a Raft cluster do.</p>
        </Empty>
      )}
      {logsView && size && logsView.logs.length > 0 && (
        <LogCard {...logsView} election={election} size={size} onScroll={setScrolledTo} />
      )}
    </div>
  );
}

/** The latest election in the group of the first log's server; null for a protocol without elections. */
function useElection(logs: readonly NodeLog[]): ElectionPicture | null {
  const nodes = useLab(({ opened }) => opened?.nodes) ?? NONE;
  const logNodes = nodes.filter(({ id }) => logs.some((log) => log.id === id));
  const [group] = logNodes.map(groupOf);
  const ids = logNodes.filter((node) => groupOf(node) === group).map(({ id }) => id);
  return useViewData<Election>('election', ids, ids.slice(0, 1))?.at(0)?.picture ?? null;
}

/** A `verdict` replaces both the legend and the title of the last column. */
function Header({
  verdict,
  title,
  children,
}: {
  verdict: LogVerdict | null;
  title: string;
  children: ReactNode;
}) {
  return (
    <header>
      <h2>Logs</h2>
      {verdict ? (
        <p className={styles.verdict} data-tone={verdict.tone}>
          {verdict.text}
        </p>
      ) : (
        <>
          {children}
          {title !== '' && <h3>{title}</h3>}
        </>
      )}
    </header>
  );
}

/** @param isPlain drops the collapsed column of the oldest entries, to show one more entry instead */
function visibleColumns(window: LogsView['window'], slots: number, isPlain: boolean): Column[] {
  const [first, ...rest] = columnsFor(window, slots + 1);
  return isPlain && first && isFold(first) ? rest : columnsFor(window, slots);
}

function userMarksOf(entries: LogsView['userEntries'], id: string): LogRow['userMarks'] {
  return entries.flatMap(({ copies, label }) =>
    copies.flatMap(({ server, index }) => (server === id ? { at: index, label } : [])),
  );
}

/** Only a safety violation matters more than the user's own entry. */
function withUserEntry(verdict: LogVerdict | null, [entry]: LogsView['userEntries']): LogVerdict | null {
  return entry && verdict?.tone !== 'bad' ? { text: entry.says, tone: FATE_TONES[entry.fate] } : verdict;
}

interface CardProps extends LogsView {
  election: ElectionPicture | null;
  size: Size;
  /** Scrolls so that the last column is this index; null goes back to following a conflict or the newest entries. */
  onScroll: (end: number | null) => void;
}

function LogCard({ logs, window, referenced, conflicts, userEntries, election, size, onScroll }: CardProps) {
  const epochLabel = useClusterLabels(logs.at(0)?.id).epoch;
  const nextNode = useLab(({ step }) => step?.next?.node);
  const narratedNode = useLab(({ step }) => step?.nodes?.at(0));
  const selected = useLab(({ selection }) => (selection?.kind === 'node' ? selection.id : null));
  const wheelRemainderPx = useRef(0);
  const sizes = measureGrid(size.width, size.height, {
    rows: logs.length,
    letters: Math.max(...logs.map(({ id }) => id.length)),
    cellW: cellWidthFor(logs.flatMap(({ entries }) => entries.map(({ short }) => short))),
    answers: election && Math.max(0, ...election.voters.map(({ answers }) => answers.length)),
  });
  const columns = visibleColumns(window, sizes.slots, sizes.isLarge && selected === null);
  const indices = columns.flatMap((column) => (isFold(column) ? [] : [column.from]));
  const showsPins = size.width >= WIDE_PX || logs.some(({ id }) => id === selected);
  const followerProgress = (showsPins ? leaderOf(logs)?.followers : null) ?? NONE;
  const outline = epochColour(Math.max(election?.epoch ?? 0, ...logs.map(({ epoch }) => epoch)));
  // Votes and their reasons are shown during an election, and while stepping.
  const hasVotes = nextNode !== undefined || isElecting(logs, election);
  const conflictCounts =
    nextNode === undefined ? conflictSides(logs, conflicts, election?.counts.at(0)?.needs ?? null) : [];
  const rows = sortBySide(logs, conflictCounts).map((log): LogRow => {
    const { id } = log;
    const logView = toLogView(log, indices, logs, epochLabel);
    const skipped = conflicts.find((one) => one.id === id)?.skipped;
    const leader = logs.find((one) => one.id === skipped?.leader);
    const entries = alignWithLeader(logView.entries, log, leader);
    const gapCount = leader ? entries.filter(({ state }) => state === 'gap').length : 0;
    const progress = followerProgress.find((follower) => follower.id === id);
    return {
      name: id,
      log: { ...logView, entries },
      last: log.lastIndex + gapCount,
      head: <RowHeader id={id} says={logView.headline} />,
      tail: (
        <RowStatus
          {...{ log, election, sizes, hasVotes }}
          hasGaps={!!skipped}
          isBehindLeader={log.epoch < (leaderOf(logs)?.epoch ?? 0)}
        />
      ),
      outline: id === nextNode ? outline : undefined,
      isNarrated: id === narratedNode,
      isDown: !log.isUp,
      beginsSide: id === conflictCounts.at(1)?.candidate,
      mark: referenced?.id === id ? referenced : undefined,
      userMarks: userMarksOf(userEntries, id),
      pins: progress && [progress.match, progress.next].map((at, i) => ({ at, isHollow: i > 0 })),
    };
  });
  const verdict = nextNode === undefined ? logVerdict(logs, election, indices, conflicts.at(0)) : null;
  const scrollTo = (end: number): void => {
    const newest = conflicts.length > 0 ? Infinity : null;
    onScroll(end >= window.last ? newest : Math.max(end, sizes.slots - 1, 1));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const end = { ArrowLeft: window.end - 1, ArrowRight: window.end + 1, Home: 1, End: Infinity }[event.key];
    if (end === undefined || event.target !== event.currentTarget) return;
    event.preventDefault();
    event.stopPropagation();
    scrollTo(end);
  };
  const onWheel = ({ deltaX }: WheelEvent): void => {
    const by = Math.trunc((wheelRemainderPx.current += deltaX) / WHEEL_PX);
    wheelRemainderPx.current -= by * WHEEL_PX;
    if (by !== 0) scrollTo(window.end + by);
  };
  return (
    <section
      className={styles.card}
      style={sizeVariables(sizes)}
      aria-label="Logs"
      aria-description="The arrow keys go to older and newer entries."
      tabIndex={0}
      data-narrow={sizes.isNarrow || undefined}
      data-small={sizes.isSmall || undefined}
      data-large={sizes.isLarge || undefined}
      data-inline={sizes.isInline || undefined}
      onKeyDown={onKeyDown}
      onWheel={onWheel}
    >
      <Header
        verdict={withUserEntry(verdict, userEntries)}
        title={election ? (hasVotes ? election.title : '') : 'Committed'}
      >
        {window.last === 0 ? (
          <p className={styles.legend}>All logs are empty.</p>
        ) : (
          <LogLegend
            entries={rows.flatMap(({ log }) => log.entries)}
            epochLabel={epochLabel}
            hasPins={followerProgress.length > 0}
            isLarge={sizes.isLarge}
          />
        )}
      </Header>
      <Logs
        label="Logs"
        epochLabel={epochLabel}
        rows={rows}
        columns={columns}
        sizes={sizes}
        highlighted={conflictCounts.length > 0 ? conflicts.at(0)?.at : userEntries.at(0)?.index}
        onUnfold={({ from, to }) => {
          scrollTo(from > window.end ? Infinity : to);
        }}
      />
      {election && (
        <VoteCounts
          election={election}
          sizes={sizes}
          width={size.width}
          sides={conflictCounts}
          hasVotes={hasVotes}
        />
      )}
    </section>
  );
}

/** The sizes that the style sheet needs, as CSS variables. */
function sizeVariables(sizes: ReturnType<typeof measureGrid>): Record<string, string> {
  const names = ['padding', 'topH', 'footH', 'headW', 'tailW', 'pitch'] as const;
  return Object.fromEntries(names.map((name) => [`--${name}`, `${sizes[name]}px`]));
}
