import { Tooltip } from 'radix-ui';
import type { ReactNode } from 'react';
import { Kbd } from './kbd';
import { TipContext, type TipProps } from './tip-context';
import styles from './tip.module.css';

function draw({ text, shortcut, isPassive, children }: TipProps) {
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

/** Draws the tips of all elements inside it. */
export function TipProvider({ children }: { children: ReactNode }) {
  return (
    <Tooltip.Provider delayDuration={400}>
      <TipContext value={draw}>{children}</TipContext>
    </Tooltip.Provider>
  );
}
