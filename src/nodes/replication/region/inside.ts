/** The inside of a region: the servers that run, and those that a standby has not started. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd } from '../../serving/insides/crowd';
import { REGION } from '../kinds';
import type { RegionContext, RegionState } from './state';

function servers({ state, params }: Seen<RegionState, RegionContext['params']>): Crowd {
  return {
    is: 'crowd',
    noun: 'servers',
    size: params.servers,
    form: 'spreads',
    parts: [
      { state: 'reached', count: state.servers, says: ['servers run', 'run'] },
      {
        state: 'lacks',
        count: Math.max(0, params.servers - state.servers),
        says: ['are not started', 'are off'],
      },
    ],
  };
}

export const inside = defineInside<RegionState, RegionContext['params']>({
  kind: REGION,
  head: ({ state, node }) => ({
    setting: state.durable.primary === node.id ? 'takes the writes' : 'copies the writes',
  }),
  parts: { servers },
});
