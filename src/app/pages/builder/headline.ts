/** The large number on a card of the builder. */
import { specOf, valuesOf, type Kinds } from '../../../builder/kinds';
import { hasStandby, isManaged, type DrawnCard } from '../../../scenario/cards/cards';
import { unitOf } from '../../../scenario/cards/palette';
import { COUNT } from '../../../scenario/system/types';

export interface Headline {
  /** Empty for a managed service, which has no count. */
  number: string;
  unit: string;
  /** The setting that it shows. */
  param?: string;
}

export function headlineOf(kinds: Kinds, card: DrawnCard): Headline {
  const { front, part, count, members } = card;
  if (isManaged(card)) return { number: '', unit: 'managed' };
  if (hasStandby(card)) return { number: String(count), unit: 'copies', param: COUNT };
  const values = valuesOf(kinds, front);
  const [param, unit] = values.mode === 'closed' ? ['users', 'users'] : ['ratePerSec', 'req/s'];
  if (specOf(kinds, front).isSource && param in values)
    return { number: (Number(values[param]) * count).toLocaleString('en'), unit, param };
  const [singular, plural] = unitOf(part);
  return {
    number: String(count),
    unit: members.length > count ? `of ${members.length}` : count === 1 ? singular : plural,
    param: COUNT,
  };
}
