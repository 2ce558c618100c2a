import { ChevronDown } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useSheet } from '../../state/sheet';
import { Sidebar } from './lazy-sidebar';
import styles from './top-bar.module.css';

/** The name of the open lab. It opens the list of labs: at its place on a wide screen, else as a sheet. */
export function LabsMenu({ title, wide }: { title: string; wide: boolean }) {
  const open = useSheet((state) => state.open === 'labs');
  const setOpen = (is: boolean): void => {
    useSheet.setState({ open: is ? 'labs' : null });
  };
  const name = (
    <>
      <span>{title}</span>
      <ChevronDown size={16} aria-hidden="true" />
    </>
  );
  if (!wide) {
    return (
      <button
        type="button"
        className={styles.labs}
        aria-haspopup="dialog"
        onClick={() => {
          setOpen(true);
        }}
      >
        {name}
      </button>
    );
  }
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger className={styles.labs}>{name}</Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className={styles.list}
          align="start"
          sideOffset={6}
          collisionPadding={8}
          aria-label="List of labs"
        >
          <Sidebar
            onLeave={() => {
              setOpen(false);
            }}
          />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
