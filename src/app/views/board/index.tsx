/**
 * The board: a grid view of protocol state, such as ballots by acceptors, with marks (symbols) in its cells. An
 * invariant supplies the whole grid, or else each node supplies rows.
 */
import { useRef, type MouseEvent } from 'react';
import type { Board, BoardLook } from '../../../nodes/serving/view';
import { useSize } from '../../../ui/use-size';
import { activeClips } from '../../state/run/active-faults';
import { NONE, select, useLab } from '../../state/run/store';
import { usePictures } from '../cluster/use-pictures';
import { useInvariantView } from '../cluster/use-invariant-view';
import { Empty, KeyList, Loading } from '../frame';
import { AnswerRow } from './answer-row';
import { Faults, Feeds, Splitter, Verdict } from './around';
import styles from './board.module.css';
import {
  fittedTo,
  isDense,
  layoutOf,
  regrouped,
  sayCell,
  tableOf,
  wantedHeight,
  withCase,
  type Layout,
  type Table,
} from './layout';
import { paintBoard, paintMark } from './paint';
import { Painted } from './painted';
import { Words } from './words';

/** The polling interval. Together with the worker's response time, it gives about one update per frame. */
const EVERY_MS = 10;

export function View() {
  const promised = useInvariantView<Board>('board');
  const glances = usePictures<Board>('board', null, promised ? [] : null, EVERY_MS);
  // The protocol instance being stepped through. After its last step, only the previous step still names it.
  const of = useLab(({ step }) => step?.follows ?? step?.before?.follows ?? null);
  if (!promised && !glances) return <Loading />;
  const table = tableOf(promised ? [{ id: '', up: true, picture: promised }] : (glances ?? []));
  return table ? (
    <Drawn all={withCase(table, promised?.older ?? [], of)} of={of} />
  ) : (
    <Empty label="Board">No running node has marks to show.</Empty>
  );
}

/** @param of the protocol instance that the user is stepping through */
function Drawn({ all, of }: { all: Table; of: string | null }) {
  const stage = useRef<HTMLDivElement>(null);
  const size = useSize(stage);
  const isStepping = useLab(({ step }) => step !== null);
  const sides = useLab(
    (state) => activeClips(state).find(({ input }) => input.action === 'partition')?.input.target,
  );
  const side =
    sides
      ?.split('|')[0]
      ?.split(',')
      .map((id) => id.trim()) ?? NONE;
  const fitted = isStepping && size && all.rows.some((row) => row.of) ? fittedTo(all, size.height, of) : all;
  const layout = size && size.width > 0 ? layoutOf(fitted, size.width, size.height) : null;
  const hasWords = layout?.hasWords === true;
  const table = hasWords ? regrouped(fitted, side) : fitted;
  const { title, note, looks, verdict, isUnsafe } = table.frame;
  return (
    <section
      className={styles.view}
      aria-label="Board"
      data-dense={isDense(table) || undefined}
      data-words={hasWords || undefined}
      data-stepping={isStepping || undefined}
      data-narrow={layout?.isNarrow === true || undefined}
      style={{ ['--wanted' as string]: `${wantedHeight(all)}px` }}
    >
      <header>
        <h2>{title}</h2>{' '}
        {(hasWords || sides === undefined || isDense(table)) &&
          (isUnsafe ? <b>{note}</b> : <span>{note}</span>)}{' '}
        {sides !== undefined && !isDense(table) && (
          <b>The network is split{hasWords ? '.' : `: ${sides.replaceAll(',', ', ')}`}</b>
        )}
      </header>
      <div ref={stage} className={styles.stage}>
        {layout && hasWords && <Faults table={table} layout={layout} side={side} />}
        {layout && <Focus table={table} layout={layout} of={of} />}
        {layout && <Marks table={table} layout={layout} />}
        {layout && <Words table={table} layout={layout} />}
        {layout && hasWords && <Feeds table={table} layout={layout} />}
        {layout && hasWords && <Splitter table={table} layout={layout} />}
      </div>
      {hasWords ? (
        <Verdict verdict={verdict} />
      ) : (
        <KeyList>
          {Object.entries(looks).map(([letter, look]) => (
            <li key={letter}>
              <Sample look={look} /> {look.says}
            </li>
          ))}
          {all.rows.some(({ framed }) => framed !== undefined) && <li>green frame: a quorum</li>}
          {all.rows.some(({ boundBy }) => boundBy) && <li>arrow: the vote that forced a value</li>}
        </KeyList>
      )}
      <AnswerRow of={of} isNarrow={layout?.isNarrow === true} />
    </section>
  );
}

/** While stepping, tints the rows of the followed instance and outlines the column of the node that acts next. */
function Focus({ table: { frame, rows }, layout, of }: { table: Table; layout: Layout; of: string | null }) {
  const { left, top, cellW, cellH } = layout;
  const column = useLab(({ step }) => frame.columns.indexOf(step?.next?.node ?? ''));
  return (
    <>
      {rows.map(
        (row, i) =>
          row.of === of && (
            <i key={i} className={styles.followed} style={{ top: top + i * cellH, height: cellH }} />
          ),
      )}
      {column >= 0 && (
        <i
          className={styles.next}
          data-next={frame.columns[column]}
          style={{ left: left + column * cellW, width: cellW, height: top + rows.length * cellH }}
        />
      )}
    </>
  );
}

/** The canvas with the cells. Hovering describes a cell. A click selects the node of its row, or else of its column. */
function Marks({ table, layout }: { table: Table; layout: Layout }) {
  const { frame, rows } = table;
  const cellAt = ({ nativeEvent: { offsetX, offsetY } }: MouseEvent) => {
    const column = Math.floor((offsetX - layout.left) / layout.cellW);
    const [row, id] = [rows[Math.floor((offsetY - layout.top) / layout.cellH)], frame.columns[column]];
    return row && id !== undefined ? { row, column, id } : null;
  };
  return (
    <Painted
      className={styles.marks}
      paint={(pen, ink) => {
        paintBoard(pen, ink, table, layout);
      }}
      onMouseMove={(event) => {
        const cell = cellAt(event);
        event.currentTarget.title = cell
          ? `${frame.rowsAre} ${cell.row.name}, ${cell.id}: ${sayCell(frame, cell.row, cell.column) || 'nothing'}`
          : '';
      }}
      onClick={(event) => {
        const cell = frame.hasPlainColumns ? null : cellAt(event);
        const id = cell && (frame.columns.includes(cell.row.name) ? cell.row.name : cell.id);
        select(id === null ? null : { kind: 'node', id });
      }}
    />
  );
}

/** For each shape, the cell box that makes it fill an 18 px swatch of the legend. */
const SAMPLES = {
  bar: { x: -4, y: 7, width: 26, height: 16 },
  area: { x: 1, y: 2, width: 16, height: 14 },
  round: { x: -5, y: -7.8, width: 28, height: 30 },
};

function Sample({ look }: { look: BoardLook }) {
  const { shape } = look;
  const box = SAMPLES[shape === 'bar' ? 'bar' : shape === 'block' || shape === 'hatch' ? 'area' : 'round'];
  return (
    <Painted
      className={styles.sample}
      paint={(pen, ink) => {
        paintMark(pen, ink, look, 0, box);
      }}
    />
  );
}
