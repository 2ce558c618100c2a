/** Recharts is large, so it is loaded after the page has shown the diagram and the numbers. */
import { part } from '../../state/loading/part';

export const Plot = part('The chart', async () => (await import('./plot')).Plot, { waiting: null });
