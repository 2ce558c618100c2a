/**
 * A view of scheduled jobs: a row for each job, a column for each minute, and above them which scheduler was leader.
 */
import type { CSSProperties } from 'react';
import type { Schedule, ScheduleRow } from '../../../nodes/scheduling/view';
import { cssPercent } from '../../../drawing/text/format';
import { counted } from '../../../scenario/text/wording';
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { useInvariantView } from '../cluster/use-invariant-view';
import { Aside, Empty } from '../frame';
import styles from './schedule.module.css';
import {
  bracketsOf,
  policyLabelOf,
  OUTCOME_LABELS,
  describeDailyJobs,
} from '../../../drawing/views/schedule/labels';

export function View() {
  const board = useInvariantView<Schedule>('schedule');
  if (!board) return <Empty label="Schedule">There is no schedule to show yet.</Empty>;
  const { clock, minutes, now, rows, catchUp } = board;
  const [policy, policyHelp] = policyLabelOf(board);
  return (
    <Aside
      label="Schedule"
      title={`It is ${clock.slice(0, 5)} in Berlin. A minute passes in a second. ${describeDailyJobs(board)}`}
    >
      <div className={styles.board} style={{ '--minutes': minutes.length } as CSSProperties}>
        <div className={styles.row} aria-hidden>
          <span />
          {minutes.map(({ time, isAfterChange }, index) => (
            <span key={index} className={styles.time} data-change={isAfterChange || undefined}>
              {/[05]$/.test(time) && index < minutes.length - 1 && time}
            </span>
          ))}
        </div>
        <div className={styles.row}>
          <span className={styles.name}>leader</span>
          <div className={styles.leaders}>
            {board.leaders.map((span, index) => (
              <LeaderSpan key={index} {...span} minutes={minutes.length} />
            ))}
          </div>
        </div>
        {rows
          .filter(({ cells }) => cells.some(Boolean))
          .map((row) => (
            <Row key={row.job} row={row} minutes={minutes} now={now} />
          ))}
        <div className={`${styles.row} ${styles.bracketRow}`}>
          {bracketsOf(board).map((bracket) => (
            <span
              key={bracket.from}
              className={styles.bracket}
              data-failure={bracket.isFailure || undefined}
              style={{ gridColumn: `${bracket.from + 2} / ${bracket.to + 3}` }}
            >
              {bracket.says}
              <span className={styles.wideText}>{bracket.more}</span>
            </span>
          ))}
        </div>
        <p className={styles.catchUpRule} data-off={catchUp === 'none' || undefined}>
          <b>{policy}:</b> {policyHelp}
        </p>
      </div>
    </Aside>
  );
}

function LeaderSpan({
  leader,
  from,
  length,
  minutes,
}: Schedule['picture']['leaders'][number] & { minutes: number }) {
  const style = { left: cssPercent(from, minutes), width: `calc(${cssPercent(length, minutes)} - 2px)` };
  const props = { className: styles.leaderSpan, style };
  return leader === '' ? (
    <span {...props} data-nobody>
      {length > 2 && 'no leader'}
    </span>
  ) : (
    <button type="button" {...props} {...nodeButtonProps(leader)}>
      <span className={length < 0.6 ? 'visually-hidden' : undefined}>{leader}</span>
      {length > 2 && <span className={styles.wideText}>’s lease</span>}
    </button>
  );
}

function Row({ row, minutes, now }: { row: ScheduleRow } & Pick<Schedule['picture'], 'minutes' | 'now'>) {
  return (
    <div className={styles.row} role="group" aria-label={row.job}>
      <span className={styles.name}>
        <b>{row.job}</b>
        <small>{row.when}</small>
      </span>
      {row.cells.map((cell, index) => {
        const rejectionText = cell?.wasRefused ? ', stale leader rejected' : '';
        const runCountText = cell && cell.runs > 1 ? `, the worst of ${counted(cell.runs, 'run')}` : '';
        const label = cell
          ? `${minutes[index]?.time ?? ''}${runCountText}: ${OUTCOME_LABELS[cell.effect ?? cell.fate].says}${rejectionText}`
          : undefined;
        return (
          <span
            key={index}
            className={styles.cell}
            data-now={index === now || undefined}
            role={cell ? 'img' : undefined}
            aria-label={label}
            title={label}
          >
            {cell && <Mark {...cell} />}
          </span>
        );
      })}
    </div>
  );
}

function Mark({ fate, effect, lateMin, wasRefused }: NonNullable<ScheduleRow['cells'][number]>) {
  const { word, sign } = OUTCOME_LABELS[effect ?? fate];
  const isLate = fate === 'late' && lateMin > 0;
  return (
    <i className={styles.mark} data-fate={fate} data-effect={effect ?? undefined} aria-hidden>
      {isLate && <span className={styles.wideText}>{lateMin} min</span>}
      <span className={styles.wideText}>{wasRefused ? 'fenced' : word}</span>
      <span className={styles.narrowText}>{wasRefused ? '!' : isLate ? `${lateMin}′` : sign}</span>
    </i>
  );
}
