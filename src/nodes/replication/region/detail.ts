/** The detail view of a region: its servers, and after a crash the writes that it had not copied. */
import { NO_EVENT } from '../../../kernel/index';
import { defineDetail, type Seen, type Watched } from '../../display/details/contract';
import type { Crowd, CrowdPart } from '../../display/details/crowd';
import type { LogEntry, LogList } from '../../display/details/log';
import { copiesOf } from '../copies-seen';
import { REGION } from '../kinds';
import { commit, conflict, replicationArrows } from './detail-writes';
import { hasPrimary } from './params';
import type { RegionContext, RegionState } from './state';

type Region = Seen<RegionState, RegionContext['params']>;

/** Of more uncopied writes only the first and the last are listed. */
const LISTED = 3;

const leads = ({ state, node }: Region): boolean => state.durable.primary === node.id;

function servers(seen: Region): Crowd {
  const { state, params, rate, named } = seen;
  const count = state.servers;
  // While all regions are live, each has the servers for the users of the others too.
  const hasSpares = params.readiness === 'activeActive' && named(params.group).every(({ up }) => up);
  const busy = Math.min(count, Math.round((count * rate('load')) / 100));
  const isOverloaded = seen.count('overloaded', seen.secondUs) > 0;
  const running: CrowdPart = {
    state: 'reached',
    count,
    says: isOverloaded ? ['servers up: overloaded', 'overloaded', 'up'] : ['servers up', 'up'],
  };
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
          { state: 'waits', count: count - busy, says: ['are spares, paid but idle', 'are spares', 'idle'] },
        ]
      : [
          running,
          {
            state: 'calm',
            count: off,
            says: state.growing === NO_EVENT ? ['servers are off', 'are off'] : ['are starting', 'start'],
          },
        ],
  };
}

/** Confirmed writes that no other region has. They are lost once another region has taken over. */
function stranded({ node, world, params }: Watched<RegionContext['params']>): LogList | null {
  const copies = node.up || !hasPrimary(params) ? null : copiesOf(world, params.group);
  const own = copies?.all.find(({ id }) => id === node.id);
  if (!copies || !own) return null;
  const isReplaced = own !== copies.primary;
  const copied = isReplaced
    ? own.kept
    : Math.max(0, ...copies.all.map((one) => (one === own ? 0 : one.kept)));
  const count = own.disk.acknowledged - copied;
  if (count <= 0) return null;
  const writes = count === 1 ? 'write' : 'writes';
  const [state, end, stress] = isReplaced
    ? (['harm', 'lost', 'hurts'] as const)
    : (['waits', 'at risk', 'warns'] as const);
  const places = count > LISTED ? [1, count] : Array.from({ length: count }, (_, i) => i + 1);
  const entries = places.map((i): LogEntry => ({ at: copied + i, text: `write ${copied + i}`, end, state }));
  const says = `${writes} not replicated`;
  return { is: 'log', form: 'list', entries, said: { value: count, says, stress } };
}

function roleOf(seen: Region): string {
  if (seen.node.mode === 'warmingUp') return 'takes over the writes';
  if (!hasPrimary(seen.params)) return 'a leader: it accepts writes';
  if (copiesOf(seen.world, seen.params.group)?.former?.id === seen.node.id)
    return 'stale primary: accepts writes';
  if (leads(seen))
    return `${seen.params.readiness === 'activeActive' ? 'is active' : 'the primary'}: it accepts writes`;
  if (seen.params.readiness !== 'activeActive') return 'a standby: it replicates writes';
  const { primary } = seen.state.durable;
  return primary === '' ? 'active, for reads only' : `active; writes go to ${primary}`;
}

export const detail = defineDetail<RegionState, RegionContext['params']>({
  kind: REGION,
  head: (seen) => ({ noun: 'region', said: { value: '', says: roleOf(seen) } }),
  parts: { servers, commit, conflict },
  arrows: replicationArrows,
  lasting: { stranded },
});
