/** The card of a region, its metrics, and its words for the narration. */
import { counter, gauge, NO_EVENT, stateOf, US_PER_MS, withHarm } from '../../../kernel/index';
import type { DowntimeContext, NodeSummary, KindNarration } from '../../display/index';
import type { Role } from '../../../patterns/replication/index';
import { counted, abridged } from '../../wording/phrases';
import { waitingCount } from '../../toolkit/station';
import { lagBehindSites } from '../../toolkit/replica-lag';
import { NAME_SERVICE, REGION } from '../kinds';
import { failedChecks, isHealthy, isOffered, percentAt } from '../name-service/record';
import { usersAt } from '../region-users/addresses';
import { replicaMetrics } from '../replica/summary';
import { hasPrimary } from './params';
import type { RegionContext, RegionState } from './state';
import { lagBehindPrimary } from '../replica/lag';
import { whyRegionWaits } from '../waits';

export const regionMetrics = {
  ...replicaMetrics,
  load: counter('%', 'offered load, as a percentage of the capacity of the running servers'),
  overloaded: counter('requests', 'requests rejected for lack of servers', 'less'),
  droppedWrites: withHarm(counter('writes', 'writes of this region that lost to a later timestamp', 'less'), {
    to: 'data',
    one: 'write was dropped',
    many: 'writes were dropped',
    because: 'a conflicting write had a later timestamp',
    stays: true,
  }),
  runningServers: gauge('servers', 'running servers', 'neither', 'memory'),
  busyServers: gauge('servers', 'busy servers', 'neither', 'memory'),
  waitingForServers: gauge('requests', 'requests queued for a server', 'less', 'memory'),
  rows: gauge('rows', 'rows that readers find', 'neither', 'disk'),
  deletedRows: withHarm(gauge('rows', 'rows that are deleted', 'less', 'disk'), {
    to: 'data',
    one: 'row is deleted',
    many: 'rows are deleted',
  }),
  rowsDeleted: counter('rows', 'rows deleted by mistake', 'less'),
  rowsRestored: counter('rows', 'rows written again from a backup'),
  rowsNotInBackup: withHarm(counter('rows', 'deleted rows whose last write no backup has', 'less'), {
    to: 'data',
    one: 'deleted row’s last write was in no backup',
    many: 'deleted rows’ last writes were in no backup',
    stays: true,
  }),
};

const CHIPS: Readonly<Record<Role, NodeSummary['chip']>> = {
  replica: { text: 'standby', tone: 'calm' },
  warmingUp: { text: 'promoting', tone: 'warn' },
  primary: { text: 'primary', tone: 'good' },
  fenced: { text: 'rejects writes', tone: 'bad' },
  leaving: { text: 'switchover', tone: 'warn' },
};

function isOverloaded({ front }: Readonly<RegionState>): boolean {
  return waitingCount(front) > 2;
}

function chipOf(state: RegionState, params: RegionContext['params']): NodeSummary['chip'] {
  const { role, deleted } = state;
  if (role !== 'primary' && role !== 'replica') return CHIPS[role];
  if (deleted > 0) return { text: `${counted(deleted, 'row')} deleted`, tone: 'bad' };
  if (isOverloaded(state)) return { text: 'overloaded', tone: 'warn' };
  if (!hasPrimary(params)) return { text: 'accepts writes', tone: 'good' };
  return role === 'replica' && params.readiness === 'activeActive'
    ? { text: 'active replica', tone: 'calm' }
    : CHIPS[role];
}

export function summary(state: RegionState, params: RegionContext['params']): NodeSummary {
  const { role, servers, note } = state;
  return {
    headline: {
      value: { metric: 'load', stat: 'rate' },
      unit: `% load on ${counted(servers, 'server').replace(' ', '\u00a0')}`,
      help: 'offered load, as a percentage of the capacity of the running servers',
    },
    leads: role === 'primary',
    chip: chipOf(state, params),
    meters: [
      { label: 'servers', text: `${servers} of ${params.servers}` },
      { label: 'rows', text: { metric: 'rows', stat: 'last' } },
    ],
    note: note === '' ? undefined : note,
  };
}

/** The step of the recovery that users wait for. */
function whileGone({ gone, nodes, count }: DowntimeContext): string | null {
  const names = nodes.find(({ id }) => id === gone.params.names);
  const record = names && stateOf(names, NAME_SERVICE);
  if (!record) return null;
  const { leader } = record.durable;
  if (isOffered(record, gone.id)) {
    if (!isHealthy(record, gone.id))
      return `{${names.id}} has detected it, but fails over only when a standby is ready`;
    const [failed, needed] = [failedChecks(record, gone.id), Number(names.params.failedChecks)];
    const sent = `${percentAt(record, gone.id)} % of the users`;
    if (failed === 0) return `${sent} still go there${abridged(': no health check has failed yet')}`;
    const checks = `${failed} of ${counted(needed, 'check')} ${failed === 1 ? 'has' : 'have'} failed`;
    return `${sent} still go there${abridged(`: only ${checks}`)}`;
  }
  const hasSwitched = count(names, 'switches') > 0;
  const news = hasSwitched ? `{${leader}} has taken over` : `{${names.id}} has marked it unhealthy`;
  if (usersAt(nodes, gone.id) > 0) return `${news}, but some users have the old address cached`;
  const next = nodes.find(({ id }) => id === leader);
  const state = next && stateOf(next, REGION);
  if (!state) return null;
  if (state.growing !== NO_EVENT)
    return `${news}, but only ${abridged(String(state.servers), 'some')} of its ${counted(Number(next.params.servers), 'server')} run`;
  if (gone.params.writesAt === 'home')
    return `{${leader}} has all users, but cannot write the keys of {${gone.id}}`;
  return hasSwitched && !isOverloaded(state) ? `${news}, and serves all users now` : null;
}

export const narration: KindNarration<RegionState, RegionContext['params']> = {
  whyWaiting: whyRegionWaits,
  spare: 'the other region serves the users',
  leads: { mode: 'primary', says: 'accepts the writes' },
  answers: { fenced: '{me} stopped accepting writes' },
  explains: ({ state, count }) => {
    if (state?.role === 'fenced') return '{me} rejects writes: it has no lease from the witness';
    return count('overloaded') > 0 ? '{me} rejected requests while all its servers were busy' : null;
  },
  whileGone,
  replication: {
    groupParam: 'group',
    lagOf: (me, group) => {
      if (hasPrimary(me.params)) return lagBehindPrimary(me, group);
      const shipUs = Math.max(...group.replicas.map(({ params }) => params.shipEveryMs)) * US_PER_MS;
      return lagBehindSites(me.state, group.replicas, group.nowUs - group.delayUs - shipUs);
    },
  },
};
