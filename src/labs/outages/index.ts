/** The outages, found by their folders. `loadLab` and `loadGuide` give the model and the five stops of each. */
import type { OutageCard, OutageFacts } from '../../scenario/lab/types';
import type { OUTAGE_LAB } from '../../scenario/system/types';
import { outageCards } from './cards';

const PREFIX: typeof OUTAGE_LAB = 'outages/';
const facts = import.meta.glob<OutageFacts>('./*/facts.ts', { eager: true, import: 'facts' });

export interface Outage extends OutageCard, OutageFacts {
  id: string;
}

export const outages: readonly Outage[] = outageCards.map((card) => ({
  ...card,
  ...facts[`./${card.id}/facts.ts`],
}));

export const outageOf = (labId: string): Outage | undefined =>
  outages.find(({ id }) => PREFIX + id === labId);

/** The id of the lab that a name stands for: `slack-2022` is `outages/slack-2022`. */
export const labIdOf = (name: string): string => (outageOf(PREFIX + name) ? PREFIX + name : name);
