import { int, onOff, ref, US_PER_MS, type ParamsOf } from '../../../kernel/index';
import type { PaxosSettings } from '../../../patterns/paxos/index';
import { diskParam } from '../../serving/disk';

const quorum = {
  unit: 'servers',
  min: 0,
  max: 200,
  default: 0,
  high: 'a scenario has no more nodes.',
  restarts: true,
};

export const params = {
  group: ref({
    title: 'Cluster',
    help: 'The group of servers in the cluster. The servers that are present at the start are its members.',
    restarts: true,
  }),
  patienceMs: int({
    title: 'Patience',
    help: 'A server that sees no progress for this time starts a higher ballot.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 400,
    low: 'each ballot would be replaced before its votes arrive.',
    high: 'the cluster would have no leader for a minute.',
    logScale: true,
  }),
  spreadMs: int({
    title: 'Random extra patience',
    help: 'Chance adds up to this time to each patience, so that two servers rarely start ballots together.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 300,
    high: 'the cluster would have no leader for a minute.',
  }),
  heartbeatMs: int({
    title: 'Heartbeat interval',
    help: 'The leader tells the others this often that it lives, and how far it has learnt.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 100,
    low: 'the network would carry little but heartbeats.',
    high: 'followers would think that the leader has failed.',
    logScale: true,
  }),
  diskMs: diskParam,
  promiseQuorum: int({
    ...quorum,
    title: 'Promises needed',
    help: 'A server leads when so many have promised its ballot. 0 means a majority. Safety needs this number and the votes needed to add up to more than all servers.',
  }),
  voteQuorum: int({
    ...quorum,
    title: 'Votes needed',
    help: 'A value is chosen when so many have voted for it in one ballot. 0 means a majority.',
  }),
  forgetsPromise: onOff({
    title: 'Forget the promise in a restart',
    help: 'The promise is kept in memory only.',
    default: false,
    breaks: 'After a restart the server votes in a ballot that it had ruled out: two values can be chosen.',
  }),
  forgetsVotes: onOff({
    title: 'Forget votes in a restart',
    help: 'Votes are kept in memory only.',
    default: false,
    breaks: 'After a restart the server hides a chosen value from the next ballot, which chooses another.',
  }),
  votesWithoutPromise: onOff({
    title: 'A vote keeps the old promise',
    help: 'Only phase 1 raises the promise of a server.',
    default: false,
    breaks: 'A late message of a lower ballot overwrites a vote for the chosen value.',
  }),
  takesAnyValue: onOff({
    title: 'Take any reported value',
    help: 'A new leader proposes the first value that is reported, whatever its ballot.',
    default: false,
    breaks: 'A value that lost long ago replaces the chosen one.',
  }),
};

export function settingsOf(values: ParamsOf<typeof params>): PaxosSettings {
  return {
    $shared: true,
    patienceUs: values.patienceMs * US_PER_MS,
    spreadUs: values.spreadMs * US_PER_MS,
    heartbeatUs: values.heartbeatMs * US_PER_MS,
    promiseQuorum: values.promiseQuorum,
    voteQuorum: values.voteQuorum,
    forgetsPromise: values.forgetsPromise,
    forgetsVotes: values.forgetsVotes,
    votesWithoutPromise: values.votesWithoutPromise,
    takesAnyValue: values.takesAnyValue,
  };
}
