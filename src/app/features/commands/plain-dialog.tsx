/** The fallback dialog that is shown when the code of another dialog fails to load. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import styles from '../../../ui/dialog.module.css';
import { closeDialogs } from '../../state/dialogs';

function showModal(dialog: HTMLDialogElement | null): void {
  dialog?.showModal();
}

/** A native `<dialog>`, so that it depends on no lazily loaded code, which might be missing too. */
export function PlainDialog({ title, children }: { title: string; children: ReactNode }) {
  return (
    <dialog ref={showModal} className={styles.dialog} aria-label={title} onClose={closeDialogs}>
      <header className={styles.head}>
        <h2 className={styles.title}>{title}</h2>
        <button
          type="button"
          className={styles.close}
          aria-label="Close"
          title="Close"
          onClick={closeDialogs}
        >
          <X size={16} aria-hidden="true" />
        </button>
      </header>
      <div className={styles.body}>{children}</div>
    </dialog>
  );
}
