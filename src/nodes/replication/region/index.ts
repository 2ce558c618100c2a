/**
 * A region as one node: servers, a replica of the database, and backups. The region whose replica is the primary leads.
 * Where all regions take writes, each is the primary of its own database, and `writing.ts` joins them.
 */
import { defineNodeKind, isAnswered, isGood, NO_EVENT, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type { Ended, NoteMeaning, Received, Timer, Work } from '../../../kernel/index';
import { createCopy } from '../../../patterns/consistency/index';
import { backUp } from '../../../patterns/regions/index';
import { policy as timeoutPolicy } from '../../serving/policies/timeout/index';
import { createStation } from '../../serving/station';
import { REGION } from '../kinds';
import { MESSAGE_NAMES } from '../message-names';
import { stampOf, type ClientRequest, type RegionStatus, type ReplicationMessages } from '../messages';
import { shipAll, shipEveryUs } from '../replica/copying';
import { inspect, log, machines, member, replicaRunMetrics } from '../replica/face';
import { REPLICA_EVENTS } from '../replica/handlers';
import { extendLease, hearOf, noteRenewal, renew, takeOver, WITNESS } from '../replica/leading';
import { refuse } from '../replica/serving';
import {
  become,
  createState,
  emptyDisk,
  othersOf,
  type ReplicaDisk,
  type ReplicaState,
} from '../replica/state';
import { actions, countDeleted, showRows } from './deleting';
import { face, regionMetrics, tells } from './face';
import { accept, askDatabase, finish, FORWARD, GROWING, resize, scale, SERVING } from './front';
import { asksWitness, hasPrimary, regionParams } from './params';
import type { RegionContext, RegionDisk, RegionState } from './state';
import { acknowledge, COMMIT_WAIT, confirm, exchange, EXCHANGING, onExchangeTimer } from './writing';
import * as database from '../replica/handlers';

const FORWARD_TIMEOUT_MS = 1000;
const BACKUPS_KEPT = 6;
/** Without a witness, a standby takes over when a shipment of the log is so late. */
const SILENCE_US = 2 * US_PER_S;
/** The lease that a region gives itself when there is no witness. */
const OWN_LEASE_US = 3600 * US_PER_S;

function startDatabase(ctx: RegionContext, kept: ReplicaDisk | null): ReplicaState {
  if (hasPrimary(ctx.params)) return kept ? database.restart(ctx, kept) : database.boot(ctx);
  ctx.setTimer(EXCHANGING, shipEveryUs(ctx));
  return createState(ctx, kept ?? { ...emptyDisk(), primary: ctx.id }, 'primary');
}

function start(ctx: RegionContext, kept: RegionState['durable'] | null): RegionState {
  const replica = startDatabase(ctx, kept);
  const { backups, copy, dropped }: RegionDisk = kept ?? { backups: [], copy: createCopy(), dropped: 0 };
  const state: RegionState = {
    ...replica,
    durable: { ...replica.durable, backups, copy, dropped },
    peers: new Map(),
    held: [],
    front: createStation(0),
    servers: 0,
    growing: NO_EVENT,
    heardAtUs: ctx.nowUs,
    reported: '',
    deleted: 0,
  };
  ctx.usePolicies(FORWARD, [{ id: 'timeout', params: { timeoutMs: FORWARD_TIMEOUT_MS } }]);
  ctx.setTimer('backup', ctx.params.backupEveryMs * US_PER_MS);
  resize(ctx, state);
  countDeleted(state);
  follow(ctx, state);
  return state;
}

function statusOf({ params }: RegionContext, { durable, role }: RegionState): RegionStatus {
  const readiness = hasPrimary(params) ? params.readiness : 'activeActive';
  return { term: durable.term, leads: role === 'primary', readiness };
}

/** After each event: the servers and the name service follow the role of the database. */
function follow(ctx: RegionContext, state: RegionState): void {
  scale(ctx, state);
  const status = statusOf(ctx, state);
  const words = Object.values(status).join();
  if (words === state.reported) return;
  state.reported = words;
  // A new leader does not wait for the region that it replaces, until that has caught up.
  if (status.leads && state.promotion !== null && ctx.params.fallsBackMs > 0)
    state.alone = ctx.params.waitsFor === 'all';
  for (const id of ctx.members(ctx.params.names)) ctx.send(id, 'regionStatus', status);
}

function onMessage(ctx: RegionContext, state: RegionState, message: Received<ReplicationMessages>): void {
  const { witness } = ctx.params;
  const hasWitness = asksWitness(ctx.params);
  if (message.type === 'regionCheck') {
    if (state.role === 'fenced') ctx.reply(message, 'failed');
    else ctx.reply(message, 'completed', statusOf(ctx, state));
  } else if (message.type === 'regionLost') {
    if (hasWitness && state.role !== 'primary')
      for (const id of ctx.members(witness)) ctx.send(id, 'regionLost', message.body);
    // A region that takes writes already needs no promotion. It reports again at once.
    if (!hasPrimary(ctx.params)) state.reported = '';
  } else if (message.type === 'regionWrites' || message.type === 'regionHas') {
    if (!hasPrimary(ctx.params)) exchange(ctx, state, message);
  } else if (message.type === 'read' || message.type === 'write') {
    if (message.role === 'request' && !othersOf(ctx).includes(message.from)) accept(ctx, state, message);
    else askDatabase(ctx, state, message);
  } else if (!hasWitness && database.isFromWitness(message)) refuse(ctx, state, message);
  else if (hasPrimary(ctx.params) || message.role !== 'note') {
    if (message.type === 'records') state.heardAtUs = ctx.nowUs;
    database.onMessage(ctx, state, message);
  }
  follow(ctx, state);
}

function onWork(ctx: RegionContext, state: RegionState, work: Work): void {
  if (work.name === SERVING) finish(ctx, state, Number(work.data));
  else database.onWork(ctx, state, work);
  // A synchronous write does not wait for the next shipment.
  if (work.name === 'write' && ctx.params.waitsFor === 'all') shipAll(ctx, state);
  follow(ctx, state);
}

function onTimer(ctx: RegionContext, state: RegionState, timer: Timer): void {
  const { durable } = state;
  const { keepsBackups, backupEveryMs, hasWitness, witness, renewEveryMs } = ctx.params;
  if (timer.name === GROWING) resize(ctx, state);
  else if (timer.name === COMMIT_WAIT) acknowledge(ctx, state);
  else if (timer.name === EXCHANGING) {
    countDeleted(state);
    onExchangeTimer(ctx, state, timer);
  } else if (timer.name === 'backup') {
    durable.backups = keepsBackups ? [...durable.backups, backUp(durable.store)].slice(-BACKUPS_KEPT) : [];
    ctx.repeatTimer(timer, backupEveryMs * US_PER_MS);
  } else if (timer.name !== 'renew') database.onTimer(ctx, state, timer);
  else {
    countDeleted(state);
    if (!hasWitness) decideAlone(ctx, state);
    else if (state.role !== 'replica') renew(ctx, state);
    else if (witness !== '') ctx.call(witness, 'who', null, { policies: WITNESS, control: true });
    ctx.repeatTimer(timer, renewEveryMs * US_PER_MS);
  }
  follow(ctx, state);
}

/** Without a witness, a region cannot tell a region that is down from a link that is cut. */
function decideAlone(ctx: RegionContext, state: RegionState): void {
  if (state.role !== 'replica') {
    state.heardAtUs = ctx.nowUs;
    extendLease(ctx, state, ctx.clockUs() + OWN_LEASE_US);
    become(ctx, state, { type: 'renewed' });
  } else if (ctx.nowUs - state.heardAtUs > SILENCE_US + ctx.params.shipEveryMs * US_PER_MS) {
    // Each region has terms of its own, since the log allows only one primary in a term.
    const places = ctx.places(ctx.params.group);
    const round = Math.floor((state.durable.term - 1) / Math.max(1, places.length)) * places.length;
    const own = round + places.indexOf(ctx.id) + 1;
    const term = own > state.durable.term ? own : own + places.length;
    if (places.includes(ctx.id)) takeOver(ctx, state, { term, leaseUs: OWN_LEASE_US, lostAtUs: ctx.nowUs });
  }
}

function onOutcome(ctx: RegionContext, state: RegionState, end: Ended<ReplicationMessages>): void {
  if (end.type === 'write') {
    // Only the leader acknowledges a write. The standby passes its verdict on, without the place in the log.
    const message = end.data as ClientRequest;
    const stamp = stampOf(end.answer);
    if (stamp !== null) confirm(ctx, state, message, stamp);
    else refuse(ctx, state, message, isGood(end.status) ? 'completed' : 'failed');
  } else if (end.type === 'who') {
    // A region learns of its own promotion from the witness's order, and not from this answer.
    if (isAnswered(end) && othersOf(ctx).includes(end.answer.primary)) hearOf(ctx, state, end.answer);
  } else if (ctx.params.hasWitness) noteRenewal(ctx, state, end);
  follow(ctx, state);
}

function noteMeaning(note: Received<ReplicationMessages>): NoteMeaning {
  if (note.type === 'regionWrites') return note.body.writes.length > 0 ? 'news' : 'beat';
  if (note.type === 'regionHas') return 'answer';
  return note.type === 'regionStatus' || note.type === 'regionLost' ? 'news' : database.noteMeaning(note);
}

export const kind = defineNodeKind({
  kind: REGION,
  data: { store: 'together' },
  title: 'Region',
  glyph: 'database',
  policies: [timeoutPolicy],
  params: regionParams,
  metrics: regionMetrics,
  runMetrics: replicaRunMetrics,
  sample: showRows,
  boot: (ctx: RegionContext) => start(ctx, null),
  restart: (ctx, kept) => start(ctx, kept as RegionState['durable']),
  expects: { received: { read: 'key', write: 'key' }, answers: { who: 'term' } },
  onMessage,
  onTimer,
  onWork,
  onOutcome,
  onParams: (ctx, state) => {
    database.onParams(ctx, state);
    follow(ctx, state);
  },
  onMembers: (ctx, state) => {
    if (hasPrimary(ctx.params)) database.onMembers(ctx, state);
  },
  actions,
  face,
  tells,
  inspect: (state, params, clockUs) => ({
    servers: state.servers,
    backups: state.durable.backups.map(({ rows }) => rows.length),
    database: inspect(state, params, clockUs),
  }),
  machines,
  pictures: [log, member],
  noteMeaning,
  roots: ['renew', 'ship', 'backup', EXCHANGING],
  steps: {
    messages: MESSAGE_NAMES,
    events: {
      ...REPLICA_EVENTS,
      [SERVING]: '{me} finishes its work on a request',
      grow: '{me} has changed the number of its servers',
      commitWait: '{me} has waited out the uncertainty of its clock',
      exchange: 'it is time for {me} to send its writes to the other regions',
      backup: 'it is time for {me} to make a backup',
    },
  },
});
