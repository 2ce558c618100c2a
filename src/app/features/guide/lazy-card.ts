/** The guide's card, loaded on demand. */
import { lazyComponent } from '../../state/loading/lazy-component';

export const GuideCard = lazyComponent('The guide', async () => (await import('./guide-card')).GuideCard);
