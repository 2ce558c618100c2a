/** Handles requests that read many nodes at once: chart data, and node snapshots (`glances`) for views. */
import type { ResponseOf, RequestMessage, Requests } from '../protocol/messages';
import { providesView, snapshotNode } from '../run/cards/summaries';
import { chartData } from '../run/metrics/charts';
import { chartRowData } from '../run/metrics/row';
import type { Session } from '../run/session';

export function handleChartQuery(
  session: Session,
  message: RequestMessage & { type: 'charts' | 'row' | 'glances' },
): ResponseOf<'charts' | 'row' | 'glances'> {
  if (message.type === 'charts') return chartsOf(session, message);
  return message.type === 'row' ? chartRowData(session, message) : glancesOf(session, message);
}

function chartsOf(
  { model, sim, playheadUs }: Session,
  { specs, fromUs, toUs, stepUs }: Requests['charts']['ask'],
): ResponseOf<'charts'> {
  const { metrics } = sim.world;
  const endUs = Math.min(toUs, playheadUs);
  return specs.map((spec) => chartData(model, metrics, spec, fromUs, endUs, stepUs));
}

function glancesOf(
  { model, sim }: Session,
  { nodes: ids, of }: RequestMessage & { type: 'glances' },
): ResponseOf<'glances'> {
  const nodes =
    ids === null
      ? sim.world.nodes.filter((node) => of !== null && providesView(sim.kindOf(node), of.name))
      : ids.flatMap((id) => {
          const index = model.nodeIndex.get(id);
          return index === undefined ? [] : [sim.world.nodes[index]];
        });
  return nodes.map((node) => snapshotNode(sim, node, of));
}
