/** New parts. Their nodes are appended, so that those of a running system keep their places. */
import type { ParamValues } from '../kernel/shared/params';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import type { Kinds } from './kinds';
import { arranged, lanesOf, placed, usualSpot, type Spot } from './lanes';
import { freeName, memberIds, nameProblem, takenNames } from './names';
import { partById, type Part } from '../scenario/cards/palette';
import { refused, settle, tooManyNodes, type Edit } from './settle';

function nodeOf(part: Part, id: string, params?: ParamValues): ScenarioNode {
  return { id, kind: part.kind, part: part.id, at: [0, 0], params: { ...part.params, ...params } };
}

export function nodesOfPart(
  part: Part,
  name: string,
  count: number,
  taken: readonly string[],
): ScenarioNode[] {
  const members = (group: string, params?: ParamValues): ScenarioNode[] =>
    memberIds(name, count, taken).map((id) => ({ ...nodeOf(part, id, params), group }));
  const { trio } = part;
  const [router, helper] = [partById(trio?.router), partById(trio?.helper)];
  if (!trio || !router || !helper) {
    if (count > 1) return members(name);
    return [{ ...nodeOf(part, name), ...(part.hosting === 'managed' && { managed: true }) }];
  }
  const [group, helperId] = [trio.members, trio.back].map((word) => freeName(`${name}-${word}`, taken));
  const naming = { [trio.members]: group };
  return [
    nodeOf(router, name, naming),
    ...members(group, { [trio.back]: helperId }),
    nodeOf(helper, helperId, naming),
  ];
}

export function countProblem(count: number, others: number): Edit | null {
  if (!Number.isInteger(count) || count < 1) return refused('A count is a whole number, 1 or more.');
  return tooManyNodes(others + count);
}

/** The new card is the last of `cardsOf`. What is left out is as the palette says. Several are self-hosted. */
export function add(
  kinds: Kinds,
  scenario: Scenario,
  id: string,
  name?: string,
  count?: number,
  spot?: Spot,
): Edit {
  const part = partById(id);
  if (!part) return refused(`The palette has no component called ${id}.`);
  const taken = takenNames(scenario);
  const [called, members] = [name ?? freeName(part.name, taken), count ?? part.count ?? 1];
  const problem = nameProblem(called, taken);
  const refusal = problem === null ? countProblem(members, scenario.nodes.length) : refused(problem);
  if (refusal) return refusal;
  const nodes = [...scenario.nodes, ...nodesOfPart(part, called, members, taken)];
  const lanes = placed(lanesOf(scenario), called, spot ?? usualSpot(scenario, part.rank));
  return settle(kinds, scenario, arranged({ ...scenario, nodes }, lanes));
}
