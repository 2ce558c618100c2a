/** The waterfall chart of the SQL queries that one GraphQL request causes. */
import type { CSSProperties } from 'react';
import type { QueryLog, RoundLog } from '../../../nodes/graphql/view';
import { KeyList } from '../frame';
import { barsOf, axisEndUs, queriesInRound } from './bars';
import styles from './query-rounds.module.css';

/** The rounds of a request on one time axis. Each bar is an SQL query. */
export function Rounds({ log }: { log: QueryLog }) {
  const endUs = axisEndUs(log);
  const hasFailed = log.error !== '';
  return (
    <>
      <ol className={styles.rounds} tabIndex={0} aria-label="Rounds">
        {log.rounds.map((round, index) => (
          <li key={index}>
            {round.statements.map(({ sql, count }, position) => (
              <p key={position} title={sql}>
                <span>{position === 0 && `Round ${index + 1}`}</span>
                <b>{count} ×</b>
                <code>{sql}</code>
              </p>
            ))}
            <Track round={round} endUs={endUs} hasFailed={hasFailed} />
          </li>
        ))}
      </ol>
      <KeyList>
        <li>
          <i className={styles.sent} /> one SQL query
        </li>
        <li>
          <i className={styles.poolWait} /> waiting for a connection
        </li>
        {hasFailed && (
          <li>
            <i className={styles.unanswered} /> no response
          </li>
        )}
      </KeyList>
    </>
  );
}

function Track({ round, endUs, hasFailed }: { round: RoundLog; endUs: number; hasFailed: boolean }) {
  const bars = barsOf(round, endUs);
  const lanes = Math.max(1, ...bars.map(({ lane }) => lane + 1));
  const waitedUntilUs = bars.length < queriesInRound(round) ? endUs : (bars.at(-1)?.fromUs ?? 0);
  const span = (fromUs: number, toUs: number): CSSProperties => ({
    left: `${(100 * fromUs) / endUs}%`,
    width: `${(100 * (toUs - fromUs)) / endUs}%`,
  });
  return (
    <div className={styles.track} style={{ ['--lanes' as string]: lanes }} aria-hidden="true">
      {waitedUntilUs > round.fromUs && (
        <i className={styles.poolWait} style={span(round.fromUs, waitedUntilUs)} />
      )}
      {bars.map(({ fromUs, toUs, lane, isAnswered }, position) => (
        <i
          key={position}
          className={!isAnswered && hasFailed ? styles.unanswered : styles.sent}
          style={{ ...span(fromUs, toUs), ['--lane' as string]: lane }}
        />
      ))}
    </div>
  );
}
