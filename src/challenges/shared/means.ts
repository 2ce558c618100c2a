/** The words after a pass. They tell the means of the design that won, and give the lesson to the design that has it. */
import { cardsOf } from '../../scenario/cards/cards';
import { specOf, valuesOf, type Kinds } from '../../builder/kinds';
import { drawnLinks, usedCards } from '../../builder/links';
import { isListed, partOf } from '../../scenario/cards/palette';
import { isRelevant } from '../../kernel/shared/params';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';
import { counted } from '../../scenario/text/wording';
import { allNodes, designOf } from './design';
import type { Challenge } from './types';

const CALL_TIMEOUT = 'downstreamTimeoutMs';

/** The titles of the settings that differ from what the node had at first. A choice comes with its value. */
function settingsOf(kinds: Kinds, { given }: Challenge, node: ScenarioNode): string[] {
  const part = partOf(node);
  const first = allNodes(given).find(({ id }) => id === node.id) ?? {
    ...node,
    params: part?.params,
  };
  const [own, before, specs] = [valuesOf(kinds, node), valuesOf(kinds, first), specOf(kinds, node).params];
  const free = given[node.group ?? node.id] as Challenge['given'][string] | undefined;
  // The timeout of one link is the same means as that of all.
  const hasTimeout = Object.entries(node.callSettings ?? {}).some(([, { timeoutMs }]) => timeoutMs);
  const neverRefuses = Number(own.bulkheadPermits) >= Number(own.workers);
  return Object.entries(specs)
    .filter(([name, spec]) => isRelevant(spec, own) && !(neverRefuses && name.startsWith('bulkhead')))
    .filter(([name]) => isListed(free ? (free.free ?? []) : (part?.free ?? []), name))
    .filter(
      ([name, { type }]) =>
        type !== 'ref' && (own[name] !== before[name] || (name === CALL_TIMEOUT && hasTimeout)),
    )
    .map(([name, spec]) =>
      spec.type === 'choice'
        ? `${spec.title}: ${spec.options.find(({ value }) => value === own[name])?.title ?? ''}`
        : spec.title + (own[name] === false ? ': off' : ''),
    );
}

/** The added parts and the changed settings, each with its number of servers. */
function meansOf(kinds: Kinds, challenge: Challenge, scenario: Scenario): Map<string, number> {
  const [used, links] = [usedCards(kinds, scenario), drawnLinks(kinds, scenario)];
  // A queue that nobody reads does no work, nor does the autoscaler of an unused group.
  const cards = cardsOf(scenario).filter(({ name, front }) => {
    const needsOthers = specOf(kinds, front).takes === 'events' || front.kind === 'autoscaler';
    return used.has(name) && (!needsOthers || links.some(({ from, to }) => from === name && used.has(to)));
  });
  const means = new Map<string, number>();
  for (const { name, part, count } of cards)
    if (!(name in challenge.given) && part?.family)
      means.set(means.has(part.title) ? `a second ${part.title}` : part.title, count);
  for (const node of cards.flatMap(({ nodes }) => nodes))
    for (const title of [...settingsOf(kinds, challenge, node), ...callMeansOf(node)]) means.set(title, 1);
  return means;
}

function callMeansOf({ callSettings = {} }: ScenarioNode): string[] {
  return Object.entries(callSettings).flatMap(([to, { optional, attempts = 1, connections }]) => [
    ...(optional ? [`Optional call to ${to}`] : []),
    ...(attempts > 1 ? [`${attempts} attempts at ${to}`] : []),
    ...(connections ? [`${counted(connections, 'connection')} to ${to}`] : []),
  ]);
}

const listed = (means: Iterable<[string, number]>): string =>
  [...means].map(([title, count]) => `“${title}${count > 1 ? ` × ${count}` : ''}”`).join(', ');

export interface ClosingWords {
  /** What the design has used, and what the reference uses beyond that. */
  means: string;
  lesson: string | undefined;
}

export function closingWords(kinds: Kinds, challenge: Challenge, design: Scenario): ClosingWords {
  const own = meansOf(kinds, challenge, design);
  const reference = challenge.reference && designOf(kinds, challenge, challenge.reference);
  // Clients can spread their requests themselves, so a balancer alone is no lesson.
  const others = [...(reference?.ok ? meansOf(kinds, challenge, reference.value) : [])].filter(
    ([title, count]) => (own.get(title) ?? 0) < Math.min(2, count) && title !== 'Load balancer',
  );
  const means = own.size > 0 ? `This design uses ${listed(own)}.` : 'This design changes nothing.';
  const { lesson } = challenge;
  return others.length === 0
    ? { means, lesson }
    : {
        means: `${means} It passes without ${listed(others)}, which the reference uses.`,
        lesson: lesson && `The lesson of the reference: ${lesson}`,
      };
}
