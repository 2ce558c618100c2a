/** Loads the code that draws charts when the first chart becomes visible, because the chart library is large. */
import { part } from '../../state/loading/part';

export const Plot = part('The chart', async () => (await import('./plot')).Plot, { waiting: null });
