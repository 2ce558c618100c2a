/**
 * A view that asks questions about an application, and ranks databases by the answers and by the run's measurements.
 */
import { create } from 'zustand';
import type { Adviser } from '../../../nodes/stores/view';
import { useViewData } from '../cluster/use-view-data';
import { Empty, Loading } from '../frame';
import styles from './adviser.module.css';

type Advice = Adviser['picture'];

/** The polling interval. It can be long, because the measurements are averages that change slowly. */
const POLL_INTERVAL_MS = 1000;

/** The index of the selected answer to each question. A store, so that it outlives the view and the run. */
const useAnswers = create<{ answers: readonly number[] }>(() => ({ answers: [] }));

export function View() {
  const answers = useAnswers((state) => state.answers);
  const snapshots = useViewData<Adviser>('adviser', answers, null, POLL_INTERVAL_MS);
  if (!snapshots) return <Loading />;
  const advice = snapshots.find(({ picture }) => picture)?.picture;
  if (!advice)
    return <Empty label="Adviser">The adviser waits until each database has finished each task once.</Empty>;
  const { ranking, reason, turn: flippingAnswers } = advice;
  return (
    <section className={styles.view} aria-label="Adviser">
      <p role="status" className={styles.winner}>
        <b>First place: {ranking[0]?.name}.</b> {reason}
      </p>
      <div className={styles.scroller} tabIndex={0} role="region" aria-label="Questions and scores">
        <ScoreTable advice={advice} selectedAnswers={answers} />
      </div>
      <p className={styles.flipHint}>
        {flippingAnswers
          ? `The ${flippingAnswers.name} database would be first if you answered ${flippingAnswers.answers.map(({ asks, text }) => `${text} to “${asks}”`).join(' and ')}`
          : 'No other answers would change the first place.'}
      </p>
    </section>
  );
}

/** The decision matrix: a row for each question, with its weight and the score of each database. */
function ScoreTable({
  advice: { criteria, ranking },
  selectedAnswers,
}: {
  advice: Advice;
  selectedAnswers: readonly number[];
}) {
  const selectAnswer = (question: number, index: number): void => {
    useAnswers.setState({
      answers: criteria.map((_, i) => (i === question ? index : (selectedAnswers[i] ?? 0))),
    });
  };
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <td colSpan={2}>Your needs, and scores from 0 to 1</td>
          <th scope="col">Weight</th>
          {ranking.map(({ name }) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {criteria.map(({ id, topic, asks, basis, answers, chosen, marks }, question) => (
          <tr key={id} data-weighted={answers[chosen]?.weight !== 0}>
            <th scope="row" title={`${topic}. ${basis}`}>
              {asks}
            </th>
            <td>
              {answers.length > 1 && (
                <div role="radiogroup" aria-label={asks} className={styles.answers}>
                  {answers.map(({ text }, index) => (
                    <label key={text}>
                      <input
                        type="radio"
                        name={id}
                        checked={index === (selectedAnswers[question] ?? 0)}
                        onChange={() => {
                          selectAnswer(question, index);
                        }}
                      />
                      {text}
                    </label>
                  ))}
                </div>
              )}
            </td>
            <td>× {answers[chosen]?.weight}</td>
            {marks.map((score, index) => (
              <td key={index}>{score.toFixed(2)}</td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row" colSpan={3}>
            Points: scores × weights
          </th>
          {ranking.map(({ name, points }) => (
            <td key={name}>{points.toFixed(1)}</td>
          ))}
        </tr>
      </tfoot>
    </table>
  );
}
