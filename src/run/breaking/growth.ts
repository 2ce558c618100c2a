/** The parts of a drawing at which one more server makes more work for others. */
import { cardOf, cardsOf } from '../../drawing/cards';
import { valuesOf, type Kinds } from '../../drawing/kinds';
import { drawnLinks } from '../../drawing/links';
import type { Scenario } from '../../scenario/types';
import { listed } from './verdict';

export function growthWords(kinds: Kinds, scenario: Scenario): string[] {
  const links = drawnLinks(kinds, scenario).filter(({ type }) => type !== 'own');
  return cardsOf(scenario).flatMap(({ name, count, front }) => {
    const behind = listed(
      links.filter(({ from }) => from === name).map(({ to }) => to),
      'and',
    );
    if (count === 1 || behind === '') return [];
    const topic = links.find(
      ({ from, to }) => to === name && cardOf(scenario, from)?.front.kind === 'broker',
    );
    if (topic && valuesOf(kinds, front).sharesTopics === false)
      return `Each server of ${name} gets every message of ${topic.from}, so more of them make more work for ${behind}.`;
    return front.kind === 'cache-level'
      ? `Each server of ${name} fills its own cache, so more of them make more work for ${behind}.`
      : [];
  });
}
