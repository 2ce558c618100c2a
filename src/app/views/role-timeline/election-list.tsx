/** The list of elections below the role timeline. */
import { formatMoment } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import { describeElection, type Election } from './elections';
import styles from './role-timeline.module.css';

const MAX_ROWS = 40;

/** All elections in words, newest first. A click on a row goes to its time. */
export function Elections({ elections }: { elections: readonly Election[] }) {
  if (elections.length === 0) return null;
  const split = elections.filter(({ outcome }) => outcome === 'split').length;
  const earlier = elections.length - MAX_ROWS;
  return (
    <section className={styles.elections} aria-label="Elections">
      <h3>
        {elections.length} {elections.length === 1 ? 'election' : 'elections'}
        {split > 0 && `, ${split} with split votes`}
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
      {earlier > 0 && <p className={styles.note}>{earlier} earlier</p>}
    </section>
  );
}
