/** What a challenge allows while its design is drawn. */
import { entryOf } from '../nodes/toolkit/shared/operations';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { cardOf, cardsOf, groupOf, nodesCalled, toSelfHosted } from '../scenario/cards/cards';
import { specOf, valuesOf, type Kinds } from './kinds';
import { drawnLinks, isCall, keyOf } from './links';
import { isListed, partOf } from '../scenario/cards/palette';

export interface Limits {
  /** Ids of the parts that may be added. */
  offers: readonly string[];
  /** Nodes and groups that can be linked. Only their `free` parameters can change. */
  given: Readonly<Record<string, { free?: readonly string[] }>>;
  zones?: readonly string[];
  /** € a month. A drawing may cost more for a while, but no suggested fix leads there. */
  budget?: number;
}

export const isGiven = (limits: Limits | undefined, node: ScenarioNode): boolean =>
  entryOf(limits?.given, groupOf(node)) !== undefined;

export function isFree(limits: Limits | undefined, node: ScenarioNode, param: string): boolean {
  return !limits || isListed((entryOf(limits.given, groupOf(node)) ?? partOf(node))?.free ?? [], param);
}

/** The drawing with its added components self-hosted, since the trials of a challenge can break them. */
export function fitToChallenge(limits: Limits | undefined, scenario: Scenario): Scenario {
  if (!limits) return scenario;
  const nodes = scenario.nodes.map((node) => (isGiven(limits, node) ? node : toSelfHosted(node)));
  return { ...scenario, nodes };
}

/** Why an edit is not allowed, or null. */
export function breachOf(kinds: Kinds, limits: Limits, before: Scenario, after: Scenario): string | null {
  const resized = Object.keys(limits.given).find(
    (name) => nodesCalled(before, name).length !== nodesCalled(after, name).length,
  );
  if (resized) return `${resized} is given: you can link it, but its name and count stay.`;
  const alien = cardsOf(after).find(
    ({ name, part }) =>
      (!part || cardOf(before, name)?.part !== part) &&
      !limits.offers.includes(part?.id ?? '') &&
      !(name in limits.given),
  );
  if (alien)
    return `This challenge does not offer the component “${alien.part?.title ?? alien.name}”. Choose one from the list.`;
  for (const node of after.nodes) {
    const old = before.nodes.find(({ id, kind }) => id === node.id && kind === node.kind);
    if (!old || old.params === node.params) continue;
    const fixed = Object.entries(specOf(kinds, node).params).find(
      ([param, { type }]) =>
        type !== 'ref' &&
        valuesOf(kinds, node)[param] !== valuesOf(kinds, old)[param] &&
        !isFree(limits, node, param),
    );
    if (fixed) return `“${fixed[1].title}” of ${groupOf(node)} is fixed in this challenge.`;
  }
  if (
    after.nodes.some(
      ({ id, routing }) =>
        routing &&
        JSON.stringify(routing) !== JSON.stringify(before.nodes.find((old) => old.id === id)?.routing),
    )
  )
    return 'Routes are fixed in a challenge. Use the port “requests”.';
  return linkBreach(kinds, before, after);
}

/** Workers and external services cost less than services, so they may not do their work. */
function linkBreach(kinds: Kinds, before: Scenario, after: Scenario): string | null {
  const old = drawnLinks(kinds, before).map(keyOf);
  for (const link of drawnLinks(kinds, after).filter((one) => !old.includes(keyOf(one)))) {
    const owner = link.reversed ? link.to : link.from;
    if (cardOf(after, owner)?.part?.id === 'partner')
      return `${owner} is a third-party service: you can only call it.`;
    if (isCall(link) && cardOf(after, link.to)?.part?.isFed)
      return `${link.to} only consumes messages. Put a queue in front of it.`;
  }
  return null;
}
