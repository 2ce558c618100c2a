/** The search results on the front page: labs, variants, outages and exercises. */
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { bestExercise, searchExercises } from '../../features/search/exercises';
import { bestOutage, searchOutages } from '../../features/search/outages';
import type { Hit } from '../../features/search/search';
import resultStyles from './found.module.css';
import { LabLink } from './lab-link';
import styles from './map.module.css';

const MAX_SHOWN_HITS = 4;
const MAX_SHOWN_VARIANTS = 6;
const MAX_QUOTE_LENGTH = 60;

/** The number of matching labs and the best matches, which may be off screen on the map. */
export function SearchResults({ text, hits }: { text: string; hits: readonly Hit[] }) {
  const quoted = `“${text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text}”`;
  const bestTitle = hits.at(0)?.target.title;
  const outage = bestOutage(text, hits.length);
  const bestPage = outage ?? bestExercise(text, hits.length);
  const outages = searchOutages(text).map(({ id, title }) => ({ title, path: `/${OUTAGE_LAB}${id}` }));
  const variants = hits.flatMap((hit) =>
    hit.variants.map(({ title, path }) => ({ title: `${title} (${hit.lab.title})`, path })),
  );
  return (
    <>
      <p role="status">
        {bestPage ? (
          <>
            <b>
              {outage ? 'A real outage matches' : 'The exercises match'} {quoted}.
            </b>{' '}
            Enter opens {bestPage.title}.
          </>
        ) : bestTitle === undefined ? (
          <>
            <b>No lab matches {quoted}.</b> Try a product, such as “redis”, or what goes wrong, such as “out
            of memory”.
          </>
        ) : (
          <>
            <b>
              {hits.length} {hits.length === 1 ? 'lab matches' : 'labs match'} {quoted}.
            </b>{' '}
            Enter opens {bestTitle}.
            {hits.length > MAX_SHOWN_HITS && ` These are the best ${MAX_SHOWN_HITS}; the map marks them all.`}
          </>
        )}
      </p>
      {bestTitle !== undefined && !bestPage && (
        <ol className={styles.best} aria-label="Best matches">
          {hits.slice(0, MAX_SHOWN_HITS).map(({ lab, by, target }) => (
            <li key={lab.id}>
              <LabLink lab={lab} href={target.path}>
                {by !== null && <q>{by}</q>}
              </LabLink>
            </li>
          ))}
        </ol>
      )}
      <Pages title="Variants" pages={variants.slice(0, MAX_SHOWN_VARIANTS)} />
      <Pages title="Real outages" pages={outages} />
      <Pages title="With your own code" pages={searchExercises(text)} />
    </>
  );
}

function Pages({ title, pages }: { title: string; pages: readonly { title: string; path: string }[] }) {
  if (pages.length === 0) return null;
  return (
    <p className={resultStyles.pages}>
      {title}:
      {pages.map((page) => (
        <a key={page.path} href={`#${page.path}`}>
          {page.title}
        </a>
      ))}
    </p>
  );
}
