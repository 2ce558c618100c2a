/** The middle of a run's top bar, whose height is fixed. */
import { useRef, useState, type ReactNode } from 'react';
import { classes } from '../../../ui/classes';
import { useSize } from '../../../ui/use-size';
import { Notices } from './notices';
import { SystemWarnings } from './system-warnings';
import styles from './top-bar.module.css';

/**
 * Notices that are too long for the bar float below it, clear of the controls, until the last one has gone.
 * @param children what stays in the bar, such as a violated invariant
 */
export function BarNotices({ children }: { children: ReactNode }): ReactNode {
  const slot = useRef<HTMLDivElement>(null);
  const stack = useRef<HTMLDivElement>(null);
  const [slotPx, stackPx] = [useSize(slot)?.height ?? Infinity, useSize(stack)?.height ?? 0];
  const [floats, setFloats] = useState(false);
  if (floats ? stackPx === 0 : stackPx > slotPx) setFloats(!floats);
  return (
    <div ref={slot} className={styles.middle}>
      {children}
      <div ref={stack} className={classes(styles.stack, floats && styles.floats)}>
        <Notices>
          <SystemWarnings />
        </Notices>
      </div>
    </div>
  );
}
