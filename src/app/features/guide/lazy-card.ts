/** The guide's card and its chart, loaded on demand. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const GuideCard = lazyComponent('The guide', async () => (await import('./guide-card')).GuideCard);
export const GuideChart = lazyComponent('The chart', async () => (await import('./guide-chart')).GuideChart);
