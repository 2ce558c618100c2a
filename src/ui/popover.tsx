import { Popover as Radix } from 'radix-ui';
import type { ReactNode } from 'react';
import { ExistingTrigger } from './existing-trigger';
import styles from './popover.module.css';

export interface PopoverProps {
  id: string;
  title: string;
  trigger: HTMLElement;
  open: boolean;
  onOpen: (open: boolean) => void;
  /** The popover opens below its button, with these styles and without a heading. */
  below?: { className: string | undefined; align: 'start' | 'end' };
  /** Where it opens if there is room, aligned with the start of its button instead of the end. */
  side?: 'top' | 'bottom';
  children: ReactNode;
}

const ABOVE = { className: styles.popover, side: 'top', align: 'end', sideOffset: 8 } as const;

/** A small window at a button. Esc and a click outside close it. */
export function Popover({ id, title, trigger, open, onOpen, below, side, children }: PopoverProps) {
  return (
    <Radix.Root open={open} onOpenChange={onOpen}>
      <Radix.Trigger asChild>
        <ExistingTrigger element={trigger} />
      </Radix.Trigger>
      <Radix.Portal>
        <Radix.Content
          id={id}
          sideOffset={6}
          collisionPadding={8}
          aria-label={title}
          {...(below ?? ABOVE)}
          {...(side && { side, align: 'start' })}
        >
          {!below && <h2 className={styles.title}>{title}</h2>}
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
