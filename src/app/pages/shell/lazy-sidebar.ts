import { part } from '../../state/loading/part';

/** The list of labs is loaded when it is opened. */
export const Sidebar = part('The list of labs', async () => (await import('./sidebar')).Sidebar);
