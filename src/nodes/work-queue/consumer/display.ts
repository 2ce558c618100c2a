import { stateOf } from '../../../kernel/index';
import { withDisplay, type DowntimeContext, type NodeSummary } from '../../display/index';
import { busyMeter, waitingCount } from '../../toolkit/station';
import { QUEUE } from '../kinds';
import { booksOf, lostJobs } from '../queue/state';
import { kind, type ConsumerState, type ConsumerContext } from './index';

function summary({ station, running }: ConsumerState, params: ConsumerContext['params']): NodeSummary {
  return {
    headline: {
      value: { metric: 'handled', stat: 'rate' },
      unit: 'msg/s',
      help: 'messages processed per second',
    },
    chip: running ? undefined : { text: 'starting', tone: 'bad' },
    meters: [
      busyMeter(params.workers),
      { label: 'nacked', text: { metric: 'refused', stat: 'rate' }, unit: '/s' },
    ],
    slots: {
      label: `${station.busy} of ${params.workers} workers`,
      tones: station.workers.slice(0, 12).map((job) => (job === null ? 'muted' : 'calm')),
      hidden: Math.max(0, station.workers.length - 12),
    },
  };
}

/** A queue finds a loss only after its timeout. Until then the narration must not say that the others do the work. */
function withoutCopy({ gone, nodes }: DowntimeContext): string | null {
  const queue = nodes.find((node) => {
    const state = stateOf(node, QUEUE);
    const leases = state && lostJobs(state).length === 0 ? [...booksOf(state).leases.values()] : [];
    return leases.some(({ atMostOnce, holders }) => atMostOnce && holders.includes(gone.id));
  });
  return queue && !gone.up ? `{${queue.id}} has no copy of the jobs that it sent there` : null;
}

export const displayed = withDisplay(kind, {
  glyph: 'service',
  summary,
  inspect: ({ station, running }: ConsumerState) => ({
    running,
    busyWorkers: station.busy,
    prefetched: waitingCount(station),
    handling: station.workers.flatMap((job) => {
      if (job === null) return [];
      const { id, attempt } = job.message.body;
      return [{ message: id, attempt, sinceUs: job.startedAtUs }];
    }),
  }),
  narration: { spare: 'another consumer does its work', whileGone: withoutCopy },
  steps: {
    events: {
      handling: '{me} finishes its work on a message',
      ask: 'it is time for {me} to poll the queue for messages',
      start: '{me} has restarted',
    },
  },
});
