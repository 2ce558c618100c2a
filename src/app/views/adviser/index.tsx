/**
 * A view that asks questions about an application, and ranks databases by the answers and by the run's measurements.
 */
import { useState } from 'react';
import { create } from 'zustand';
import { sum } from '../../../kernel/shared/numbers';
import type { Adviser } from '../../../nodes/stores/view';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { useViewData } from '../cluster/use-view-data';
import { Empty, Loading } from '../frame';
import { viewTitle } from '../titles';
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
    return (
      <Empty label={viewTitle('adviser')}>
        The ranking appears when each database has finished each task once.
      </Empty>
    );
  return (
    <section className={styles.view} aria-label={viewTitle('adviser')}>
      <div className={styles.columns}>
        <Questions criteria={advice.criteria} selectedAnswers={answers} />
        <Ranking advice={advice} />
      </div>
    </section>
  );
}

function Questions({
  criteria,
  selectedAnswers,
}: Pick<Advice, 'criteria'> & { selectedAnswers: readonly number[] }) {
  const selectAnswer = (question: number, index: number): void => {
    useAnswers.setState({
      answers: criteria.map((_, i) => (i === question ? index : (selectedAnswers[i] ?? 0))),
    });
  };
  return (
    <div className={styles.questions}>
      <h2>What does your application need?</h2>
      {criteria.map(({ id, asks, answers }, question) =>
        answers.length === 1 ? (
          <p key={id} className={styles.question}>
            {asks} <small>Always counts</small>
          </p>
        ) : (
          <div key={id} role="radiogroup" aria-label={asks} className={styles.question}>
            {asks}
            <div className={styles.answers}>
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
          </div>
        ),
      )}
    </div>
  );
}

function Ranking({ advice }: { advice: Advice }) {
  const { criteria, ranking, reason, turn } = advice;
  const [showsScores, setShowsScores] = useState(false);
  const mostPoints = sum(criteria.map(({ answers, chosen }) => answers[chosen]?.weight ?? 0));
  return (
    <div className={styles.result}>
      <div role="status" ref={announceOnMount}>
        <h2>The {ranking[0]?.name} database fits best</h2> <p>{reason}</p>
      </div>
      <ol className={styles.ranking}>
        {ranking.map(({ name, points, weakness }) => (
          <li key={name} data-first={points === ranking[0]?.points || undefined}>
            <span>
              {name} <small>{weakness === null ? 'Meets every need' : `Loses most on ${weakness}`}</small>
            </span>
            <i style={{ width: `${(100 * points) / mostPoints}%` }} />
            <b>
              {Math.round((100 * points) / mostPoints)} % <small>fit</small>
            </b>
          </li>
        ))}
      </ol>
      <div className={styles.footer}>
        <p>
          {turn
            ? `The ${turn.name} database would be first if you answered ${turn.answers.map(({ asks, text }) => `${text} to “${asks}”`).join(' and ')}`
            : 'No other answers would change the first place.'}
        </p>
        <Button size="small" onClick={setShowsScores.bind(null, true)}>
          Scores and weights…
        </Button>
      </div>
      {showsScores && (
        <Dialog title="Scores and weights" isWide onClose={setShowsScores.bind(null, false)}>
          <p>
            Each score is from 0 to 1, and your answer gives its weight. The fit is the share of all possible
            points.
          </p>
          <ScoreTable advice={advice} />
        </Dialog>
      )}
    </div>
  );
}

/** The decision matrix: a row for each question, with its weight and the score of each database. */
function ScoreTable({ advice: { criteria, ranking } }: { advice: Advice }) {
  return (
    <table className={styles.table} tabIndex={0}>
      <thead>
        <tr>
          {['Need', 'Weight', ...ranking.map(({ name }) => name)].map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {criteria.map(({ id, topic, asks, basis, answers, chosen, marks }) => (
          <tr key={id} data-weighted={answers[chosen]?.weight !== 0}>
            <th scope="row" title={`${topic}. ${basis}`}>
              {asks}
            </th>
            <td>× {answers[chosen]?.weight}</td>
            {marks.map((score, index) => (
              <td key={index}>{score.toFixed(2)}</td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row" colSpan={2}>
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
