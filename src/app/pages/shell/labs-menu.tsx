/** The lab switcher in the top bar. */
import { ChevronDown } from 'lucide-react';
import { PopoverButton } from '../../state/loading/popover-button';
import { showCanvas, showPanel, useSheet } from '../../state/sheet';
import { Sidebar } from './lazy-sidebar';
import styles from './top-bar.module.css';

/**
 * A button with the name of the open lab. It opens the list of labs: as a popover on a wide screen, or else as a sheet.
 */
export function LabsMenu({ title, wide }: { title: string; wide: boolean }) {
  const open = useSheet((state) => state.open === 'labs');
  const setOpen = (isOpen: boolean): void => {
    if (isOpen) showPanel('labs');
    else showCanvas();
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
    <PopoverButton
      title="List of labs"
      open={open}
      onOpen={setOpen}
      below={{ className: styles.list, align: 'start' }}
      button={
        <button type="button" className={styles.labs} onPointerEnter={() => void Sidebar.preload()}>
          {name}
        </button>
      }
    >
      <Sidebar
        onLeave={() => {
          setOpen(false);
        }}
      />
    </PopoverButton>
  );
}
