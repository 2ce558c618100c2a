/** Recharts is large, so it is loaded after the page has shown the diagram and the numbers. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const Plot = lazyComponent('The chart', async () => (await import('./plot')).Plot, { waiting: null });
