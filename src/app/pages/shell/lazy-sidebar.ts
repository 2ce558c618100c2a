import { lazyComponent } from '../../state/loading/lazy-component';

/** The list of labs is loaded when it is opened. */
export const Sidebar = lazyComponent('The list of labs', async () => (await import('./sidebar')).Sidebar);
