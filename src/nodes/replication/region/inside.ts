/** The inside of a region: the servers that run, and those that a standby has not started. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd, CrowdPart } from '../../serving/insides/crowd';
import { REGION } from '../kinds';
import type { RegionContext, RegionState } from './state';

type Region = Seen<RegionState, RegionContext['params']>;

/** Below this load, in per cent, most of its servers have nothing to do. */
const IDLE_BELOW = 50;

const leads = ({ state, node }: Region): boolean => state.durable.primary === node.id;

function servers(seen: Region): Crowd {
  const { state, params, rate } = seen;
  const isSpare = params.readiness === 'activeActive' && !leads(seen) && rate('load') < IDLE_BELOW;
  const running: CrowdPart = isSpare
    ? { state: 'waits', count: state.servers, says: ['servers run, mostly idle', 'mostly idle'] }
    : { state: 'reached', count: state.servers, says: ['servers run', 'run'] };
  const off = Math.max(0, params.servers - state.servers);
  return {
    is: 'crowd',
    noun: 'servers',
    isSquare: true,
    size: params.servers,
    form: 'spreads',
    parts: [running, { state: 'calm', count: off, says: ['are switched off', 'are off'] }],
  };
}

function roleOf(seen: Region): string {
  if (seen.node.mode === 'warmingUp') return 'is only now taking over';
  if (leads(seen) || seen.node.mode === 'writer') return 'takes the writes';
  return `${seen.params.readiness === 'activeActive' ? 'is live' : 'a standby'}: it copies the writes`;
}

export const inside = defineInside<RegionState, RegionContext['params']>({
  kind: REGION,
  head: (seen) => ({ noun: 'region', said: { value: '', says: roleOf(seen) } }),
  parts: { servers },
});
