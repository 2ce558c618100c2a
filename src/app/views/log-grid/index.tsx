/** A view of the replicated logs of a cluster, a row for each server, with the votes of the latest election. */
import {
  useRef,
  useState,
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
  type WheelEvent,
} from 'react';
import type { Election, ElectionPicture } from '../../../nodes/serving/view';
import { useSize, type Size } from '../../../ui/use-size';
import { cellWidthFor, columnsFor, isFold, type Column } from '../../diagram/widgets/log/columns';
import { Logs, type LogRow } from './rows';
import { NONE, useLab } from '../../state/run/store';
import { epochColour } from '../../../ui/epochs';
import { groupOf } from '../cluster/members';
import { usePictures } from '../cluster/use-pictures';
import { useWords } from '../cluster/use-words';
import { Empty } from '../frame';
import { bySide, sidesOf, withHoles } from './clash';
import { Head } from './head';
import { Key } from './key';
import styles from './log-grid.module.css';
import { leaderOf, shownLog, type NodeLog } from './logs';
import { measure } from './measure';
import { Tail } from './tail';
import { useLogs, type LogsView } from './use-logs';
import { verdictOf, type LogVerdict } from './verdict';
import { Counts } from './votes';

/**
 * From this width on, the leader's match and next indices are always shown; below it, only while a server is selected.
 */
const WIDE_PX = 760;
/** The wheel distance that scrolls by one column. */
const WHEEL_PX = 40;

export function View() {
  const room = useRef<HTMLDivElement>(null);
  const size = useSize(room);
  const [scrolledTo, setScrolledTo] = useState<number | null>(null);
  const shown = useLogs(scrolledTo);
  const election = useElection(shown?.logs ?? NONE);
  const style: CSSProperties & Record<'--rows', number> = { '--rows': shown?.logs.length ?? 0 };
  return (
    <div ref={room} className={styles.view} style={style}>
      {shown?.logs.length === 0 && (
        <Empty label="Logs">
          <p>No node of this lab keeps a replicated log.</p>
          <p>The servers of a Raft cluster do.</p>
        </Empty>
      )}
      {shown && size && shown.logs.length > 0 && (
        <Card {...shown} election={election} size={size} onScroll={setScrolledTo} />
      )}
    </div>
  );
}

/** The latest election in the group of the first log's server; null for a protocol without elections. */
function useElection(logs: readonly NodeLog[]): ElectionPicture | null {
  const nodes = useLab(({ opened }) => opened?.nodes) ?? NONE;
  const own = nodes.filter(({ id }) => logs.some((log) => log.id === id));
  const [group] = own.map(groupOf);
  const ids = own.filter((node) => groupOf(node) === group).map(({ id }) => id);
  return usePictures<Election>('election', ids, ids.slice(0, 1))?.at(0)?.picture ?? null;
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
function columnsIn(window: LogsView['window'], slots: number, isPlain: boolean): Column[] {
  const [first, ...rest] = columnsFor(window, slots + 1);
  return isPlain && first && isFold(first) ? rest : columnsFor(window, slots);
}

interface CardProps extends LogsView {
  election: ElectionPicture | null;
  size: Size;
  /** Scrolls so that the last column is this index; null goes back to following a conflict or the newest entries. */
  onScroll: (end: number | null) => void;
}

function Card({ logs, window, named, clashes, election, size, onScroll }: CardProps) {
  const word = useWords(logs.at(0)?.id).epoch;
  const next = useLab(({ step }) => step?.next?.node);
  const sentence = useLab(({ step }) => step?.nodes?.at(0));
  const selected = useLab(({ selection }) => (selection?.kind === 'node' ? selection.id : null));
  const wheeled = useRef(0);
  const sizes = measure(size.width, size.height, {
    rows: logs.length,
    letters: Math.max(...logs.map(({ id }) => id.length)),
    cellW: cellWidthFor(logs.flatMap(({ entries }) => entries.map(({ short }) => short))),
    answers: election && Math.max(0, ...election.voters.map(({ answers }) => answers.length)),
  });
  const columns = columnsIn(window, sizes.slots, sizes.isLarge && selected === null);
  const indices = columns.flatMap((column) => (isFold(column) ? [] : [column.from]));
  const showsPins = size.width >= WIDE_PX || logs.some(({ id }) => id === selected);
  const known = (showsPins ? leaderOf(logs)?.followers : null) ?? NONE;
  const outline = epochColour(Math.max(election?.epoch ?? 0, ...logs.map(({ epoch }) => epoch)));
  // Votes and their reasons are shown during an election, while stepping, and while a node is selected.
  const hasVotes = next !== undefined || selected !== null || leaderOf(logs)?.epoch !== election?.epoch;
  const sides = next === undefined ? sidesOf(logs, clashes, election?.counts.at(0)?.needs ?? null) : [];
  const rows = bySide(logs, sides).map((log): LogRow => {
    const { id } = log;
    const shown = shownLog(log, indices, logs, word);
    const skipped = clashes.find((one) => one.id === id)?.skipped;
    const leader = logs.find((one) => one.id === skipped?.leader);
    const entries = withHoles(shown.entries, log, leader);
    const holes = leader ? entries.filter(({ state }) => state === 'gap').length : 0;
    const progress = known.find((follower) => follower.id === id);
    return {
      name: id,
      log: { ...shown, entries },
      last: log.lastIndex + holes,
      head: <Head id={id} says={shown.headline} />,
      tail: <Tail log={log} election={election} sizes={sizes} hasVotes={hasVotes} hasGaps={!!skipped} />,
      outline: id === next ? outline : undefined,
      isTold: id === sentence,
      isDown: !log.isUp,
      beginsSide: id === sides.at(1)?.candidate,
      mark: named?.id === id ? named : undefined,
      pins: progress && [progress.match, progress.next].map((at, i) => ({ at, isHollow: i > 0 })),
    };
  });
  const scrollTo = (end: number): void => {
    const newest = clashes.length > 0 ? Infinity : null;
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
    const by = Math.trunc((wheeled.current += deltaX) / WHEEL_PX);
    wheeled.current -= by * WHEEL_PX;
    if (by !== 0) scrollTo(window.end + by);
  };
  const { padding, topH, footH, headW, tailW, pitch } = sizes;
  const style = Object.fromEntries(
    Object.entries({ padding, topH, footH, headW, tailW, pitch }).map(([name, px]) => [
      `--${name}`,
      `${px}px`,
    ]),
  );
  return (
    <section
      className={styles.card}
      style={style}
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
        verdict={next === undefined ? verdictOf(logs, election, indices, clashes.at(0)) : null}
        title={election ? (hasVotes ? election.title : '') : 'Committed'}
      >
        {window.last === 0 ? (
          <p className={styles.key}>All logs are empty.</p>
        ) : (
          <Key
            entries={rows.flatMap(({ log }) => log.entries)}
            word={word}
            hasPins={known.length > 0}
            isLarge={sizes.isLarge}
          />
        )}
      </Header>
      <Logs
        label="Logs"
        rows={rows}
        columns={columns}
        sizes={sizes}
        lit={sides.length > 0 ? clashes.at(0)?.at : undefined}
        onUnfold={({ from, to }) => {
          scrollTo(from > window.end ? Infinity : to);
        }}
      />
      {election && (
        <Counts election={election} sizes={sizes} width={size.width} sides={sides} hasVotes={hasVotes} />
      )}
    </section>
  );
}
