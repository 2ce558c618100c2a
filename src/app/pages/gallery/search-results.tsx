/** The search results on the front page. */
import { useMemo, useState, type ReactNode } from 'react';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { linkOf } from '../../features/search/link';
import { useTextIndex } from '../../features/search/load-index';
import { Passage } from '../../features/search/passage';
import { locationOf, searchAll, type SearchResult } from '../../features/search/results';
import { LoadError } from '../../state/loading/load-error';
import styles from './found.module.css';
import { LabMap } from './map';

const FIRST_RESULTS = 6;
const MAX_QUOTE_LENGTH = 60;

/** The best results with their passages, and the map with the matching labs marked. */
export function SearchResults({ text }: { text: string }): ReactNode {
  const loaded = useTextIndex();
  const { index } = loaded;
  const { results, labs } = useMemo(() => searchAll(text, index), [text, index]);
  const quoted = `“${text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text}”`;
  return (
    <>
      <div className={styles.results}>
        <p role="status" ref={announceOnMount}>
          {loaded.state === 'loading' ? (
            'Searching…'
          ) : results[0] ? (
            <>
              <b>Results for {quoted}.</b> Enter opens <i>{results[0].title}</i>
            </>
          ) : (
            <>
              <b>Nothing matches {quoted}.</b> Try a product, such as “redis”, or what goes wrong, such as
              “out of memory”.
            </>
          )}
        </p>
        {loaded.state === 'failed' && <LoadError what="The search of the text" {...loaded} />}
        {results.length > 0 && <ResultList key={text} results={results} />}
      </div>
      <LabMap matches={labs.map(({ id }) => id)} />
    </>
  );
}

function ResultList({ results }: { results: readonly SearchResult[] }): ReactNode {
  const [showsAll, setShowsAll] = useState(false);
  return (
    <>
      <ol className={styles.list} aria-label="Best matches">
        {(showsAll ? results : results.slice(0, FIRST_RESULTS)).map((result) => (
          <li key={result.href}>
            <a href={linkOf(result)}>
              <b>{result.title}</b> <small>{locationOf(result)}</small>{' '}
              <Passage result={result} maxLength={400} />
            </a>
          </li>
        ))}
      </ol>
      {results.length > FIRST_RESULTS && (
        <Button
          aria-expanded={showsAll}
          onClick={() => {
            setShowsAll(!showsAll);
          }}
        >
          {showsAll ? 'Fewer results' : 'More results'}
        </Button>
      )}
    </>
  );
}
