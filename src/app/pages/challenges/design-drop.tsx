/** Handles scenario files that are dropped on a challenge. */
import { useShown } from '../builder/desk';
import { FileDrop } from '../../features/commands/file-drop';
import { loadAndRun } from '../../state/loading/on-demand';

function take(files: readonly File[]): void {
  const page = location.hash;
  void loadAndRun(
    'The code that opens files',
    () => import('../../features/commands/scenario-file'),
    ({ openAtChallenge }) =>
      openAtChallenge(files, (design) => {
        if (location.hash === page) useShown.getState().picture?.desk.replace(design);
      }),
    `${files[0]?.name ?? 'The file'} could not be opened.`,
  );
}

/**
 * Replaces the design with the dropped scenario. The verdict then reports anything that the challenge does not allow.
 */
export function DesignDrop() {
  return <FileDrop take={take} says="Drop a scenario to make it your design" />;
}
