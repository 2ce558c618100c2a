/** One row of the saga grid. It is memoised by content, because each snapshot creates new row objects. */
import { memo } from 'react';
import type { StepView } from '../../../nodes/saga/view';
import { formatMoment } from '../../../ui/format';
import type { Followed } from '../rows/use-followed';
import { Waited } from '../rows/waited';
import { CellMark } from './cell-mark';
import { isStuck, momentOf, nextColumn, sayCell, sayRow, type SagaRow } from './rows';
import styles from './sagas.module.css';

/** One saga: its number, its steps, and its state. */
export const Row = memo(
  function Row({
    row,
    plan,
    index,
    top,
    column,
    followed,
  }: {
    row: SagaRow;
    plan: readonly StepView[];
    /** The place of the row in the grid, from 1. */
    index: number;
    top: number;
    /** The column with the focus; −1 when the focus is in another row. */
    column: number;
    /** Null unless the user steps through this saga. */
    followed: Followed | null;
  }) {
    const at = (one: number) => ({
      role: 'gridcell',
      tabIndex: one === column ? 0 : -1,
      'data-column': one,
      'data-nowhere': momentOf(row, one) < 0 || undefined,
    });
    const name = `order ${row.id}`;
    const nextStep = followed?.nextNode ? nextColumn(row, plan, followed.nextNode) : -1;
    return (
      <div
        role="row"
        aria-rowindex={index}
        className={styles.row}
        style={{ transform: `translateY(${top}px)` }}
        aria-current={followed !== null || undefined}
        data-saga={row.id}
        data-state={row.state}
        data-stuck={isStuck(row) || undefined}
      >
        <div {...at(0)} className={styles.name} aria-label={`${name}, ${sayKind(row)}`} title={sayKind(row)}>
          #{row.id}
        </div>
        {plan.map(({ id, nature }, step) => {
          const { state, atUs } = row.cells[step] ?? { state: 'waiting' as const, atUs: -1 };
          const when = state === 'waiting' || atUs < 0 ? '' : `, ${formatMoment(atUs)}`;
          const words = `${id}: ${sayCell(state)}${when}`;
          return (
            <div
              key={id}
              {...at(step + 1)}
              className={styles.cell}
              data-nature={nature}
              data-next={step === nextStep || undefined}
              aria-label={words}
              title={words}
            >
              <CellMark state={state} />
            </div>
          );
        })}
        <div {...at(plan.length + 1)} className={styles.state} aria-label={sayRow(row)} title={sayRow(row)}>
          {row.still ? (
            <>
              <Waited sinceUs={row.still.sinceUs}>stuck</Waited>
              <span className={styles.holds}>{row.still.holds}</span>
            </>
          ) : (
            sayRow(row)
          )}
        </div>
      </div>
    );
  },
  (before, after) =>
    before.index === after.index &&
    before.top === after.top &&
    before.column === after.column &&
    before.followed === after.followed &&
    before.plan.length === after.plan.length &&
    JSON.stringify(before.row) === JSON.stringify(after.row),
);

function sayKind({ choreographed }: SagaRow): string {
  return choreographed ? 'choreographed' : 'orchestrated';
}
