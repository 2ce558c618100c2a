/** Components of the front page that load lazily, in the same chunk as the simulation. */
import { lazyComponent } from '../../state/loading/lazy-component';

/** These show no loading or error state. The lab preview reports a failed load, and its retry loads these too. */
const NO_FALLBACK = { waiting: null, frame: () => null };

export const Drop = lazyComponent(
  'The place for files',
  async () => (await import('../running')).Drop,
  NO_FALLBACK,
);
export const HelpButton = lazyComponent(
  'Help',
  async () => (await import('../running')).HelpButton,
  NO_FALLBACK,
);
export const ProgressBar = lazyComponent(
  'Your progress',
  async () => (await import('../running')).ProgressBar,
  NO_FALLBACK,
);
