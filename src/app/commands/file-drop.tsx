import { useEffect, useState } from 'react';
import { withCode } from '../loading/on-demand';
import styles from './file-drop.module.css';
import { FILE_FIELD } from './pick-file';

function openInLab(file: File): void {
  void withCode(
    'The code that opens files',
    () => import('./scenario-file'),
    ({ openFile }) => openFile(file),
    `${file.name} could not be opened.`,
  );
}

/** Tells whether files are over an element that accepts files itself, such as a list of keys. */
function hasOtherTaker({ target }: DragEvent): boolean {
  return target instanceof Element && target.closest('[data-takes-files]') !== null;
}

interface FileDropProps {
  open?: (file: File) => void;
  /** The words while a file is dragged over the page. */
  says?: string;
}

/** Opens the files that the user selects or drops anywhere on the page: by default in the lab. */
export function FileDrop({
  open = openInLab,
  says = 'Drop a scenario or a recording to open it',
}: FileDropProps) {
  const [over, setOver] = useState(false);
  useEffect(() => {
    const onDragOver = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') !== true) return;
      if (hasOtherTaker(event)) {
        setOver(false);
        return;
      }
      event.preventDefault();
      event.dataTransfer.dropEffect = 'copy';
      setOver(true);
    };
    const onDragLeave = (event: DragEvent): void => {
      if (event.relatedTarget === null) setOver(false);
    };
    const onDrop = (event: DragEvent): void => {
      const file = event.dataTransfer?.files[0];
      setOver(false);
      if (!file || hasOtherTaker(event)) return;
      event.preventDefault();
      open(file);
    };
    window.addEventListener('dragover', onDragOver);
    window.addEventListener('dragleave', onDragLeave);
    window.addEventListener('drop', onDrop);
    return () => {
      window.removeEventListener('dragover', onDragOver);
      window.removeEventListener('dragleave', onDragLeave);
      window.removeEventListener('drop', onDrop);
    };
  }, [open]);
  return (
    <>
      <input
        id={FILE_FIELD}
        type="file"
        accept=".json,application/json"
        hidden
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) open(file);
          // Choosing the same file again must also count as a change.
          currentTarget.value = '';
        }}
      />
      {over && <p className={styles.drop}>{says}</p>}
    </>
  );
}
