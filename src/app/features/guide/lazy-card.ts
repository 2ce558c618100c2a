/** The guide's card and its chart, loaded on demand. */
import { createContext } from 'react';
import { lazyComponent } from '../../state/loading/lazy-component';

export const GuideCard = lazyComponent('The guide', async () => (await import('./guide-card')).GuideCard);
export const GuideChart = lazyComponent('The chart', async () => (await import('./guide-chart')).GuideChart);

/** The page has a column of charts, which shows the slide's chart in place of the card. */
export const HasChartColumn = createContext(false);
