import { part } from '../../state/loading/part';

export const GuideCard = part('The guide', async () => (await import('./guide-card')).GuideCard);
