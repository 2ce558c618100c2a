/** The connections of a gateway. Handshakes are done one after the other, each with a login, and only so many may wait. */
import { US_PER_S, type Asked, type ReceivedNote } from '../../../kernel/index';
import type { ChatMessages } from '../messages';
import { reportOnline, tellCrowd } from './presence';
import type { Connection, GatewayContext, GatewayState, Handshakes } from './state';

/** A connection without a heartbeat ends after this time. */
const SILENCE_US = 4 * US_PER_S;
/** So many handshakes of a crowd are one piece of work. */
const AT_ONCE = 50;

function keyOf({ from, body }: Asked<ChatMessages, 'connect' | 'catchUp' | 'post'>): string {
  return `${from}/${body.device}`;
}

export function openCount({ devices, crowds }: GatewayState): number {
  return [...crowds.values()].reduce((sum, { open }) => sum + open, devices.size);
}

/** The connection on which a question came. Without one, the question is rejected. */
export function connectionOf(
  ctx: GatewayContext,
  state: GatewayState,
  asked: Asked<ChatMessages, 'catchUp' | 'post'>,
): Connection | undefined {
  const connection = state.devices.get(keyOf(asked));
  if (connection) {
    connection.heardAtUs = ctx.nowUs;
    reportOnline(ctx, connection);
  } else ctx.reply(asked, 'rejected');
  return connection;
}

/**
 * Only so many connections can wait for their handshake. Returns how many of the new ones are accepted.
 * @shown gets {arriving} connection attempt|attempts
 * @value accepted: {$} accepted, {arriving - $} rejected
 * @decides Math.min(
 */
// prettier-ignore
function acceptConnections(
  arriving: number, waiting: number, maxBacklog: number,
): number {
  // A handshake with a login is slow. In a longer queue, clients
  // would only wait, so the rest is rejected and tries again.
  const free = Math.max(0, maxBacklog - waiting);
  const accepted = Math.min(arriving, free);
  return accepted;
}

/** @returns how many of the clients get a place to wait */
function admit(ctx: GatewayContext, state: GatewayState, clients: number): number {
  const taken = acceptConnections(clients, state.waiting, ctx.params.backlog);
  ctx.count('arrivals', clients);
  ctx.count('refused', clients - taken);
  if (taken < clients) [state.refusedAtUs, state.isRefusing] = [ctx.nowUs, true];
  return taken;
}

function enqueue(ctx: GatewayContext, state: GatewayState, handshakes: Handshakes): void {
  state.waiting += handshakes.clients;
  if (state.handshakes.push(handshakes) === 1) workOn(ctx, handshakes);
}

function workOn(ctx: GatewayContext, { clients }: Handshakes): void {
  ctx.work('handshake', Math.round((clients * US_PER_S) / ctx.params.handshakesPerSec));
}

export function connectDevice(
  ctx: GatewayContext,
  state: GatewayState,
  asked: Asked<ChatMessages, 'connect'>,
): void {
  if (admit(ctx, state, 1) === 0) ctx.reply(asked, 'rejected');
  else enqueue(ctx, state, { clients: 1, asked });
}

export function connectCrowd(
  ctx: GatewayContext,
  state: GatewayState,
  asked: Asked<ChatMessages, 'connectMany'>,
): void {
  const { clients, round } = asked.body;
  const known = state.crowds.get(asked.from);
  if (!known || known.round < round)
    state.crowds.set(asked.from, { round, open: 0, told: 0, heardAtUs: ctx.nowUs });
  const taken = admit(ctx, state, clients);
  for (let left = taken; left > 0; left -= AT_ONCE)
    enqueue(ctx, state, { clients: Math.min(left, AT_ONCE), asked: null, crowd: asked.from, round });
  ctx.reply(asked, 'completed', { taken });
}

export function adoptCrowd(
  ctx: GatewayContext,
  state: GatewayState,
  { from, body }: ReceivedNote<ChatMessages, 'connected'>,
): void {
  state.crowds.set(from, { round: body.round, open: body.clients, told: body.clients, heardAtUs: ctx.nowUs });
  ctx.gauge('connections', openCount(state));
}

export function answerCrowd(
  ctx: GatewayContext,
  state: GatewayState,
  { from, body: { round } }: ReceivedNote<ChatMessages, 'stillThere'>,
): void {
  const known = state.crowds.get(from);
  if (known?.round !== round) {
    ctx.send(from, 'unknown', { round });
    return;
  }
  known.heardAtUs = ctx.nowUs;
  tellCrowd(ctx, from, known, false);
}

export function onHandshakes(ctx: GatewayContext, state: GatewayState): void {
  const [done] = state.handshakes.splice(0, 1);
  if (state.handshakes.length > 0) workOn(ctx, state.handshakes[0]);
  const { users, loginRows } = ctx.params;
  const login = { key: 0, count: done.clients * loginRows };
  if (users === '') onLogin(ctx, state, done, true);
  else ctx.call(users, 'read', login, { policies: 'server', data: done });
}

/** After a failed login a device is refused. Clients of a crowd keep their place, and begin again. */
export function onLogin(ctx: GatewayContext, state: GatewayState, done: Handshakes, isIn: boolean): void {
  state.waiting -= done.clients;
  if (isIn) ctx.count('rowsRead', done.clients * ctx.params.loginRows);
  else ctx.count('loginsFailed', done.clients);
  if (done.asked) {
    const { from: node, body } = done.asked;
    const connection = { node, device: body.device, room: body.room, heardAtUs: ctx.nowUs, reportAtUs: 0 };
    if (isIn) state.devices.set(keyOf(done.asked), connection);
    ctx.reply(done.asked, isIn ? 'completed' : 'rejected');
    return;
  }
  const known = state.crowds.get(done.crowd);
  if (known?.round !== done.round) return;
  if (isIn) {
    known.open += done.clients;
    tellCrowd(ctx, done.crowd, known, !ctx.params.gathersPresence);
  } else enqueue(ctx, state, done);
}

export function sweep(ctx: GatewayContext, state: GatewayState): void {
  for (const all of [state.devices, state.crowds])
    for (const [key, { heardAtUs }] of all) if (ctx.nowUs - heardAtUs > SILENCE_US) all.delete(key);
  ctx.gauge('connections', openCount(state));
  if (ctx.nowUs - state.refusedAtUs > 2 * US_PER_S) state.isRefusing = false;
}

/** A node has closed all its connections. */
export function forget(ctx: GatewayContext, state: GatewayState, from: string): void {
  for (const [key, { node }] of state.devices) if (node === from) state.devices.delete(key);
  state.crowds.delete(from);
  ctx.gauge('connections', openCount(state));
}

/** Tells everybody that their connections end. */
export function closeAll(ctx: GatewayContext, { devices, crowds }: GatewayState): void {
  const nodes = new Set([...[...devices.values()].map(({ node }) => node), ...crowds.keys()]);
  for (const node of nodes) ctx.send(node, 'closed');
}
