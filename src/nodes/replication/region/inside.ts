/** The inside of a region: the servers that run, and those that a standby has not started. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd, CrowdPart } from '../../serving/insides/crowd';
import { REGION } from '../kinds';
import type { RegionContext, RegionState } from './state';

type Region = Seen<RegionState, RegionContext['params']>;

const leads = ({ state, node }: Region): boolean => state.durable.primary === node.id;

function servers(seen: Region): Crowd {
  const { state, params, rate, named } = seen;
  const count = state.servers;
  // While all regions are live, each has the servers for the users of the others too.
  const hasSpares = params.readiness === 'activeActive' && named(params.group).every(({ up }) => up);
  const busy = Math.min(count, Math.round((count * rate('load')) / 100));
  const running: CrowdPart = { state: 'reached', count, says: ['servers run', 'run'] };
  const off = Math.max(0, params.servers - state.servers);
  return {
    is: 'crowd',
    noun: 'servers',
    isSquare: true,
    size: params.servers,
    form: 'spreads',
    parts: hasSpares
      ? [
          { ...running, count: busy, says: ['servers are busy', 'busy'] },
          { state: 'waits', count: count - busy, says: ['are idle, kept for a loss', 'idle'] },
        ]
      : [running, { state: 'calm', count: off, says: ['are switched off', 'are off'] }],
  };
}

function roleOf(seen: Region): string {
  if (seen.node.mode === 'warmingUp') return 'is only now taking over';
  if (leads(seen) || seen.node.mode === 'writer')
    return `${seen.params.readiness === 'activeActive' ? 'is live' : 'the primary'}: it takes the writes`;
  return `${seen.params.readiness === 'activeActive' ? 'is live' : 'a standby'}: it copies the writes`;
}

export const inside = defineInside<RegionState, RegionContext['params']>({
  kind: REGION,
  head: (seen) => ({ noun: 'region', said: { value: '', says: roleOf(seen) } }),
  parts: { servers },
});
