import { runningCount } from '../../wording/phrases';
import { standbyReplication, STANDBY_MESSAGES } from '../../toolkit/traits/standby';
import { withDisplay } from '../../display/index';
import { cachedKeys } from '../cached-keys';
import { MESSAGE_NAMES } from '../message-names';
import { summary, inspect } from './summary';
import type { CacheNodeState } from './state';
import { whyWaiting } from './waits';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'cache',
  summary,
  pictures: [cachedKeys((state: CacheNodeState) => state)],
  inspect,
  narration: {
    whyWaiting,
    replication: standbyReplication,
    atRisk: ({ state, params, it, isGone }) => {
      const dirty = state && isGone && it === params.database ? state.buffer.newest.size : 0;
      const values = runningCount(dirty, 'acknowledged value exists', 'acknowledged values exist');
      return dirty > 0 ? `${values} only in the memory of {me}` : null;
    },
    explains: ({ state, params, it, isGone }) =>
      state && isGone && it === params.database ? 'only the keys that are still cached can be read' : null,
  },
  steps: {
    messages: { ...MESSAGE_NAMES, ...STANDBY_MESSAGES },
    events: {
      lookup: '{me} has looked a key up',
      flush: 'it is time for {me} to flush dirty entries to the database',
    },
  },
});
