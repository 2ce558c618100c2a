/** The outages in a few bytes, for the map. */
import type { OutageCard } from '../../scenario/lab/types';

const cards = import.meta.glob<OutageCard>('./*/card.ts', { eager: true, import: 'card' });

/** The newest first. Each id ends with its year. */
export const outageCards = Object.entries(cards)
  .map(([path, card]) => ({ id: path.split('/')[1], ...card }))
  .sort((a, b) => Number(b.id.slice(-4)) - Number(a.id.slice(-4)));
