import { X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import { useRef, type KeyboardEvent, type ReactNode } from 'react';
import styles from './dialog.module.css';

/** React's `autoFocus` comes too early when a menu opens the dialog, since the menu still holds the focus. */
function focusMarkedField(event: Event): void {
  const field = (event.target as HTMLElement).querySelector<HTMLElement>('[data-autofocus]');
  if (!field) return;
  event.preventDefault();
  field.focus();
}

const LINE_PX = 40;

/** The focus starts on the title bar's button, from where the browser would not scroll the text below. */
function scrollByKey(event: KeyboardEvent<HTMLElement>, body: HTMLElement | null): void {
  const { target, currentTarget, key } = event;
  if (!body || !(target instanceof Node) || !currentTarget.contains(target) || body.contains(target)) return;
  const [page, all] = [body.clientHeight - LINE_PX, body.scrollHeight];
  const distances: Partial<Record<string, number>> = {
    ArrowDown: LINE_PX,
    ArrowUp: -LINE_PX,
    PageDown: page,
    PageUp: -page,
    End: all,
    Home: -all,
  };
  const top = distances[key];
  if (top === undefined) return;
  event.preventDefault();
  body.scrollBy({ top });
}

/**
 * A dialog with a title, over a dimmed page. Esc, the button and a click beside it close it. A field with
 * `data-autofocus` gets the focus first.
 */
export function Dialog({
  title,
  onClose,
  isWide,
  isGrowing,
  children,
}: {
  title: string;
  onClose: () => void;
  isWide?: true;
  /** Its content grows while it is open, so its top edge is fixed and not its centre. */
  isGrowing?: true;
  children: ReactNode;
}) {
  const body = useRef<HTMLDivElement>(null);
  return (
    <Radix.Root
      open
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
    >
      <Radix.Portal>
        <Radix.Overlay className={styles.scrim} />
        <Radix.Content
          className={styles.dialog}
          data-wide={isWide}
          data-growing={isGrowing}
          aria-describedby={undefined}
          onOpenAutoFocus={focusMarkedField}
          onKeyDown={(event) => {
            scrollByKey(event, body.current);
          }}
        >
          <header className={styles.head}>
            <Radix.Title className={styles.title}>{title}</Radix.Title>
            <Radix.Close className={styles.close} aria-label="Close" title="Close">
              <X size={16} aria-hidden="true" />
            </Radix.Close>
          </header>
          <div ref={body} className={styles.body}>
            {children}
          </div>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
