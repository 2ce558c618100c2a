import { loadAndRun } from '../../state/loading/on-demand';

const load = () => import('./open');

/** Does something with the code of guides, which is loaded for it. */
export function withGuides(
  act: (code: Awaited<ReturnType<typeof load>>) => void | Promise<void>,
): Promise<void> {
  return loadAndRun('The guide', load, act, 'The guide could not be opened.');
}
