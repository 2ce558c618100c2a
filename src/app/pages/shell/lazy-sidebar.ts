/** Loads the list of labs lazily, when it is first opened. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const Sidebar = lazyComponent('The list of labs', async () => (await import('./sidebar')).Sidebar);
