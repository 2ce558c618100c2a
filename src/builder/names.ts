/** Names of parts: which are allowed, which are free, and how all that mentions one follows it. */
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { namesOf } from '../scenario/cards/cards';
import { defined, namedIn, refsOf, withParams, type Kinds } from './kinds';
import { withCalls } from './operations';

/** It leaves room for the endings of members. */
const NAME_LENGTH = 30;

/** Ids, groups and zones: an input can name each of them. */
export const takenNames = (scenario: Scenario): string[] => [
  ...namesOf(scenario),
  ...scenario.nodes.flatMap(({ zone, spareZones = [] }) => (zone ? [zone, ...spareZones] : spareZones)),
];

export function nameProblem(name: string, taken: readonly string[]): string | null {
  if (!/^[A-Za-z][\w-]*$/.test(name))
    return 'A name begins with a letter, and has only a to z, digits, - and _.';
  if (name.length > NAME_LENGTH) return `A name can have ${NAME_LENGTH} characters. Choose a shorter one.`;
  return name in {} || name === 'links' || taken.includes(name)
    ? `The name ${name} is taken. Choose another one.`
    : null;
}

const letters = (n: number): string =>
  (n < 26 ? '' : letters(Math.floor(n / 26) - 1)) + String.fromCharCode(97 + (n % 26));

/** `api`, then `api-b`, `api-c`: numbers are for members. */
export function freeName(wish: string, taken: readonly string[]): string {
  const stem = wish.replace(/-[a-z]$/, '').slice(0, NAME_LENGTH - 3);
  let name = wish;
  for (let n = 1; taken.includes(name); n++) name = `${stem}-${letters(n)}`;
  return name;
}

/** The first free ids for members of a group. */
export function memberIds(group: string, count: number, taken: readonly string[]): string[] {
  const stem = group.slice(0, NAME_LENGTH + 6).replace(/\d$/, '$&-');
  const ids: string[] = [];
  for (let n = 1; ids.length < count; n++) if (!taken.includes(`${stem}${n}`)) ids.push(`${stem}${n}`);
  return ids;
}

/** Changes each name that a node mentions. @param to gives no name for one that goes */
export function repointed(kinds: Kinds, node: ScenarioNode, to: (name: string) => string[]): ScenarioNode {
  let next = withCalls(node, (call) => to(call.to).map((name) => ({ ...call, to: name })));
  for (const [param, { isOwnGroup }] of refsOf(kinds, node)) {
    if (isOwnGroup && !node.params?.[param]) continue;
    const names = namedIn(kinds, node, param);
    const value = [...new Set(names.flatMap(to))].join(' ');
    if (value !== names.join(' ')) next = withParams(next, { [param]: value });
  }
  if (!node.callSettings) return next;
  const settings = Object.entries(node.callSettings).flatMap(([name, one]) =>
    to(name).map((other) => [other, one] as const),
  );
  return defined({ ...next, callSettings: settings.length > 0 ? Object.fromEntries(settings) : undefined });
}

/** Gives nodes and groups new names, wherever they stand. */
export function renamed(kinds: Kinds, scenario: Scenario, names: ReadonlyMap<string, string>): Scenario {
  const to = (name: string): string => names.get(name) ?? name;
  return {
    ...scenario,
    nodes: scenario.nodes.map((node) =>
      defined({
        ...repointed(kinds, node, (name) => [to(name)]),
        id: to(node.id),
        group: node.group && to(node.group),
      }),
    ),
    links: scenario.links.map((link) => ({ ...link, between: [to(link.between[0]), to(link.between[1])] })),
  };
}
