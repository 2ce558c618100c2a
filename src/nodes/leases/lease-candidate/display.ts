import { withDisplay, type NodeSummary } from '../../display/index';
import { inspectLease, leaseMachines } from '../leasing';
import { whyCandidateWaits } from '../waits';
import type { CandidateState } from './state';
import { kind } from './index';

function summary(
  { leasing, done, terms, note }: CandidateState,
  { ignoresClock }: { ignoresClock: boolean },
): NodeSummary {
  const { mode, token } = leasing.lease;
  const leads = mode === 'holding';
  return {
    headline: { value: done, unit: 'jobs', help: 'jobs this node has run as leader' },
    leads,
    chip: leads
      ? { text: ignoresClock ? 'leader · ignores its clock' : 'leader', tone: ignoresClock ? 'warn' : 'good' }
      : { text: mode === 'asking' ? 'follower' : 'idle', tone: 'muted' },
    meters: [
      { label: 'token', text: token === null ? '–' : String(token) },
      { label: 'times elected', text: String(terms) },
    ],
    ...(note === '' ? {} : { note }),
  };
}

export const displayed = withDisplay(kind, {
  glyph: 'server',
  summary,
  machines: ({ leasing }: CandidateState) => leaseMachines(leasing),
  inspect: ({ leasing, terms, done }: CandidateState, _params, clockUs) => ({
    leads: leasing.lease.mode === 'holding',
    timesLeader: terms,
    jobsDone: done,
    lease: inspectLease(leasing, clockUs),
  }),
  narration: {
    whyWaiting: whyCandidateWaits,
    explains: ({ me, it, isGone }) =>
      isGone && it === me ? 'a new leader has to wait until the old lease expires' : null,
    spare: 'clients use the storage without the leader',
    leads: { mode: 'holding', says: 'is the leader' },
  },
  steps: {
    events: {
      start: '{me} begins to compete for the lease',
      job: 'it is time for {me} to run its job',
    },
  },
});
