/** Loads the code of guides on first use. */
import { loadAndRun } from '../../state/loading/on-demand';

const load = () => import('./open');

/** Loads the module `./open`, and calls `action` with it. */
export function withGuides(
  action: (code: Awaited<ReturnType<typeof load>>) => void | Promise<void>,
): Promise<void> {
  return loadAndRun('The guide', load, action, 'The guide could not be opened.');
}
