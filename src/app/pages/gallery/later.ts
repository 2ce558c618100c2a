/** The parts of the front page that come with the code of a run. */
import { lazyComponent } from '../../state/loading/lazy-component';

/** When that code does not come, the place of the running system says so, and its next try brings these too. */
const QUIET = { waiting: null, frame: () => null };

export const Drop = lazyComponent(
  'The place for files',
  async () => (await import('../running')).Drop,
  QUIET,
);
export const ProgressBar = lazyComponent(
  'Your progress',
  async () => (await import('../running')).ProgressBar,
  QUIET,
);
