import { FileDrop } from '../commands/file-drop';
import { withCode } from '../loading/on-demand';

function open(file: File): void {
  void withCode(
    'The code that opens files',
    () => import('../progress/file'),
    ({ loadProgress }) => loadProgress(file),
    `${file.name} cannot be read.`,
  );
}

/** Takes the files that are dropped on a page without a lab. */
export function Drop() {
  return <FileDrop open={open} says="Drop your saved progress to load it" />;
}
