/** Requests about many nodes at once: for charts, and for views that show nodes side by side. */
import type { Answer, RequestMessage, Requests, Story, StoryAsk } from '../protocol/messages';
import { askedColumns } from '../run/metrics/asked-columns';
import { chartData } from '../run/metrics/charts';
import { givesPicture, glanceAt } from '../run/cards/faces';
import { clientsOf, harmColumns } from '../run/metrics/harm-columns';
import type { Session } from '../run/session';

export function glance(
  session: Session,
  message: RequestMessage & { type: 'charts' | 'story' | 'glances' },
): Answer<'charts' | 'story' | 'glances'> {
  if (message.type === 'charts') return chartsOf(session, message);
  return message.type === 'story' ? storyOf(session, message) : glancesOf(session, message);
}

function chartsOf(
  { model, sim, playheadUs }: Session,
  { specs, fromUs, toUs, stepUs }: Requests['charts']['ask'],
): Answer<'charts'> {
  const { metrics } = sim.world;
  const endUs = Math.min(toUs, playheadUs);
  return specs.map((spec) => chartData(model, metrics, spec, fromUs, endUs, stepUs));
}

export function storyOf(session: Session, ask: StoryAsk): Story {
  const { sim, playheadUs, model } = session;
  const of = clientsOf(session, ask.counted) ?? ask.clients?.flatMap((id) => model.nodeIndex.get(id) ?? []);
  const columns = askedColumns(sim.world.metrics, ask, ask.columnUs, playheadUs, of);
  return {
    columns,
    harm: harmColumns(session, columns, of, ask),
    lanes: chartsOf(session, { ...ask, specs: ask.lanes }),
  };
}

function glancesOf(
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
