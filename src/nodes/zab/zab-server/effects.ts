/** Carries out the effects of the pattern. */
import { DEFAULT_BYTES, US_PER_MS, type Timer } from '../../../kernel/index';
import {
  changeAt,
  epochOf,
  lengthOf,
  handle,
  type Answer,
  type Effect,
  type ZabEvent,
  type ZabMessage,
} from '../../../patterns/zab/index';
import { compareEntry } from '../../toolkit/conflicts';
import { counted } from '../../wording/phrases';
import { noteReign } from '../../toolkit/elections';
import { recordGrowth } from '../../toolkit/replica-lag';
import { trackUserEntries, type LogReader } from '../../toolkit/user-entries';
import type { ZabContext, ZabNodeState } from './state';
import { caseOf, tellSteps } from './steps';
import { votersOf } from './votes';

/** Size of a change, or of a key in a snapshot. */
const CHANGE_BYTES = 100;

const LOG: LogReader<ZabNodeState> = {
  newest: ({ memory }) => [lengthOf(memory)],
  sessionAt: ({ memory }, index) => changeAt(memory, index)?.session,
  positionAt: ({ memory }, index) => caseOf(changeAt(memory, index)?.zxid ?? 0),
  dropReason: 'syncs its log with the new leader',
  hasApplied: ({ store }, session) => store.sessions.has(session),
};

/** Gives an event to the server. `fired` is the timer that caused the event. */
export function happen(
  ctx: ZabContext,
  state: ZabNodeState,
  event: ZabEvent,
  fired: Timer | null = null,
): void {
  if (ctx.isStepping) state.facts = [];
  handleWithWrites(ctx, state, event, fired);
  trackUserEntries(ctx, state, LOG);
  const { facts } = state;
  if (!facts) return;
  state.facts = null;
  tellSteps(ctx, { server: state, facts, isTimeout: fired !== null });
}

/** A disk that takes no time writes within the same event. */
function handleWithWrites(ctx: ZabContext, state: ZabNodeState, event: ZabEvent, fired: Timer | null): void {
  const { delivered } = state;
  const counter = state.leading?.counter;
  const stored = lengthOf(state.memory);
  const effects = handle(state, event);
  for (let index = stored + 1; index <= lengthOf(state.memory); index++) {
    const change = changeAt(state.memory, index);
    if (change) compareEntry(ctx, index, change.zxid, epochOf(change.zxid));
  }
  if (lengthOf(state.memory) > stored) recordGrowth(state.growth, ctx.nowUs, stored);
  let writesAtOnce = false;
  for (const effect of effects) {
    if (effect.type !== 'write') carryOut(ctx, state, effect, fired);
    else if (ctx.params.diskMs > 0) ctx.work('disk', ctx.params.diskMs * US_PER_MS);
    else writesAtOnce = true;
  }
  if (state.delivered !== delivered) ctx.gauge('delivered', state.delivered);
  if (state.delivered !== delivered || state.leading?.counter !== counter) ctx.stateChanged();
  if (writesAtOnce) handleWithWrites(ctx, state, { type: 'written' }, null);
}

function carryOut(
  ctx: ZabContext,
  state: ZabNodeState,
  effect: Exclude<Effect, { type: 'write' }>,
  fired: Timer | null,
): void {
  switch (effect.type) {
    case 'send':
      send(ctx, effect.to, effect.message);
      break;
    case 'respond':
      answer(ctx, state, effect.token, effect.answer);
      break;
    case 'setTimer':
      setTimer(ctx, state, effect, fired);
      break;
    case 'stopSettling':
      ctx.cancelTimer(state.settling);
      break;
    case 'role':
      changeRole(ctx, state, effect);
      break;
    case 'truncated':
      ctx.count('truncated', effect.changes);
      ctx.log(
        `${ctx.id} drops ${effect.changes === 1 ? 'a transaction' : counted(effect.changes, 'transaction')} that its new leader does not have`,
      );
      break;
    case 'gap':
      ctx.count('gaps');
      ctx.log(`${ctx.id} misses a message from ${effect.from} and closes the connection`, { detail: true });
  }
}

function send(ctx: ZabContext, to: string, message: ZabMessage): void {
  const { kind } = message;
  let bytes = DEFAULT_BYTES;
  if (kind === 'newLeader') {
    const { snapshot, changes } = message.difference;
    bytes += CHANGE_BYTES * (changes.length + (snapshot?.store.values.size ?? 0));
    ctx.count(snapshot ? 'snapshotsSent' : 'differencesSent');
  } else if (kind === 'proposal' || kind === 'ack' || kind === 'commit') ctx.count('broadcastMessages');
  ctx.count('serverMessages');
  ctx.send(to, kind, message, bytes);
}

function setTimer(
  ctx: ZabContext,
  state: ZabNodeState,
  { timer, afterUs }: Extract<Effect, { type: 'setTimer' }>,
  fired: Timer | null,
): void {
  if (timer === 'settle') {
    state.settling = ctx.setTimer(timer, afterUs);
    return;
  }
  state.timerUs = afterUs;
  if (state.timerName === timer && ctx.restartTimer(state.timer, afterUs)) return;
  ctx.cancelTimer(state.timer);
  state.timerName = timer;
  state.timer = fired?.name === timer ? ctx.repeatTimer(fired, afterUs) : ctx.setTimer(timer, afterUs);
}

function changeRole(
  ctx: ZabContext,
  state: ZabNodeState,
  { change, epoch }: Extract<Effect, { type: 'role' }>,
): void {
  state.lastChange = ctx.changeState(change, '', epoch);
  if (change.from === change.to) return;
  state.sinceUs = ctx.nowUs;
  ctx.gauge('epoch', epoch);
  if (change.to === 'looking') ctx.count('elections');
  if (change.to !== 'leader') return;
  ctx.count('leaders');
  noteReign(ctx.observer, state.id, { epoch, voters: votersOf(state) });
  ctx.stateChanged();
}

function answer(ctx: ZabContext, state: ZabNodeState, token: number, told: Answer): void {
  const asked = state.asked.get(token);
  if (asked === undefined) return;
  state.asked.delete(token);
  const { message, arrivedUs } = asked;
  if (told.outcome === 'done') {
    const { ok, value } = told.result;
    if (message.type !== 'read') ctx.observe('writeMs', (ctx.nowUs - arrivedUs) / US_PER_MS);
    ctx.reply(message, 'completed', { ok, value, index: told.zxid, leader: state.vote.leader });
    return;
  }
  if (told.outcome === 'behind') ctx.count('clientsAhead');
  ctx.reply(message, told.outcome === 'unknown' ? 'failed' : 'rejected', {
    ok: false,
    value: null,
    index: 0,
    leader: '',
  });
}
