import { Tooltip } from 'radix-ui';
import { ExistingTrigger } from './existing-trigger';
import { Kbd } from './kbd';
import type { TipProps } from './tip-context';
import styles from './tip.module.css';

interface BubbleProps extends Omit<TipProps, 'children'> {
  id: string;
  trigger: HTMLElement;
  onClose: () => void;
}

/** An open tooltip. Radix places it, and closes it on Esc, on scrolling, and when the pointer has left it. */
export function Bubble({ id, trigger, onClose, text, shortcut, isPassive }: BubbleProps) {
  return (
    <Tooltip.Provider>
      <Tooltip.Root open onOpenChange={onClose} disableHoverableContent={isPassive}>
        <Tooltip.Trigger asChild>
          <ExistingTrigger element={trigger} />
        </Tooltip.Trigger>
        <Tooltip.Portal>
          <Tooltip.Content
            id={id}
            className={styles.tip}
            data-passive={isPassive}
            sideOffset={6}
            collisionPadding={8}
          >
            {text}
            {shortcut !== undefined && <Kbd>{shortcut}</Kbd>}
          </Tooltip.Content>
        </Tooltip.Portal>
      </Tooltip.Root>
    </Tooltip.Provider>
  );
}
