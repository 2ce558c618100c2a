import { withDisplay, type NodeSummary } from '../../display/index';
import { counted } from '../../wording/phrases';
import { MESSAGE_NAMES } from '../message-names';
import { failedChecks, isHealthy, percentAt, type NameServiceState } from './record';
import { kind } from './index';

function healthOf(state: NameServiceState, id: string): { text: string; tone: 'calm' | 'warn' | 'bad' } {
  const failed = failedChecks(state, id);
  if (!isHealthy(state, id))
    return failed > 0 ? { text: 'unhealthy', tone: 'bad' } : { text: 'recovering', tone: 'warn' };
  return failed > 0
    ? { text: `failed ${counted(failed, 'check')}`, tone: 'warn' }
    : { text: 'healthy', tone: 'calm' };
}

function summary(state: NameServiceState): NodeSummary {
  const regions = [...state.regions.keys()].slice(0, 3).map((id) => ({ label: id, ...healthOf(state, id) }));
  const { leader } = state.durable;
  const worst = regions.find(({ tone }) => tone !== 'calm');
  return {
    headline: {
      value: percentAt(state, leader),
      unit: `% weight for ${leader || 'nobody'}`,
      help: 'the share of new lookups that return this region; users keep a cached address until it expires',
    },
    chip: worst
      ? { text: `${worst.label} ${worst.text}`, tone: worst.tone }
      : { text: 'checks pass', tone: 'muted' },
    meters: regions.map(({ label, text }) => ({ label, text })),
  };
}

export const displayed = withDisplay(kind, {
  glyph: 'balancer',
  summary,
  inspect: (state) => ({
    ...state.durable,
    regions: Object.fromEntries([...state.regions.keys()].map((id) => [id, healthOf(state, id).text])),
  }),
  narration: {
    neededOnly: 'when users must move to another region. Until then they use their cached address',
  },
  steps: { messages: MESSAGE_NAMES, events: { check: '{me} checks the health of the regions' } },
});
