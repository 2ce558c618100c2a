/** Copy and paste. What is copied is a scenario of some cards, so it can be pasted into another system. */
import { coerceValue, paramProblem } from '../kernel/shared/params';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { cardOf, cardsOf, namesOf } from '../scenario/cards/cards';
import { namesAfter } from './edits';
import type { Kinds } from './kinds';
import { arranged, lanesOf } from './lanes';
import { spreadOf } from './members';
import { freeName, renamed, repointed, takenNames } from './names';
import { refused, settle, tooManyNodes, type Edit } from './settle';

export function copy(scenario: Scenario, names: readonly string[]): Scenario {
  const isIn = (id: string): boolean => names.includes(cardOf(scenario, id)?.name ?? '');
  return {
    ...scenario,
    nodes: scenario.nodes.filter(({ id }) => isIn(id)),
    links: scenario.links.filter(({ between }) => between.every(isIn)),
  };
}

function problemsOf(kinds: Kinds, { id, kind, params = {} }: ScenarioNode): string[] {
  const specs = kinds.kind(kind)?.params;
  if (!specs) return [`${id} is of the kind ${kind}, which does not exist.`];
  return Object.entries(params).flatMap(([name, value]) =>
    name in specs
      ? (paramProblem(`${id}.${name}`, specs[name], coerceValue(specs[name], value)) ?? [])
      : `${id} has no setting called ${name}.`,
  );
}

/** The copies get free names. They call each other, and those parts of their originals that this system has. */
export function paste(kinds: Kinds, scenario: Scenario, copied: Scenario): Edit {
  const clashes = spreadOf({ members: copied.nodes })
    .filter((zone) => cardOf(scenario, zone))
    .map((zone) => `the zone ${zone} has the name of a component.`);
  const problem = [...copied.nodes.flatMap((node) => problemsOf(kinds, node)), ...clashes].at(0);
  const refusal = problem
    ? refused(`Nothing was pasted: ${problem}`)
    : tooManyNodes(scenario.nodes.length + copied.nodes.length);
  if (refusal) return refusal;
  const names = new Map<string, string>();
  for (const card of cardsOf(copied)) {
    const taken = [...takenNames(scenario), ...names.values()];
    for (const [old, name] of namesAfter(namesOf(card), card.name, freeName(card.name, taken), taken))
      names.set(old, name);
  }
  const known = copied.nodes.map((node) =>
    repointed(kinds, node, (name) => (names.has(name) || cardOf(scenario, name) ? [name] : [])),
  );
  const { nodes, links } = renamed(kinds, { ...copied, nodes: known }, names);
  const next = { ...scenario, nodes: [...scenario.nodes, ...nodes], links: [...scenario.links, ...links] };
  return settle(kinds, scenario, arranged(next, lanesOf(next)));
}
