/** The scrolling grid of sagas, with virtualised rows and keyboard navigation. */
import { useEffect, useRef, useState, type CSSProperties, type KeyboardEvent } from 'react';
import type { StepView } from '../../../nodes/saga/view';
import { useSize } from '../../../ui/use-size';
import { controller } from '../../state/run/controller';
import { useScrollToFollowed, type Followed } from '../rows/use-followed';
import { Row } from './row';
import { seekTimeOf, type SagaRow } from './rows';
import styles from './sagas.module.css';

/** The minimum height of a row. Rows grow so that a whole number of them fills the grid. */
const MIN_ROW_PX = 27;
/** The number of additional rows before and after the visible ones. */
const OVERSCAN_ROWS = 3;
/** How long new rows are held back after the pointer moves. A pointer at rest does not hold them back. */
const POINTER_HOLD_MS = 1200;

/** The focused cell: a saga and a column. */
interface CellPosition {
  saga: number;
  column: number;
}

/**
 * The sagas as a grid. Arrow keys move the focus, and Enter goes to the moment of a step. Only visible rows exist in
 * the document.
 */
export function Grid({
  label,
  plan,
  rows,
  followed,
  onHold,
}: {
  label: string;
  plan: readonly StepView[];
  rows: readonly SagaRow[];
  followed: Followed;
  /** Called with true while no rows may be added: the user is pointing at them, has focused one, or has scrolled. */
  onHold: (held: boolean) => void;
}) {
  const box = useRef<HTMLDivElement>(null);
  useScrollToFollowed(box, followed.id);
  const height = useSize(box)?.height ?? 0;
  const rowHeight = Math.max(MIN_ROW_PX, Math.floor(height / Math.max(1, Math.floor(height / MIN_ROW_PX))));
  const [scrollTop, setScrollTop] = useState(0);
  const [focusedCell, setFocusedCell] = useState<CellPosition | null>(null);
  const releaseTimer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const shouldFocus = useRef(false);
  useEffect(() => {
    if (!shouldFocus.current || focusedCell === null) return;
    shouldFocus.current = false;
    const cell = `[data-saga="${focusedCell.saga}"] [data-column="${focusedCell.column}"]`;
    box.current?.querySelector<HTMLElement>(cell)?.focus();
  });
  const first = Math.max(0, Math.floor(scrollTop / rowHeight) - OVERSCAN_ROWS);
  const renderedRows = rows.slice(first, Math.ceil((scrollTop + height) / rowHeight) + OVERSCAN_ROWS);
  const isFocusRendered = focusedCell !== null && renderedRows.some(({ id }) => id === focusedCell.saga);
  const focus = isFocusRendered ? focusedCell : { saga: renderedRows[0]?.id ?? -1, column: 0 };
  const seekToCell = (target: EventTarget): void => {
    const position = cellPositionOf(target);
    if (position === null) return;
    setFocusedCell(position);
    const row = rows.find(({ id }) => id === position.saga);
    const us = row === undefined ? -1 : seekTimeOf(row, position.column);
    if (us >= 0) void controller.seek(us);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' || event.key === ' ') seekToCell(event.target);
    else {
      const next = cellAfterKey(event.key, cellPositionOf(event.target) ?? focus, rows, plan.length + 1);
      if (next === null) return;
      shouldFocus.current = true;
      setFocusedCell(next);
      scrollRowIntoView(
        box.current,
        rows.findIndex(({ id }) => id === next.saga),
        rowHeight,
      );
    }
    event.preventDefault();
    event.stopPropagation();
  };
  const style: CSSProperties & Record<'--row', string> = { '--row': `${rowHeight}px` };
  return (
    <div
      ref={box}
      className={styles.scroller}
      style={style}
      role="grid"
      aria-label={`${label}. Arrow keys move, Enter goes to the moment of a step.`}
      aria-rowcount={rows.length}
      aria-colcount={plan.length + 2}
      onScroll={(event) => {
        setScrollTop(event.currentTarget.scrollTop);
        onHold(event.currentTarget.scrollTop > 0);
      }}
      onPointerMove={() => {
        onHold(true);
        clearTimeout(releaseTimer.current);
        releaseTimer.current = setTimeout(() => {
          if (box.current?.scrollTop === 0) onHold(false);
        }, POINTER_HOLD_MS);
      }}
      onFocus={({ target }) => {
        if (target.matches(':focus-visible')) onHold(true);
      }}
      onBlur={() => {
        onHold(false);
      }}
      onClick={(event) => {
        seekToCell(event.target);
      }}
      onKeyDown={onKey}
    >
      <div className={styles.rows} role="rowgroup" style={{ height: rows.length * rowHeight }}>
        {renderedRows.map((row, i) => (
          <Row
            key={`${row.id} ${String(row.choreographed)}`}
            row={row}
            plan={plan}
            index={first + i + 1}
            top={(first + i) * rowHeight}
            column={row.id === focus.saga ? focus.column : -1}
            followed={row.id === followed.id ? followed : null}
          />
        ))}
      </div>
    </div>
  );
}

/** The cell to which an element of the page belongs. */
function cellPositionOf(target: EventTarget): CellPosition | null {
  if (!(target instanceof Element)) return null;
  const cell = target.closest<HTMLElement>('[data-column]');
  const row = cell?.closest<HTMLElement>('[data-saga]');
  return cell && row ? { saga: Number(row.dataset.saga), column: Number(cell.dataset.column) } : null;
}

/** The cell to which a key moves the focus; null for other keys. */
function cellAfterKey(
  key: string,
  { saga, column }: CellPosition,
  rows: readonly SagaRow[],
  last: number,
): CellPosition | null {
  const at = rows.findIndex(({ id }) => id === saga);
  const nextColumn = { ArrowLeft: column - 1, ArrowRight: column + 1, Home: 0, End: last }[key];
  if (nextColumn !== undefined) return { saga, column: Math.min(last, Math.max(0, nextColumn)) };
  const rowDelta = { ArrowUp: -1, ArrowDown: 1, PageUp: -10, PageDown: 10 }[key];
  if (rowDelta === undefined) return null;
  const row = rows[Math.min(rows.length - 1, Math.max(0, at + rowDelta))];
  return row === undefined ? null : { saga: row.id, column };
}

function scrollRowIntoView(box: HTMLDivElement | null, row: number, rowHeight: number): void {
  if (box === null || row < 0) return;
  const top = row * rowHeight;
  const maxOffset = box.clientHeight - rowHeight;
  if (top < box.scrollTop) box.scrollTop = top;
  else if (top > box.scrollTop + maxOffset) box.scrollTop = top - maxOffset;
}
