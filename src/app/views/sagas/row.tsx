/** One row of the saga grid. It is memoised by content, because each snapshot creates new row objects. */
import { memo } from 'react';
import type { StepView } from '../../../nodes/saga/view';
import { formatMoment } from '../../../drawing/text/format';
import type { Followed } from '../rows/use-followed';
import { ElapsedTime } from '../rows/elapsed-time';
import { CellMark } from './cell-mark';
import { isStuck, seekTimeOf, nextColumn, describeCell, describeRow, type SagaRow } from './rows';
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
    const cellProps = (one: number) => ({
      role: 'gridcell',
      tabIndex: one === column ? 0 : -1,
      'data-column': one,
      'data-no-seek': seekTimeOf(row, one) < 0 || undefined,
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
        <div
          {...cellProps(0)}
          className={styles.name}
          aria-label={`${name}, ${coordinationOf(row)}`}
          title={coordinationOf(row)}
        >
          #{row.id}
        </div>
        {plan.map(({ id, nature }, step) => {
          const { state, atUs } = row.cells[step] ?? { state: 'waiting' as const, atUs: -1 };
          const when = state === 'waiting' || atUs < 0 ? '' : `, ${formatMoment(atUs)}`;
          const label = `${id}: ${describeCell(state)}${when}`;
          return (
            <div
              key={id}
              {...cellProps(step + 1)}
              className={styles.cell}
              data-nature={nature}
              data-next={step === nextStep || undefined}
              aria-label={label}
              title={label}
            >
              <CellMark state={state} />
            </div>
          );
        })}
        <div
          {...cellProps(plan.length + 1)}
          className={styles.state}
          aria-label={describeRow(row)}
          title={describeRow(row)}
        >
          {row.still ? (
            <>
              <ElapsedTime sinceUs={row.still.sinceUs}>stuck</ElapsedTime>
              <span className={styles.heldResources}>{row.still.holds}</span>
            </>
          ) : (
            <span className={styles.twoLines}>{describeRow(row)}</span>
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

function coordinationOf({ choreographed }: SagaRow): string {
  return choreographed ? 'choreographed' : 'orchestrated';
}
