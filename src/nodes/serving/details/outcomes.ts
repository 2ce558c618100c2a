/** What has become of the requests of a traffic source, with an item for each. */
import { US_PER_S } from '../../../kernel/index';
import type { Watched } from './contract';
import type { List } from './slots';

/** More requests than this are only counted. */
const MOST = 60;

function itemsOf(count: number, look: List['items'][number]['look']): List['items'] {
  return Array.from({ length: Math.min(MOST, count) }, () => ({ text: '', look }));
}

/** The requests that have ended in one second: the last one, or one that is so many seconds older. */
export function outcomesOf({ count }: Watched, older = 0): List {
  const ended = (how: string): number =>
    Math.round(
      count(`requests.${how}`, (older + 1) * US_PER_S) -
        (older && count(`requests.${how}`, older * US_PER_S)),
    );
  const [answered, failed] = [ended('completed'), ended('timedOut') + ended('rejected') + ended('failed')];
  return {
    title: failed > 0 ? `${failed} of ${answered + failed} failed` : `${answered} succeeded`,
    note: older > 0 ? `${older} s earlier` : 'last second',
    stress: failed > 0 ? 'hurts' : 'calm',
    items: [...itemsOf(failed, 'failed'), ...itemsOf(answered, 'asks')],
    total: failed + answered,
  };
}
