/** The parts of the front page that come with the code of a run. */
import { part } from '../../state/loading/part';

/** When that code does not come, the place of the running system says so, and its next try brings these too. */
const QUIET = { waiting: null, frame: () => null };

export const Drop = part('The place for files', async () => (await import('../running')).Drop, QUIET);
export const ProgressBar = part('Your progress', async () => (await import('../running')).ProgressBar, QUIET);
