/** The end of each edit: the network follows the references, and the limits of a scenario are kept. */
import { communicatingPairs } from '../kernel/shared/required-links';
import { withDefaultRefs } from '../scenario/model/missing-links';
import { LIMITS } from '../scenario/formats/scenarios/schema';
import { calleesOf } from '../nodes/toolkit/shared/operations';
import type { Scenario, ScenarioLink } from '../scenario/system/types';
import { groupOf, nodesCalled } from '../scenario/cards/cards';
import { refsOf, remembered, specOf, valuesOf, type Kinds } from './kinds';

/** The new drawing, or why there is none. `says` tells of a consequence that the user did not ask for. */
export type Edit = { ok: true; value: Scenario; says?: string } | { ok: false; problem: string };

export const refused = (problem: string): Edit => ({ ok: false, problem });
export const missing = (name: string): Edit => refused(`There is no component called ${name}.`);
export const saying = (edit: Edit, says: string | undefined): Edit =>
  edit.ok && says ? { ...edit, says } : edit;

/** Goes on after an edit, unless it was refused. */
export function andThen(edit: Edit, next: (scenario: Scenario) => Edit): Edit {
  return edit.ok ? saying(next(edit.value), edit.says) : edit;
}

export const LATENCY_MS = { fromClients: 20, inside: 1 };
const LIST_LENGTH = 200;

export const pairOf = ({ between: [a, b] }: ScenarioLink): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

/** A link for every two nodes that talk. */
export const neededLinks = remembered((kinds, scenario: Scenario): Map<string, ScenarioLink> => {
  const idsOf = (name: string): string[] => nodesCalled(scenario, name).map(({ id }) => id);
  const needed = new Map<string, ScenarioLink>();
  for (const node of withDefaultRefs(kinds, scenario.nodes)) {
    const named = communicatingPairs(
      node.id,
      Object.fromEntries(refsOf(kinds, node)),
      valuesOf(kinds, node),
      idsOf,
    );
    const called = calleesOf(node).flatMap((to) => idsOf(to).map((id) => [node.id, id] as const));
    const latencyMs = specOf(kinds, node).isSource ? LATENCY_MS.fromClients : LATENCY_MS.inside;
    for (const between of [...named, ...called]) {
      const pair = pairOf({ between });
      if (between[0] !== between[1] && !needed.has(pair)) needed.set(pair, { between, latencyMs });
    }
  }
  return needed;
});

export function tooManyNodes(count: number): Edit | null {
  if (count <= LIMITS.nodes) return null;
  return refused(
    `That needs ${count.toLocaleString('en')} nodes, and a system can have ${LIMITS.nodes}. Lower the count of a component.`,
  );
}

/** Links that the edit does not concern stay as they are, also those that a file leaves out. */
export function settle(kinds: Kinds, before: Scenario, after: Scenario): Edit {
  const crowded = tooManyNodes(after.nodes.length);
  if (crowded) return crowded;
  const wordy = after.nodes.find(({ params = {} }) =>
    Object.values(params).some((value) => String(value).length > LIST_LENGTH),
  );
  if (wordy)
    return refused(
      `The names at one port of ${groupOf(wordy)} can have ${LIST_LENGTH} characters together. Use shorter names, or fewer links.`,
    );
  const [old, needed] = [neededLinks(kinds, before), neededLinks(kinds, after)];
  const ids = new Set(after.nodes.map(({ id }) => id));
  const kept = after.links.filter(
    (link) => link.between.every((id) => ids.has(id)) && (needed.has(pairOf(link)) || !old.has(pairOf(link))),
  );
  const there = new Set(kept.map(pairOf));
  const lacking = [...needed.values()].filter((link) => !there.has(pairOf(link)));
  const links = [...kept, ...lacking.filter((link) => !old.has(pairOf(link)))];
  return { ok: true, value: { ...after, links } };
}
