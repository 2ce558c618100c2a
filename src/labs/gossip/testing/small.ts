import type { Lab } from '../../../scenario/lab/types';
import { lab } from '../lab';
import { ids } from '../members';

/** The lab with only its first members. Without the links of all others, a run starts much faster. */
export function labOf(members: number): Lab {
  const kept = new Set(['clients', ...ids.slice(0, members)]);
  const nodes = lab.scenario.nodes.filter(({ id }) => kept.has(id));
  const links = lab.scenario.links.filter(({ between }) => between.every((id) => kept.has(id)));
  return { ...lab, scenario: { ...lab.scenario, nodes, links } };
}
