/** The card of a region, its metrics, and its words for the line. */
import type { Face, MetricSpec } from '../../../kernel/contract';
import { stateOf } from '../../../kernel/kinds';
import { NO_EVENT } from '../../../kernel/queue';
import type { Absence, Tells } from '../../../kernel/tells';
import type { Role } from '../../../patterns/replication/index';
import { counted } from '../../serving/phrases';
import { waitingCount } from '../../serving/station';
import { NAME_SERVICE, REGION } from '../kinds';
import { failedChecks, isHealthy, isOffered, percentAt } from '../name-service/record';
import { usersAt } from '../region-users/addresses';
import { replicaMetrics } from '../replica/face';
import { hasPrimary } from './params';
import type { RegionContext, RegionState } from './state';

const rows = { type: 'counter', unit: 'rows' } as const;

export const regionMetrics = {
  ...replicaMetrics,
  load: {
    type: 'counter',
    unit: '%',
    help: 'work that arrives, in per cent of what the running servers can do in a second',
    better: 'neither',
  },
  overloaded: {
    type: 'counter',
    unit: 'requests',
    help: 'requests refused for lack of servers',
    better: 'less',
  },
  droppedWrites: {
    type: 'counter',
    unit: 'writes',
    help: 'writes of this region that lost to a later timestamp',
    better: 'less',
  },
  runningServers: {
    type: 'gauge',
    of: 'memory',
    unit: 'servers',
    help: 'servers that run',
    better: 'neither',
  },
  busyServers: {
    type: 'gauge',
    of: 'memory',
    unit: 'servers',
    help: 'servers that work on a request',
    better: 'neither',
  },
  waitingForServers: {
    type: 'gauge',
    of: 'memory',
    unit: 'requests',
    help: 'requests that wait for a server',
    better: 'less',
  },
  rows: { type: 'gauge', of: 'disk', unit: 'rows', help: 'rows that readers find', better: 'neither' },
  deletedRows: { type: 'gauge', of: 'disk', unit: 'rows', help: 'rows that are deleted', better: 'less' },
  rowsDeleted: { ...rows, help: 'rows deleted by mistake', better: 'less' },
  rowsRestored: { ...rows, help: 'rows written again from a backup', better: 'neither' },
  rowsNotInBackup: { ...rows, help: 'deleted rows whose last write no backup has', better: 'less' },
} as const satisfies Readonly<Record<string, MetricSpec>>;

const CHIPS: Readonly<Record<Role, Face['chip']>> = {
  replica: { text: 'standby', tone: 'calm' },
  warmingUp: { text: 'takes over', tone: 'warn' },
  primary: { text: 'primary', tone: 'good' },
  fenced: { text: 'refuses writes', tone: 'bad' },
  leaving: { text: 'hands over', tone: 'warn' },
};

function isOverloaded({ front }: Readonly<RegionState>): boolean {
  return waitingCount(front) > 2;
}

function chipOf(state: RegionState, params: RegionContext['params']): Face['chip'] {
  const { role, deleted } = state;
  if (role !== 'primary' && role !== 'replica') return CHIPS[role];
  if (deleted > 0) return { text: `${counted(deleted, 'row')} deleted`, tone: 'bad' };
  if (isOverloaded(state)) return { text: 'overloaded', tone: 'warn' };
  if (!hasPrimary(params)) return { text: 'takes writes', tone: 'good' };
  return role === 'replica' && params.readiness === 'activeActive'
    ? { text: 'active copy', tone: 'calm' }
    : CHIPS[role];
}

export function face(state: RegionState, params: RegionContext['params']): Face {
  const { role, servers, growing, note } = state;
  return {
    headline: {
      value: { metric: 'load', stat: 'rate' },
      unit: `% load on ${counted(servers, 'server').replace(' ', '\u00a0')}`,
      help: 'work that arrives, in per cent of what the running servers can do',
    },
    leads: role === 'primary',
    chip: chipOf(state, params),
    meters: [
      {
        label: 'servers',
        text: `${servers} of ${params.servers}`,
        ratio: Math.min(1, servers / params.servers),
        tone: growing === NO_EVENT ? 'calm' : 'warn',
      },
      { label: 'rows', text: { metric: 'rows', stat: 'last' } },
    ],
    note: note === '' ? undefined : note,
  };
}

/** The step of the recovery that users wait for. */
function whileGone({ gone, nodes, count }: Absence): string | null {
  const names = nodes.find(({ id }) => id === gone.params.names);
  const record = names && stateOf(names, NAME_SERVICE);
  if (!record) return null;
  const { leader } = record.durable;
  if (isOffered(record, gone.id)) {
    if (!isHealthy(record, gone.id))
      return `{${names.id}} has noticed it, but moves the users only when a standby is ready`;
    const [failed, needed] = [failedChecks(record, gone.id), Number(names.params.failedChecks)];
    const sent = `${percentAt(record, gone.id)} % of the users`;
    if (failed === 0) return `${sent} still go there: no health check has failed yet`;
    const checks = `${failed} of ${counted(needed, 'check')} ${failed === 1 ? 'has' : 'have'} failed`;
    return `{${names.id}} still sends ${sent} there: only ${checks}`;
  }
  const hasSwitched = count(names, 'switches') > 0;
  const news = hasSwitched ? `{${leader}} has taken over` : `{${names.id}} has given it up`;
  if (usersAt(nodes, gone.id) > 0) return `${news}, but some users keep the old address`;
  const next = nodes.find(({ id }) => id === leader);
  const state = next && stateOf(next, REGION);
  if (!state) return null;
  if (state.growing !== NO_EVENT)
    return `${news}, but only ${state.servers} of its ${counted(Number(next.params.servers), 'server')} run`;
  if (gone.params.writesAt === 'home')
    return `{${leader}} has all users, but cannot write the keys of {${gone.id}}`;
  return hasSwitched && !isOverloaded(state) ? `${news}, and serves all users now` : null;
}

export const tells: Tells<RegionState, RegionContext['params']> = {
  spare: 'the other region serves the users',
  harm: [
    { metric: 'lostWrites', one: 'acknowledged write was lost', many: 'acknowledged writes were lost' },
    { metric: 'droppedWrites', one: 'write was dropped', many: 'writes were dropped' },
    { metric: 'deletedRows', one: 'row is deleted', many: 'rows are deleted' },
  ],
  leads: { mode: 'primary', says: 'takes the writes', risks: 'primary-has-acknowledged-writes' },
  answers: { fenced: '{me} takes no more writes' },
  explains: ({ state, count }) => {
    if (state?.role === 'fenced') return '{me} refuses writes: it has no lease from the witness';
    const refused = count('overloaded');
    return refused > 0 ? `{me} refused ${counted(refused, 'request')} while all its servers were busy` : null;
  },
  whileGone,
};
