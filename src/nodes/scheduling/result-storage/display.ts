import { runName } from '../../../patterns/scheduling/index';
import { withDisplay, type NodeSummary } from '../../display/index';
import { counted } from '../../wording/phrases';
import { busyMeter } from '../../toolkit/station';
import type { ResultStorageState } from './state';
import { kind, STALE_MIN } from './index';

function chipOf({ durable, readAgeMin }: ResultStorageState, ignoresTokens: boolean): NodeSummary['chip'] {
  const { doubles, refused } = durable;
  if (doubles > 0) return { text: `${doubles} ran twice`, tone: 'bad' };
  if (readAgeMin >= STALE_MIN) return { text: `stale · ${Math.floor(readAgeMin)} min old`, tone: 'warn' };
  if (ignoresTokens) return { text: 'no fencing', tone: 'warn' };
  return refused > 0 ? { text: `${counted(refused, 'run')} rejected`, tone: 'warn' } : undefined;
}

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary: (state: ResultStorageState, { workers, ignoresTokens }) => ({
    headline: {
      value: { metric: 'effects', stat: 'rate' },
      unit: 'runs/s',
      help: 'runs committed per second, including duplicates',
    },
    chip: chipOf(state, ignoresTokens),
    meters: [busyMeter(workers)],
  }),
  inspect: ({ durable: { effects, doubles, refused, latest } }: ResultStorageState) => ({
    effects,
    doubles,
    refused,
    latest: latest ? runName(latest.job, latest.due) : 'none',
  }),
  narration: {
    servesOld: ({ readAgeMin }) => readAgeMin >= STALE_MIN,
    explains: ({ me, it, isGone }) =>
      isGone && it === me ? 'runs cannot be committed, and the queue keeps them for another attempt' : null,
  },
});
