/** Requests about many nodes at once: for charts, and for views that show nodes side by side. */
import { fallbacksBetween } from '../kernel/asked';
import type { Answer, RequestMessage, Requests, Story, StoryAsk } from '../protocol/messages';
import { askedColumns } from '../run/metrics/asked-columns';
import { chartData, type ChartData } from '../run/metrics/charts';
import { givesPicture, glanceAt } from '../run/cards/faces';
import { clientsOf, harmColumns } from '../run/metrics/harm-columns';
import { clientsIn, waitLines } from '../run/metrics/waits';
import type { Session } from '../run/session';
import type { LaneSpec } from '../scenario/chart-spec';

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
  const { metrics } = sim.world;
  const all = askedColumns(metrics, ask, ask.columnUs, playheadUs, of);
  const fallbacks = all.asked.map((_, i) => {
    const fromUs = all.fromUs + i * all.columnUs;
    return fallbacksBetween(metrics, fromUs, fromUs + all.columnUs, of);
  });
  const real = (counts: number[]): number[] => counts.map((count, i) => count - fallbacks[i]);
  const columns = { ...all, asked: real(all.asked), answered: real(all.answered) };
  return {
    columns,
    fallbacks,
    harm: harmColumns(session, columns, of, ask),
    lanes: ask.lanes.map((spec) => laneOf(session, ask, spec)),
  };
}

function laneOf({ model, sim, playheadUs }: Session, ask: StoryAsk, spec: LaneSpec): ChartData {
  const { metrics } = sim.world;
  const toUs = Math.min(ask.toUs, playheadUs);
  if (!spec.waits) return chartData(model, metrics, spec, ask.fromUs, toUs, ask.stepUs);
  const { of, medianUs } = spec.waits;
  const nodes = (of ?? ask.clients)?.flatMap((name) => model.groups.get(name) ?? []) ?? clientsIn(metrics);
  const lines = waitLines(metrics, playheadUs, { ...ask, toUs, nodes, medianUs, without: of && 'aside' });
  return {
    id: spec.id,
    lines: lines.map((points) => ({ label: '', colour: '', points: Float64Array.from(points), samples: -1 })),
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
