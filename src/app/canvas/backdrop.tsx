import { ViewportPortal } from '@xyflow/react';
import type { Picture } from '../picture/types';
import styles from './canvas.module.css';
import type { Box } from './geometry';

const placed = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

/** The frames of folded teams, and the headings of systems that stand side by side. */
export function Backdrop({ picture: { frames, headings = [] } }: { picture: Picture }) {
  return (
    <ViewportPortal>
      {frames
        .filter(({ shape }) => shape === 'grid')
        .map((frame) => (
          <div key={frame.group} className={styles.frame} style={placed(frame)} />
        ))}
      {headings.map((heading) => (
        <p key={heading.title} className={styles.heading} style={placed(heading)}>
          <strong>{heading.title}</strong> <span>{heading.says}</span>
        </p>
      ))}
    </ViewportPortal>
  );
}
