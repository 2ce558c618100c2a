import { bestExercise, searchExercises } from '../../features/search/exercises';
import type { Hit } from '../../features/search/search';
import own from './found.module.css';
import { LabLink } from './lab-link';
import styles from './map.module.css';

const SHOWN = 4;
const QUOTED = 60;

/** How many labs match, and the best of them: on the map they may be out of sight. */
export function Found({ text, hits }: { text: string; hits: readonly Hit[] }) {
  const quoted = `“${text.length > QUOTED ? `${text.slice(0, QUOTED)}…` : text}”`;
  const best = hits.at(0)?.lab.title;
  const [pages, page] = [searchExercises(text), bestExercise(text, hits.length)];
  return (
    <>
      <p role="status">
        {page ? (
          <>
            <b>The exercises match {quoted}.</b> Enter opens {page.title}.
          </>
        ) : best === undefined ? (
          <>
            <b>No lab matches {quoted}.</b> Try a product, such as “redis”, or what goes wrong, such as “out
            of memory”.
          </>
        ) : (
          <>
            <b>
              {hits.length} {hits.length === 1 ? 'lab matches' : 'labs match'} {quoted}.
            </b>{' '}
            Enter opens {best}.
            {hits.length > SHOWN && ` These are the best ${SHOWN}; the map marks them all.`}
          </>
        )}
      </p>
      {best !== undefined && !page && (
        <ol className={styles.best} aria-label="Best matches">
          {hits.slice(0, SHOWN).map(({ lab, by }) => (
            <li key={lab.id}>
              <LabLink lab={lab}>{by !== null && <q>{by}</q>}</LabLink>
            </li>
          ))}
        </ol>
      )}
      {pages.length > 0 && (
        <p className={own.pages}>
          With your own code:
          {pages.map(({ title, path }) => (
            <a key={path} href={`#${path}`}>
              {title}
            </a>
          ))}
        </p>
      )}
    </>
  );
}
