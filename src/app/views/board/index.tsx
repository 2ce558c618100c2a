/**
 * The board: a grid view of protocol state, such as ballots by acceptors, with marks (symbols) in its cells. An
 * invariant supplies the whole grid, or else each node supplies rows.
 */
import { useRef, type MouseEvent } from 'react';
import type { Board, BoardLook } from '../../../nodes/display/view';
import { useSize } from '../../../ui/use-size';
import { selectSpot } from '../../diagram/canvas/anchor';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { isFreePlay } from '../../state/lesson/store';
import { playsFast } from '../../state/run/plays-fast';
import { NONE, select, useLab } from '../../state/run/store';
import { useUserEntries } from '../cluster/use-user-entries';
import { useViewData } from '../cluster/use-view-data';
import { useInvariantView } from '../cluster/use-invariant-view';
import { Empty, KeyList, Loading } from '../frame';
import { viewTitle } from '../titles';
import { QuorumOverlap } from './quorum-overlap';
import { QuorumProgress } from './quorum-progress';
import { Faults, ValueArrows, NodeColumns, StatusLine } from './overlays';
import styles from './board.module.css';
import {
  fitRowsToHeight,
  isDense,
  layOutBoard,
  reorderTable,
  describeCell,
  buildBoardTable,
  preferredHeight,
  withInstanceRows,
  withSteadyEdges,
  type BoardLayout,
  type BoardTable,
} from '../../../drawing/views/board/layout';
import { paintBoard, paintMark } from '../../../drawing/views/board/paint';
import { stallSecOf, withoutOldDecisions } from '../../../drawing/views/board/stall';
import { ThemedCanvas } from './themed-canvas';
import { withUserRows } from './user-rows';
import { BoardLabels } from './labels';

/** The polling interval. Together with the worker's response time, it gives about one update per frame. */
const POLL_INTERVAL_MS = 10;
/** From this width on, the header has space for the overlap of the quorums. */
const OVERLAP_WIDTH = 880;

export function View() {
  const invariantView = useInvariantView<Board>('board');
  const snapshots = useViewData<Board>('board', null, invariantView ? [] : null, POLL_INTERVAL_MS);
  // The protocol instance being stepped through. After its last step, only the previous step still names it.
  const followedInstance = useLab(
    ({ step }) => (step?.request ? step.of : (step?.follows ?? step?.before?.follows)) ?? null,
  );
  const userEntries = useUserEntries();
  const isFast = useLab(playsFast);
  const table = buildBoardTable(
    invariantView ? [{ id: '', up: true, picture: invariantView }] : (snapshots ?? []),
  );
  const stallSec = useLab((state) => (table && isFreePlay(state) ? stallSecOf(table, state.position.us) : 0));
  if (!invariantView && !snapshots) return <Loading />;
  return table ? (
    <BoardView
      fullTable={withUserRows(
        withInstanceRows(
          withoutOldDecisions(isFast ? withSteadyEdges(table) : table, stallSec),
          invariantView?.older ?? [],
          followedInstance,
        ),
        [...table.rows, ...(invariantView?.older ?? [])],
        userEntries,
      )}
      followedInstance={followedInstance}
    />
  ) : (
    <Empty label={viewTitle('board')}>No running node has marks to show.</Empty>
  );
}

/** @param followedInstance the protocol instance that the user is stepping through */
function BoardView({
  fullTable,
  followedInstance,
}: {
  fullTable: BoardTable;
  followedInstance: string | null;
}) {
  const gridBox = useRef<HTMLDivElement>(null);
  const size = useSize(gridBox);
  const isStepping = useLab(({ step }) => step !== null);
  const partitionTarget = useLab(
    (state) => activeClips(state).find(({ input }) => input.action === 'partition')?.input.target,
  );
  const firstSide =
    partitionTarget
      ?.split('|')[0]
      ?.split(',')
      .map((id) => id.trim()) ?? NONE;
  const fittedTable =
    isStepping && size && fullTable.rows.some((row) => row.of)
      ? fitRowsToHeight(fullTable, size.height, followedInstance)
      : fullTable;
  const layout = size && size.width > 0 ? layOutBoard(fittedTable, size.width, size.height) : null;
  const hasPills = layout?.hasPills === true;
  const table = hasPills ? reorderTable(fittedTable, firstSide) : fittedTable;
  const { title, note, looks, verdict, isUnsafe } = table.frame;
  return (
    <section
      className={styles.view}
      aria-label={viewTitle('board')}
      data-dense={isDense(table) || undefined}
      data-pills={hasPills || undefined}
      data-stepping={isStepping || undefined}
      data-narrow={layout?.isNarrow === true || undefined}
      style={{ ['--preferred-height' as string]: `${preferredHeight(fullTable)}px` }}
    >
      <header>
        {size && size.width >= OVERLAP_WIDTH && <QuorumOverlap {...table.frame} />}
        <h2>{title}</h2>{' '}
        {(hasPills || partitionTarget === undefined || isDense(table)) &&
          (isUnsafe ? <b data-unsafe>{note}</b> : <span>{note}</span>)}{' '}
        {partitionTarget !== undefined && !isDense(table) && (
          <b>The network is partitioned{hasPills ? '.' : `: ${partitionTarget.replaceAll(',', ', ')}`}</b>
        )}
      </header>
      <div ref={gridBox} className={styles.gridArea}>
        {layout && hasPills && <Faults table={table} layout={layout} side={firstSide} />}
        {layout && <StepHighlight table={table} layout={layout} followedInstance={followedInstance} />}
        {layout && <CellCanvas table={table} layout={layout} />}
        {layout && <BoardLabels table={table} layout={layout} />}
        {layout && hasPills && <ValueArrows table={table} layout={layout} />}
        {layout && !table.frame.hasPlainColumns && <NodeColumns table={table} layout={layout} />}
      </div>
      {hasPills ? (
        <StatusLine verdict={verdict} />
      ) : (
        <KeyList>
          {Object.entries(looks).map(([letter, look]) => (
            <li key={letter}>
              <LegendSwatch look={look} /> {look.says}
            </li>
          ))}
          {fullTable.rows.some(({ framed }) => framed !== undefined) && <li>green frame: a quorum</li>}
          {fullTable.rows.some(({ boundBy }) => boundBy) && <li>arrow: the vote that forced a value</li>}
        </KeyList>
      )}
      <QuorumProgress instance={followedInstance} isNarrow={layout?.isNarrow === true} />
    </section>
  );
}

/** While stepping, tints the rows of the followed instance and outlines the column of the node that acts next. */
function StepHighlight({
  table: { frame, rows },
  layout,
  followedInstance,
}: {
  table: BoardTable;
  layout: BoardLayout;
  followedInstance: string | null;
}) {
  const { left, top, cellW, cellH } = layout;
  const column = useLab(({ step }) => frame.columns.indexOf(step?.next?.node ?? ''));
  return (
    <>
      {rows.map(
        (row, i) =>
          row.of === followedInstance && (
            <i key={i} className={styles.followedRow} style={{ top: top + i * cellH, height: cellH }} />
          ),
      )}
      {column >= 0 && (
        <i
          className={styles.nextNodeColumn}
          data-next={frame.columns[column]}
          style={{ left: left + column * cellW, width: cellW, height: top + rows.length * cellH }}
        />
      )}
    </>
  );
}

/** The canvas with the cells. Hovering describes a cell. A click selects the node of its row, or else of its column. */
function CellCanvas({ table, layout }: { table: BoardTable; layout: BoardLayout }) {
  const { frame, rows } = table;
  const cellAt = ({ nativeEvent: { offsetX, offsetY } }: MouseEvent) => {
    const column = Math.floor((offsetX - layout.left) / layout.cellW);
    const [row, id] = [rows[Math.floor((offsetY - layout.top) / layout.cellH)], frame.columns[column]];
    return row && id !== undefined ? { row, column, id } : null;
  };
  return (
    <ThemedCanvas
      className={styles.cellCanvas}
      paint={(pen, ink) => {
        paintBoard(pen, ink, table, layout);
      }}
      onMouseMove={(event) => {
        const cell = cellAt(event);
        event.currentTarget.title = cell
          ? `${frame.rowsAre} ${cell.row.name}, ${cell.id}: ${describeCell(frame, cell.row, cell.column) || 'nothing'}`
          : '';
      }}
      onClick={(event) => {
        const cell = frame.hasPlainColumns ? null : cellAt(event);
        const id = cell && (frame.columns.includes(cell.row.name) ? cell.row.name : cell.id);
        if (id === null) select(null);
        else selectSpot({ kind: 'node', id }, event.currentTarget, event);
      }}
    />
  );
}

/** For each shape, the cell box that makes it fill an 18 px swatch of the legend. */
const SWATCH_BOXES = {
  bar: { x: -4, y: 7, width: 26, height: 16 },
  area: { x: 1, y: 2, width: 16, height: 14 },
  round: { x: -5, y: -7.8, width: 28, height: 30 },
};

function LegendSwatch({ look }: { look: BoardLook }) {
  const { shape } = look;
  const box =
    SWATCH_BOXES[shape === 'bar' ? 'bar' : shape === 'block' || shape === 'hatch' ? 'area' : 'round'];
  return (
    <ThemedCanvas
      className={styles.legendSwatch}
      paint={(pen, ink) => {
        paintMark(pen, ink, look, 0, box);
      }}
    />
  );
}
