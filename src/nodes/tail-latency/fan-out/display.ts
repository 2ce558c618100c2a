import type { FaultContext, Wait, WaitContext, NodeSummary } from '../../display/index';
import { waitForAbsent } from '../../display/waits';
import { withDisplay } from '../../display/index';
import type { FanOutState } from './state';
import { kind, type FanOutContext, afterDeadline } from './index';

function summary({ asked }: FanOutState, params: FanOutContext['params']): NodeSummary {
  const { parts, goodEnough, enough, hedge, tied } = params;
  const wanted = goodEnough ? Math.min(parts, enough) : parts;
  const way = hedge ? (tied ? 'tied' : 'hedged') : '';
  return {
    headline: {
      value: { metric: 'responseTimeMs', stat: 'p99' },
      unit: 'ms, p99',
      help: 'p99 latency: 99 % of all requests took at most this time',
    },
    chip: way === '' ? undefined : { text: way, tone: 'calm' },
    meters: [
      { label: 'shards needed', text: `${wanted} of ${parts}` },
      { label: 'in flight', text: String(asked.size) },
      ...(hedge ? [COPIES_METER] : []),
    ],
  };
}

const COPIES_METER: NodeSummary['meters'][number] = {
  label: 'hedged',
  text: { metric: 'copies', stat: 'rate' },
  unit: '/s',
};

function explains({
  me,
  it,
  alsoGone,
  count,
  params,
}: FaultContext<FanOutState, FanOutContext['params']>): string | null {
  if (it === '' || it === me || count('asked') === 0) return null;
  const { goodEnough, enough, parts, hedge } = params;
  if (goodEnough && enough < parts)
    return `{me} waits for the fastest ${enough} of ${parts} shards${afterDeadline(params)}`;
  return `{me} needs every shard${hedge || alsoGone.length > 0 ? '' : ', and does not hedge'}`;
}

function whyWaiting(context: WaitContext<FanOutState, FanOutContext['params']>): Wait | null {
  const { me, state, params, reaches } = context;
  const lost = state.holders.filter((leaves) => !leaves.some((id) => reaches(id)));
  if (params.goodEnough || lost.length === 0) return null;
  const says = `{${me.id}} needs every shard, and ${lost.length > 1 ? 'some are' : 'one is'} only on`;
  return waitForAbsent(context, lost.flat(), { reason: 'shardAbsent', of: 'requests', says });
}

export const displayed = withDisplay(kind, {
  glyph: 'gateway',
  summary,
  inspect: ({ asked, copies }: FanOutState) => ({
    copies,
    gathering: [...asked.values()].slice(0, 20).map(({ message, arrivedAtUs, gathering }) => ({
      request: message.request,
      sinceUs: arrivedAtUs,
      parts: `${gathering.succeeded} of ${gathering.parts}`,
    })),
  }),
  narration: { explains, whyWaiting },
  steps: { events: { deadline: '{me} reaches the deadline for all shards' } },
});
