/** The parts of a drawing at which one more server makes more work for others. */
import { cardOf, cardsOf } from './cards';
import { valuesOf, type Kinds } from './kinds';
import { drawnLinks } from './links';
import type { Scenario } from '../scenario/types';

export function growthWords(kinds: Kinds, scenario: Scenario): string[] {
  const links = drawnLinks(kinds, scenario).filter(({ type }) => type !== 'own');
  return cardsOf(scenario).flatMap(({ name, count, front }) => {
    const behind = links.flatMap(({ from, to }) => (from === name ? to : [])).join(' and ');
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
