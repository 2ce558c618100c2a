/** A view of one GraphQL query: the rounds of SQL queries that it causes, and its response. */
import { useState } from 'react';
import type { QueryLog, QueryRounds } from '../../../nodes/graphql/view';
import { Button } from '../../../ui/button';
import { formatSpan } from '../../../drawing/text/format';
import { useViewData } from '../cluster/use-view-data';
import { Empty, Loading } from '../frame';
import { totalQueries, formatQueryCount } from './bars';
import { Editor } from './editor';
import styles from './query-rounds.module.css';
import { Rounds } from './rounds';

/** The polling interval. Each request replaces the previous one, so the user needs time to read it. */
const POLL_INTERVAL_MS = 900;

export function View() {
  const snapshots = useViewData<QueryRounds>('query-rounds', null, null, POLL_INTERVAL_MS);
  const [closedAtUs, setClosedAtUs] = useState(-1);
  if (!snapshots) return <Loading />;
  const server = snapshots.find(({ picture }) => picture);
  const downServerId = snapshots.at(0)?.id;
  if (!server?.picture)
    return (
      <Empty label="Query rounds">
        {downServerId !== undefined
          ? `${downServerId} is down: it runs no query.`
          : 'This lab has no GraphQL server.'}
      </Empty>
    );
  const { last, own } = server.picture;
  const userQuery = own?.startedAtUs === closedAtUs ? null : own;
  const log = userQuery ?? last;
  return (
    <section className={styles.view} aria-label="Query rounds">
      <Editor server={server.id} text={log?.text ?? ''}>
        {userQuery && (
          <Button
            onClick={() => {
              setClosedAtUs(userQuery.startedAtUs);
            }}
          >
            Close
          </Button>
        )}
      </Editor>
      {log ? <QueryResult log={log} /> : <p>No request has ended yet.</p>}
    </section>
  );
}

function QueryResult({ log }: { log: QueryLog }) {
  const { from, tookUs, error, answer, viewer, rounds } = log;
  const isWrong = answer.some((line) => line.isWrong);
  return (
    <div className={styles.log}>
      <div className={styles.cost}>
        <h2>
          {from === null ? 'Your query' : `One request of ${from}`}:{' '}
          <b>{formatQueryCount(totalQueries(rounds))}</b>
          {tookUs === null && ' so far'}
          {tookUs !== null &&
            rounds.length > 0 &&
            `${error === '' ? ' in' : ', failed after'} ${formatSpan(tookUs)}`}
        </h2>
        {error !== '' && <p className={styles.error}>{error}</p>}
        {rounds.length > 0 && <Rounds log={log} />}
      </div>
      {answer.length > 0 && (
        <div className={styles.response}>
          <h2 className={isWrong ? styles.error : undefined}>
            {isWrong ? 'Wrong response' : 'Response'} for the user {viewer}
          </h2>
          <ol tabIndex={0} aria-label="Response">
            {answer.map(({ depth, text, isWrong: isWrongLine }, line) => (
              <li key={line} style={{ paddingLeft: `${depth}ch` }}>
                {isWrongLine ? <mark title="wrong">{text}</mark> : text}
              </li>
            ))}
          </ol>
        </div>
      )}
    </div>
  );
}
