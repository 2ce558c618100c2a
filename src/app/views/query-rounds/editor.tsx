/** The GraphQL query editor of the query rounds view. */
import { useEffect, useState, type ReactNode } from 'react';
import { Button } from '../../../ui/button';
import { controller } from '../../state/run/controller';
import { offerToPlay } from '../../state/run/offer-to-play';
import { clearTyped, useTypedText } from '../../state/storage/typed';
import styles from './query-rounds.module.css';

/** The longest text that a simulator input can carry. */
const MAX_QUERY_LENGTH = 200;

const FORM = 'graphql';

/** The text of a query. The user can change it, and let the server run it. */
export function Editor({ server, text, children }: { server: string; text: string; children: ReactNode }) {
  const [draft, setDraft] = useTypedText(FORM, 'query', text);
  const query = draft.trim().replace(/\s+/g, ' ');
  const [ranQuery, setRanQuery] = useState<string | null>(null);
  // The typed text is used up once the view shows its query.
  useEffect(() => {
    if (ranQuery === query && query === text) clearTyped(FORM);
  }, [ranQuery, query, text]);
  const errorMessage =
    query.length > MAX_QUERY_LENGTH
      ? `A query has at most ${MAX_QUERY_LENGTH} characters, not ${query.length}.`
      : null;
  const run = async (): Promise<void> => {
    if (errorMessage !== null) return;
    await controller.act({ action: 'do', target: server, args: query === '' ? ['query'] : ['query', query] });
    setRanQuery(query);
    offerToPlay();
  };
  return (
    <div className={styles.editor}>
      <textarea
        aria-label="GraphQL query"
        title="Type your own query. Fields: me, users, posts, drafts, comments, author, id, name, title, text."
        rows={2}
        spellCheck={false}
        autoCapitalize="off"
        value={draft}
        onChange={({ target }) => {
          setDraft(target.value);
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          void run();
        }}
      />
      <Button refusal={errorMessage} onClick={() => void run()}>
        Run query
      </Button>
      {children}
      {errorMessage !== null && draft !== text && (
        <p role="alert" className={styles.error}>
          {errorMessage}
        </p>
      )}
    </div>
  );
}
