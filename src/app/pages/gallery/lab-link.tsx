import type { ComponentProps } from 'react';
import { Link } from 'wouter';
import type { LabEntry } from '../../../labs/index';
import { lazyComponent } from '../../state/loading/lazy-component';
import styles from './map.module.css';

/** Its frame is there before it, so nothing moves when it comes. A link is whole without it. */
const Thumb = lazyComponent(
  'The picture',
  async () => (await import('../../features/thumbnails/index')).Thumb,
  {
    waiting: null,
    frame: () => null,
  },
);

/** A lab as the map shows it: thumbnail, question and name. Children follow the name. */
export function LabLink({ lab, children, ...rest }: { lab: LabEntry } & Omit<ComponentProps<'a'>, 'ref'>) {
  return (
    <Link {...rest} href={`/${lab.id}`} className={styles.lab} title={lab.summary}>
      <span className={styles.thumb}>
        <Thumb labId={lab.id} />
      </span>
      <b>{lab.question}</b>{' '}
      <small>
        {lab.title}
        {children}
      </small>
    </Link>
  );
}
