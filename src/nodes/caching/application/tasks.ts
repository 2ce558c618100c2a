/** The steps of each task, by the recipe of its strategy. */
import { isGood, US_PER_MS } from '../../../kernel/index';
import type { Ended, Question, Questions, Received } from '../../../kernel/index';
import { joinFlight, endFlight } from '../../../patterns/cache-refresh/index';
import {
  nextStep,
  type CachingStrategy,
  type Progress,
  type CacheStep,
  type StepResult,
} from '../../../patterns/caching-strategies/index';
import type { CacheMessages, GetBody } from '../messages';
import { explainStep } from './explain';
import { beginLoad, endLoad } from './loads';
import type { ApplicationContext, ApplicationState, Reason, Task } from './state';

/** Keys of policies: for calls to the cache, to the database, and to a cache that may ask the database. */
export type Callee = 'cache' | 'database' | 'through';

/** A task before its first step. */
function taskOf(reason: Reason, key: number, strategy: CachingStrategy): Task {
  return {
    reason,
    message: null,
    op: 'read',
    key,
    writes: 0,
    strategy,
    step: 'respond',
    status: 'completed',
    value: 0,
    version: 0,
    missing: false,
    token: 0,
    loadMs: 0,
    locks: false,
    heldUpSinceUs: -1,
    leads: false,
  };
}

/** Starts a task for a request, or lets the request wait for another one of the same key. */
export function begin(
  ctx: ApplicationContext,
  state: ApplicationState,
  message: Received<CacheMessages>,
): void {
  if ((message.type !== 'read' && message.type !== 'write') || 'batch' in message.body) {
    ctx.reply(message, 'failed');
    return;
  }
  const { type: op, body } = message;
  const { key } = body;
  const { strategy, loading } = ctx.params;
  const leads = op === 'read' && strategy === 'cacheAside' && loading === 'singleFlight';
  if (leads && joinFlight(state.flights, key, message) === 'wait') {
    state.sharing++;
    ctx.explain?.(
      message.request,
      'coalesced',
      `{${ctx.id}} is already fetching key ${key} for another reader, so this read waits for that result.`,
    );
    showProgress(ctx, state);
    return;
  }
  const task = taskOf('request', key, strategy);
  task.message = message;
  task.op = op;
  task.writes = 'value' in body ? body.value : 0;
  task.leads = leads;
  start(ctx, state, task, FROM_THE_START);
}

type Done = Omit<Progress, 'op'>;
const FROM_THE_START: Done = { last: null, ended: null };

function start(ctx: ApplicationContext, state: ApplicationState, task: Task, done: Done): void {
  const id = ++state.started;
  state.tasks.set(id, task);
  showProgress(ctx, state);
  goOn(ctx, state, id, task, done);
}

function showProgress(ctx: ApplicationContext, state: ApplicationState): void {
  ctx.gauge('inProgress', state.tasks.size + state.sharing);
}

/** Does the next step of the recipe. */
function goOn(ctx: ApplicationContext, state: ApplicationState, id: number, task: Task, done: Done): void {
  task.step = nextStep(task.strategy, { op: task.op, ...done }, ctx.params);
  if (ctx.explain) explainStep(ctx, task, done);
  if (task.step === 'respond') {
    end(ctx, state, id, task);
    return;
  }
  if (task.step === 'readDatabase') beginLoad(ctx, state, task.key);
  const waits = task.step !== 'startCacheFill';
  callFor(ctx, task, task.step, waits ? id : NOBODY);
  if (waits) return;
  task.locks = false;
  goOn(ctx, state, id, task, { last: task.step, ended: 'ok' });
}

/** The data of a call whose end the application ignores, such as a fill. */
const NOBODY = -1;

/** Makes the call for a step. */
function callFor(
  ctx: ApplicationContext,
  task: Task,
  step: Exclude<CacheStep, 'respond'>,
  data: number,
): void {
  const { strategy, key, value, version, writes } = task;
  const { cache, database, fillRule: rule } = ctx.params;
  const ask = <T extends Questions<CacheMessages>>(
    callee: Callee,
    type: T,
    body: Question<CacheMessages, T>,
  ): void => {
    const serving = task.message ?? undefined;
    ctx.call(callee === 'database' ? database : cache, type, body, { policies: callee, serving, data });
  };
  switch (step) {
    case 'getFromCache':
      ask('cache', 'get', { key, rule, ...lockWish(ctx, task) });
      break;
    case 'readDatabase':
      ask('database', 'read', { key });
      break;
    case 'writeDatabase':
      ask('database', 'write', { key, value: writes });
      break;
    case 'deleteFromCache':
      ask('cache', 'delete', { key });
      break;
    case 'startCacheFill': {
      const { token, loadMs, missing, locks: unlocks } = task;
      ask('cache', 'set', { key, value, version, token, rule, loadMs, missing, unlocks });
      break;
    }
    case 'updateCache':
      // A writer has no lease, so the strictest rule for its value is a newer version.
      ask('cache', 'set', { key, value: writes, version, rule: rule === 'ifNewer' ? 'ifNewer' : 'always' });
      break;
    case 'readThrough':
      ask('through', step, { key, refreshAhead: strategy === 'refreshAhead' });
      break;
    default:
      ask('through', step, { key, value: writes });
  }
}

/** Tells whether a task locks its key before it loads the key. The warm-up always does, so that servers share the work. */
function usesLock({ params }: ApplicationContext, { reason }: Task): boolean {
  return params.loading === 'lock' || reason === 'warmUp';
}

/** The fields about locks in a `get`. */
function lockWish(ctx: ApplicationContext, task: Task): Pick<GetBody, 'lockMs' | 'looksFirst'> {
  const { params } = ctx;
  if (!usesLock(ctx, task)) return {};
  return params.looksThenLocks ? { lockMs: params.lockMs, looksFirst: true } : { lockMs: params.lockMs };
}

/** Ends a task, and answers the requests that wait for it. */
function end(ctx: ApplicationContext, state: ApplicationState, id: number, task: Task): void {
  const { reason, message, key, status, value, version } = task;
  state.tasks.delete(id);
  const others = task.leads ? endFlight(state.flights, key) : [];
  state.sharing -= others.length;
  showProgress(ctx, state);
  if (task.locks) tellCache(ctx, 'unlock', key);
  if (reason === 'renewal') state.renewing.delete(key);
  if (reason === 'warmUp') warmNext(ctx, state);
  if (message === null) return;
  for (const one of [message, ...others]) {
    const tookMs = (ctx.nowUs - one.sentAtUs) / US_PER_MS;
    ctx.observe(task.op === 'write' ? 'writeTimeMs' : 'readTimeMs', tookMs);
    ctx.reply(one, status, isGood(status) ? { value, version } : null);
  }
}

function tellCache(ctx: ApplicationContext, type: 'lock' | 'unlock', key: number): void {
  const { cache, lockMs } = ctx.params;
  ctx.call(cache, type, { key, lockMs }, { policies: 'cache', data: NOBODY });
}

/** Steps that cannot fail a request: without the cache, a read goes to the database, and a write leaves the old copy. */
const HELPING: readonly CacheStep[] = ['getFromCache', 'deleteFromCache', 'updateCache'];

type CallEnd = Ended<CacheMessages>;

/** The call for a step has ended. */
export function onOutcome(ctx: ApplicationContext, state: ApplicationState, call: CallEnd): void {
  const id = Number(call.data);
  const task = state.tasks.get(id);
  if (!task) return;
  if (task.step === 'readDatabase') endLoad(state, task.key);
  noteAnswer(ctx, task, call);
  let ended = endOf(call);
  if (call.type === 'get' && isGood(call.status)) {
    const { hit = false, locked = false, renews = false } = call.answer ?? {};
    if (locked) {
      holdUp(ctx, state, id, task);
      return;
    }
    if (!hit) {
      ended = 'miss';
      takeLock(ctx, task);
    } else if (renews) renew(ctx, state, task);
  }
  if (!HELPING.includes(task.step)) task.status = call.status;
  goOn(ctx, state, id, task, { last: task.step, ended });
}

/** Keeps the value, the version and the lease of an answer for the next steps. */
function noteAnswer(ctx: ApplicationContext, task: Task, call: CallEnd): void {
  const { type, answer } = call;
  if (answer !== null && 'version' in answer && answer.version !== undefined) {
    task.value = answer.value ?? 0;
    task.version = answer.version;
  }
  if (type === 'get') task.token = call.answer?.token ?? task.token;
  if (type !== 'read') return;
  task.loadMs = (ctx.nowUs - call.startedAtUs) / US_PER_MS;
  task.missing = call.answer?.missing === true;
}

/** The end of a call, as the recipe sees it. */
function endOf({ status, by }: Pick<CallEnd, 'status' | 'by'>): StepResult {
  if (isGood(status)) return 'ok';
  return status === 'timedOut' || by === 'reset' ? 'unknown' : 'failed';
}

/** Takes the lock for a load. The cache has locked the key with the miss, unless the task has only looked. */
function takeLock(ctx: ApplicationContext, task: Task): void {
  if (!usesLock(ctx, task)) return;
  task.locks = true;
  if (ctx.params.looksThenLocks) tellCache(ctx, 'lock', task.key);
}

/** Another task loads the key: looks into the cache again later, for at most the timeout of the database. */
function holdUp(ctx: ApplicationContext, state: ApplicationState, id: number, task: Task): void {
  const { databaseTimeoutMs, askAgainMs } = ctx.params;
  if (task.heldUpSinceUs < 0) task.heldUpSinceUs = ctx.nowUs;
  const isPatient = ctx.nowUs - task.heldUpSinceUs < databaseTimeoutMs * US_PER_MS;
  if (isPatient && task.reason === 'request') {
    ctx.explain?.(
      task.message?.request ?? 0,
      'locked',
      `{${ctx.id}} leaves the load to the lock holder, and looks again in ${askAgainMs} ms.`,
    );
    ctx.setTimer('askAgain', askAgainMs * US_PER_MS, id);
    return;
  }
  if (task.message)
    ctx.explain?.(
      task.message.request,
      'gives up',
      `{${ctx.id}} gives up: the lock holder has not filled the cache within ${databaseTimeoutMs} ms.`,
    );
  task.status = 'timedOut';
  end(ctx, state, id, task);
}

/** Looks into the cache again. */
export function askAgain(ctx: ApplicationContext, state: ApplicationState, id: number): void {
  const task = state.tasks.get(id);
  if (task) goOn(ctx, state, id, task, FROM_THE_START);
}

/** Loads a key again while the cache serves its copy, unless this server already does. */
function renew(ctx: ApplicationContext, state: ApplicationState, { key, token, strategy }: Task): void {
  if (ctx.params.loading === 'singleFlight') {
    if (state.renewing.has(key)) return;
    state.renewing.add(key);
  }
  const renewal = taskOf('renewal', key, strategy);
  renewal.token = token;
  takeLock(ctx, renewal);
  start(ctx, state, renewal, { last: 'getFromCache', ended: 'miss' });
}

/** The number of keys that one server loads at the same time during the warm-up. */
const WARMED_AT_ONCE = 4;

/** Loads the most popular keys before clients ask for them. A key that another server is loading is left out. */
export function warmUp(ctx: ApplicationContext, state: ApplicationState): void {
  const { warmKeys } = ctx.params;
  if (warmKeys === 0) return;
  state.warming = { next: 0, left: warmKeys };
  for (let i = 0; i < WARMED_AT_ONCE; i++) warmNext(ctx, state);
}

/**
 * Cache warming: a server that has started loads the most popular keys. The end of each load starts the next.
 * @shown looks for the next key to preload
 */
// prettier-ignore
function warmNext(
  ctx: ApplicationContext, state: ApplicationState,
): void {
  const { warming } = state;
  const { warmKeys } = ctx.params;
  if (warming.left === 0 || warmKeys === 0) return;

  // Keys are numbered by popularity.
  const key = warming.next % warmKeys;
  warming.next = key + 1;
  warming.left--;

  // A read that no client waits for. It skips a key that is cached
  // or that another server has locked, so servers share the work.
  const task = taskOf('warmUp', key, 'cacheAside');
  start(ctx, state, task, FROM_THE_START);
}
