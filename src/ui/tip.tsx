import { Tooltip } from 'radix-ui';
import type { ReactNode } from 'react';
import { Kbd } from './kbd';
import styles from './tip.module.css';

interface TipProps {
  text: string;
  shortcut?: string;
  /** The tip may lie over other things, so clicks go through it. */
  isPassive?: boolean;
  children: ReactNode;
}

/** A line of help that shows on hover and focus. */
export function Tip({ text, shortcut, isPassive, children }: TipProps) {
  return (
    <Tooltip.Root disableHoverableContent={isPassive}>
      <Tooltip.Trigger asChild>{children}</Tooltip.Trigger>
      <Tooltip.Portal>
        <Tooltip.Content className={styles.tip} data-passive={isPassive} sideOffset={6} collisionPadding={8}>
          {text}
          {shortcut !== undefined && <Kbd>{shortcut}</Kbd>}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
}

/** Must be placed once around all elements with tips. */
export function TipProvider({ children }: { children: ReactNode }) {
  return <Tooltip.Provider delayDuration={400}>{children}</Tooltip.Provider>;
}
