import { useRef } from 'react';
import { Link } from 'wouter';
import { searchLabs } from '../shell/lab-search';
import styles from './gallery.module.css';

/** A lab plays when the pointer has rested on it this long. On its way to the button the pointer crosses others. */
const REST_MS = 180;
/** In narrower windows the picture is out of sight, and another one would move the index under the pointer. */
const BESIDE = '(min-width: 1000px)';

interface LabIndexProps {
  search: string;
  /** Id of the lab that runs above the index. */
  playing: string;
  onPlay: (labId: string) => void;
}

/** The labs that match a search, by family. A click opens a lab; the pointer or the focus plays it. */
export function LabIndex({ search, playing, onPlay }: LabIndexProps) {
  const families = searchLabs(search);
  const timer = useRef<number>(undefined);
  const leave = (): void => {
    clearTimeout(timer.current);
  };
  const pointing = (labId: string) => {
    const rest = (): void => {
      leave();
      if (matchMedia(BESIDE).matches) timer.current = window.setTimeout(onPlay, REST_MS, labId);
    };
    return { onPointerMove: rest, onPointerLeave: leave, onFocus: rest, onBlur: leave };
  };
  if (families.length === 0) {
    return (
      <p className={styles.nothing} role="status">
        No lab matches “{search}”. Try a shorter word.
      </p>
    );
  }
  return (
    <nav className={styles.index} aria-label="All labs">
      {families.map(({ title, labs }) => (
        <section key={title}>
          <h2>{title}</h2>
          <ul>
            {labs.map((lab) => (
              <li key={lab.id}>
                <Link
                  href={`/${lab.id}`}
                  title={lab.summary}
                  aria-current={lab.id === playing}
                  {...pointing(lab.id)}
                >
                  {lab.title}
                </Link>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </nav>
  );
}
