/** A scrolling column with a "Scroll down" button while more is below, because many browsers hide their scroll bars. */
import { ChevronDown } from 'lucide-react';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import styles from './builder.module.css';

export function Scroller({ children }: { children: ReactNode }) {
  const column = useRef<HTMLDivElement>(null);
  const end = useRef<HTMLDivElement>(null);
  const [hasMore, setHasMore] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        setHasMore(entries.at(-1)?.isIntersecting === false);
      },
      { root: column.current, rootMargin: '20px' },
    );
    if (end.current) observer.observe(end.current);
    return () => {
      observer.disconnect();
    };
  }, []);
  return (
    <div ref={column} className={styles.scroller}>
      {children}
      <div ref={end} />
      {hasMore && (
        <div className={styles.more}>
          <button
            type="button"
            onClick={() => column.current?.scrollBy(0, column.current.clientHeight * 0.7)}
          >
            Scroll down <ChevronDown size={14} aria-hidden="true" />
          </button>
        </div>
      )}
    </div>
  );
}
