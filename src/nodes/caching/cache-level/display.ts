import { US_PER_MS } from '../../../kernel/index';
import { withDisplay, type NodeSummary, type Tone } from '../../display/index';
import { counted } from '../../wording/phrases';
import { cachedKeys } from '../cached-keys';
import { MESSAGE_NAMES } from '../message-names';
import { countEntries, type CacheLevelState, type LevelContext } from './state';
import { kind } from './index';

const SLOTS_DRAWN = 24;

function summary(state: CacheLevelState, params: LevelContext['params']): NodeSummary {
  const entries = countEntries(state);
  const drawn = Math.min(params.capacity, SLOTS_DRAWN);
  const full = Math.ceil((entries / params.capacity) * drawn);
  return {
    headline: {
      value: params.on ? { metric: 'hits', stat: 'ratio', over: 'lookups', times: 100 } : 'off',
      unit: params.on ? '% hits' : 'only forwards',
      help: 'hit ratio: fraction of the reads at this level that it serves itself',
    },
    meters: [
      {
        label: 'of all reads',
        text: { metric: 'hits', stat: 'ratio', over: 'reads', times: 100 },
        unit: '%',
      },
    ],
    slots: {
      label: `${entries} of ${counted(params.capacity, 'entry', 'entries')}`,
      tones: Array.from({ length: drawn }, (_, i): Tone => (i < full ? 'calm' : 'muted')),
      hidden: params.capacity - drawn,
    },
  };
}

/** Copies shown by the inspector. */
const SHOWN = 20;

export const displayed = withDisplay(kind, {
  glyph: 'cache',
  summary,
  pictures: [cachedKeys(({ level }: Partial<CacheLevelState>) => level ?? {})],
  inspect: (state: CacheLevelState, _params, clockUs) => ({
    entries: countEntries(state),
    copies: [...state.level.entries]
      .slice(-SHOWN)
      .map(([key, { value, bornAtUs }]) => ({ key, value, ageMs: (clockUs - bornAtUs) / US_PER_MS })),
  }),
  narration: {
    explains: ({ params, it, isGone }) => {
      if (!isGone || it !== params.next) return null;
      if (params.on) return 'caches serve only the keys that they hold, until those expire';
      return params.around === '' ? '{me} has no copies and no way around {it}' : null;
    },
    whyStale: ({ on, tells, onNews, ttlMs }) =>
      on && tells !== '' && onNews !== 'ignore'
        ? `entries that missed a change stay stale until they ${ttlMs > 0 ? 'expire' : 'are replaced'}`
        : null,
    spare: 'the level above sends its requests to another node',
  },
  steps: {
    messages: MESSAGE_NAMES,
    events: { lookup: '{me} has looked a key up' },
  },
});
