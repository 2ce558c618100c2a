/** Handles scenario files that are dropped on a challenge. */
import { useMountedCanvas } from '../builder/context';
import { FileDrop } from '../../features/commands/file-drop';
import { loadAndRun } from '../../state/loading/on-demand';

function openDroppedFiles(files: readonly File[]): void {
  const hashAtDrop = location.hash;
  void loadAndRun(
    'The code that opens files',
    () => import('../../features/commands/scenario-file'),
    ({ openOnChallengePage: openAtChallenge }) =>
      openAtChallenge(files, (design) => {
        if (location.hash === hashAtDrop) useMountedCanvas.getState().mounted?.builder.replace(design);
      }),
    `${files[0]?.name ?? 'The file'} could not be opened.`,
  );
}

/**
 * Replaces the design with the dropped scenario. The verdict then reports anything that the challenge does not allow.
 */
export function DesignDrop() {
  return <FileDrop onFiles={openDroppedFiles} says="Drop a scenario to make it your design" />;
}
