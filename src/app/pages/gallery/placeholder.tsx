/** The static placeholder that the front page shows until the lab preview runs. */
import type { ReactNode } from 'react';
import styles from './gallery.module.css';

/** The lab that is previewed first. The placeholder shows its topology. */
export const FIRST_LAB = 'load-balancing';

/** The centre and the height of each card, in percent of the diagram. */
const SERVERS = [11, 37, 63, 89].map((y, i) => ({ id: `s${i + 1}`, x: 87, y, height: 17 }));
const CARDS = [
  { id: 'clients', x: 13, y: 50, height: 28 },
  { id: 'lb', x: 50, y: 50, height: 17 },
  ...SERVERS,
];
const LINKS = ['M26 50H37', ...SERVERS.map(({ y }) => ['M63 50C69 50 68', y, 74, y].join(' '))].join('');

/**
 * The diagram has no numbers, because nothing has been measured yet.
 * @param children replaces the default text
 */
export function PreviewPlaceholder({ children }: { children?: ReactNode }) {
  return (
    <>
      <div className={styles.previewText}>
        {children ?? <p>Every lab is a running system. Take a server down and see who notices.</p>}
      </div>
      <div className={styles.diagram}>
        <div className={styles.placeholder} role="img" aria-label="Clients, a load balancer and four servers">
          <svg viewBox="0 0 100 100" preserveAspectRatio="none">
            <path d={LINKS} />
          </svg>
          {CARDS.map(({ id, x, y, height }) => (
            <b key={id} style={{ left: `${x}%`, top: `${y}%`, height: `${height}%` }}>
              {id}
            </b>
          ))}
        </div>
      </div>
    </>
  );
}
