/** What an armed fault tool shows, loaded on demand. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const ArmedTool = lazyComponent(
  'The fault tool',
  async () => (await import('./armed-tool')).ArmedTool,
  {
    waiting: null,
  },
);
