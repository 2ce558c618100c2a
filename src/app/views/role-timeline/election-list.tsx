/** The list of elections below the role timeline. */
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { describeElection, type Election } from './elections';
import styles from './role-timeline.module.css';

const MAX_ROWS = 40;

/** All elections in words, newest first. A click on a row goes to its time. */
export function Elections({ elections }: { elections: readonly Election[] }) {
  if (elections.length === 0) return null;
  const splitVoteCount = elections.filter(({ outcome }) => outcome === 'split').length;
  const omittedCount = elections.length - MAX_ROWS;
  return (
    <section className={styles.elections} aria-label="Elections">
      <h3>
        {elections.length} {elections.length === 1 ? 'election' : 'elections'}
        {splitVoteCount > 0 && `, ${splitVoteCount} with split votes`}
      </h3>
      <ol>
        {elections
          .slice(-MAX_ROWS)
          .reverse()
          .map((election) => (
            <li key={election.epoch}>
              <button
                type="button"
                className={styles.row}
                title="Go to this moment"
                onClick={() => void controller.seek(election.atUs, election.event)}
              >
                <span className={styles.time}>{formatMoment(election.atUs)}</span>
                <span>{describeElection(election)}</span>
              </button>
            </li>
          ))}
      </ol>
      {omittedCount > 0 && <p className={styles.note}>{omittedCount} earlier</p>}
    </section>
  );
}
