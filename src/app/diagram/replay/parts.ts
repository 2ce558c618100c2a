/** The part of a replay that is loaded on demand. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const ReplayOverlay = lazyComponent('The captions', async () => (await import('./overlay')).Overlay, {
  waiting: null,
});
