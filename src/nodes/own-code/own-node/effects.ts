/** Carries out in the engine what a guest has done. */
import { appendToLog, CANCEL, US_PER_MS, type Context } from '../../../kernel/index';
import type { Effect } from '../guest/effects';
import { GuestStopped, LIMITS, pastLimit, shortened, stoppedBy } from '../guest/limits';
import { isLongerThan } from '../guest/program';
import { CLIENTS, envelope } from '../messages';
import { distinctWarnings } from '../warnings';
import { TO_ITSELF, type OwnState, type OwnTimer } from './state';

type Ctx = Omit<Context, 'params'>;
const PRINTED_KEPT = 50;
const DROPPED_KEPT = 20;

/** @throws GuestStopped */
export function carryOut(ctx: Ctx, state: OwnState, effect: Effect): void {
  const { timers, durable } = state;
  const { line } = effect;
  switch (effect.does) {
    case 'send':
      send(ctx, state, effect);
      break;
    case 'set timer': {
      const { id, ms, name } = effect;
      timers.set(id, ctx.setTimer(name, ms * US_PER_MS, { $shared: true, id, ms, line } satisfies OwnTimer));
      break;
    }
    case 'clear timer': {
      const handle = timers.get(effect.id);
      if (handle !== undefined) ctx.cancelTimer(handle);
      timers.delete(effect.id);
      break;
    }
    case 'store':
      store(ctx, state, effect);
      break;
    case 'claim':
      state.claims.push({ about: effect.about, value: effect.value, line });
      ctx.stateChanged();
      break;
    case 'print':
      ctx.log(effect.text);
      if (durable.printed.push({ $shared: true, atUs: ctx.nowUs, text: effect.text }) > PRINTED_KEPT)
        durable.printed.shift();
      break;
    case 'drop error':
      noteDropped(ctx, state, effect);
      break;
    case 'warn':
      durable.warnings = distinctWarnings([
        ...durable.warnings,
        { line, topic: effect.topic, text: effect.text },
      ]);
      break;
    case 'take role':
      if (effect.text === state.role) break;
      ctx.changeState({
        event: 'role',
        from: state.role || 'no role',
        to: effect.text || 'no role',
        guard: '',
        refused: [],
      });
      state.role = effect.text;
      break;
    case 'fail':
      throw stoppedBy(effect.text, line);
  }
}

function store(ctx: Ctx, { durable }: OwnState, { key, value, line }: Effect & { does: 'store' }): void {
  const [event, atUs, before] = [ctx.observer.events, ctx.nowUs, durable.disk.get(key) ?? ''];
  appendToLog(durable.writes, { $shared: true, event, atUs, line, key, before, after: value });
  durable.wroteUs = atUs;
  if (before !== '' && before !== value) durable.overwroteIn = event;
  if (value === '') durable.disk.delete(key);
  else durable.disk.set(key, value);
}

function noteDropped(ctx: Ctx, { durable }: OwnState, effect: Effect & { does: 'drop error' }): void {
  const { line, text, code, isAwaited } = effect;
  if (durable.dropped.push({ $shared: true, atUs: ctx.nowUs, line, text, code, isAwaited }) > DROPPED_KEPT)
    durable.dropped.shift();
}

function send(ctx: Ctx, state: OwnState, effect: Effect & { does: 'send' }): void {
  const { to, type, body, line, site, caller } = effect;
  if (isLongerThan(body, LIMITS.messageBytes)) throw pastLimit('messageBytes', line);
  const isNode = to !== CLIENTS && ctx.places(to)[0] === to;
  if (!isNode && !(/^c\d{1,9}$/.test(to) && ctx.kindOf(CLIENTS) !== '')) {
    const name = JSON.stringify(shortened(to, LIMITS.nameLength));
    const advice = /^\w+-(kv|tso)$/.test(to)
      ? 'A store joins when the code has its name in quotes, unless it would do the exercise.'
      : 'node.ids has all names.';
    throw new GuestStopped(`sent a message to ${name}, and there is no such node. ${advice}`, line);
  }
  const note = envelope(`{"src":"${ctx.id}","dest":"${to}","body":${body}}`, line, site, caller);
  if (to === ctx.id) ctx.setTimer(TO_ITSELF, 1, note);
  else ctx.send(isNode ? to : CLIENTS, typeOnWire(type), note, note.json.length);
  if (!isNode) return;
  state.durable.sent++;
  if (to === ctx.id) state.durable.sentToItself++;
  ctx.count('messages');
}

/** The kernel has messages of its own by two names. The receiver's code reads the type from the JSON. */
function typeOnWire(type: string): string {
  return type === CANCEL || type === 'probe' ? `${type}_` : shortened(type, LIMITS.nameLength);
}
