/** Requests about many nodes at once: for charts, and for views that show nodes side by side. */
import type { Answer, RequestMessage } from '../protocol/messages';
import { askedColumns } from '../run/asked-columns';
import { chartData } from '../run/charts';
import { givesPicture, glanceAt } from '../run/faces';
import type { Session } from '../run/session';

export function chartsOf(
  { model, sim, playheadUs }: Session,
  { specs, fromUs, toUs, stepUs }: RequestMessage & { type: 'charts' },
): Answer<'charts'> {
  const { metrics } = sim.world;
  const endUs = Math.min(toUs, playheadUs);
  return specs.map((spec) => chartData(model, metrics, spec, fromUs, endUs, stepUs));
}

export function storyOf(
  session: Session,
  { lanes, columnUs, clients, ...stretch }: RequestMessage & { type: 'story' },
): Answer<'story'> {
  const { sim, playheadUs, model } = session;
  const of = clients?.flatMap((id) => model.nodeIndex.get(id) ?? []);
  return {
    columns: askedColumns(sim.world.metrics, stretch, columnUs, playheadUs, of),
    lanes: chartsOf(session, { ...stretch, type: 'charts', specs: lanes }),
  };
}

export function glancesOf(
  { model, sim }: Session,
  { nodes: ids, of }: RequestMessage & { type: 'glances' },
): Answer<'glances'> {
  const nodes =
    ids === null
      ? sim.world.nodes.filter((node) => of !== null && givesPicture(sim.kindOf(node), of.name))
      : ids.flatMap((id) => {
          const index = model.nodeIndex.get(id);
          return index === undefined ? [] : [sim.world.nodes[index]];
        });
  return nodes.map((node) => glanceAt(sim, node, of));
}
