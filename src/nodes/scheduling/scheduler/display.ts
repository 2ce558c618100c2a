import { withDisplay, type NodeSummary } from '../../display/index';
import { inspectLease, leaseMachines } from '../../leases/leasing';
import { explains, whenBack, whileGone } from './absence';
import type { SchedulerState } from './state';
import { whyWaiting } from './waits';
import { kind } from './index';

function summary({ leasing }: SchedulerState): NodeSummary {
  const { mode, token } = leasing.lease;
  const leads = mode === 'holding';
  return {
    headline: {
      value: { metric: 'launches', stat: 'rate' },
      unit: 'launches/s',
      help: 'launches per second that the queue acknowledges to this scheduler',
    },
    leads,
    chip: leads ? { text: 'leader', tone: 'good' } : { text: 'standby', tone: 'muted' },
    meters: [{ label: 'token', text: token === null ? '–' : String(token) }],
  };
}

export const displayed = withDisplay(kind, {
  glyph: 'server',
  summary,
  machines: ({ leasing }: SchedulerState) => leaseMachines(leasing),
  inspect: ({ leasing, lanes, launches }: SchedulerState, _params, clockUs) => ({
    launches,
    lease: inspectLease(leasing, clockUs),
    jobs: Object.fromEntries(
      [...(lanes?.values() ?? [])]
        .filter(({ job }) => job.group === undefined)
        .map(({ job, task }) => [job.name, task?.does ?? 'idle']),
    ),
  }),
  narration: {
    whyWaiting,
    whileGone,
    whileGoneTells: ['staleReads', 'missed'],
    whenBack,
    explains,
    spare: 'another scheduler launches the jobs',
    leads: { mode: 'holding', says: 'is leader' },
  },
  steps: {
    messages: {
      jobs: 'request for the jobs',
      aboutTo: 'about-to-launch record',
      launched: 'launched record',
      findRun: 'run status query',
      lastRun: 'query for the last run',
    },
    events: {
      start: '{me} begins to compete for the lease',
      minute: 'a new minute begins on the clock of {me}',
      prepared: '{me} has prepared a run',
    },
  },
});
