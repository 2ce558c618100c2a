/** The storage to which scheduled jobs write their results. Any other request reads results. */
import { counter, defineNode, gauge, histogram, onOff, US_PER_S, withHarm } from '../../../kernel/index';
import type { Context, Received } from '../../../kernel/index';
import { admitRead, takeWrite } from '../../../patterns/lease/index';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { workerPool } from '../../toolkit/traits/worker-pool';
import { RESULT_STORAGE } from '../kinds';
import type { LastRun, ResultMessages, Run } from '../messages';
import { advanceCurrent, effectsOf, objectOf, slotOf } from './results';
import type { Outcome, ResultStorageState } from './state';

const storageParams = {
  ...stationParams,
  workers: { ...stationParams.workers, default: 8 },
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 5 },
  ignoresTokens: onOff({
    title: 'Ignore fencing tokens',
    help: 'The storage accepts a run from a stale leader, although a newer leader has taken that run over.',
    default: false,
    breaks: 'a leader that was paused gets a run committed twice',
  }),
};

type StorageContext = Context<typeof storageParams, ResultMessages>;

type Disk = ResultStorageState['durable'];

/** Some jobs are due each minute, and a run that is on time takes less than another. */
export const STALE_MIN = 2;

function record(ctx: StorageContext, disk: Disk, { job, due }: Run | LastRun, fate: Outcome): void {
  disk.latest = { number: (disk.latest?.number ?? 0) + 1, job, due, fate };
  ctx.stateChanged();
}

/** The question raises the fence, so that no earlier launch can take effect after the answer. */
function find({ params }: StorageContext, disk: Disk, run: Run): boolean {
  const slot = slotOf(disk.results, run.job, run.due);
  if (slot === null) return false;
  const object = objectOf(slot, run.runName);
  admitRead(object, run.token, { ...params, readsDoNotCount: false });
  return object.version > 0;
}

/** [SJ11] A run that is replaced does not go on: its worker may finish, but without an effect. */
function isGoing(ctx: StorageContext, disk: Disk, last: LastRun): boolean {
  const slot = slotOf(disk.results, last.job, last.due);
  if (slot === null || slot.isReplaced || effectsOf(slot) > 0) return false;
  if (!last.replaces) return true;
  slot.isReplaced = true;
  ctx.count('replaced');
  record(ctx, disk, last, 'replaced');
  return false;
}

/** One launch has one token. So a message that the queue delivers again is known by its token. */
function book(ctx: StorageContext, disk: Disk, run: Run): { repeated: boolean; times: number } {
  const slot = slotOf(disk.results, run.job, run.due);
  if (slot?.isReplaced) return { repeated: true, times: 0 };
  const write = { id: String(run.token), value: 0, basedOn: null, token: run.token };
  const rules = { ...ctx.params, readsDoNotCount: false };
  const written = slot === null ? 'refused' : takeWrite(objectOf(slot, run.runName), write, rules);
  // Only an observer can count this: the storage itself tells runs apart by their names.
  const times = effectsOf(slot);
  if (written === 'repeated') ctx.count('repeats');
  else
    record(
      ctx,
      disk,
      run,
      written === 'refused' ? refuse(ctx, disk, run) : takeEffect(ctx, disk, run, times),
    );
  return { repeated: written !== 'taken', times };
}

function ageMinOf({ newestUs }: Disk, nowUs: number): number {
  return Math.max(0, nowUs - newestUs) / US_PER_S;
}

function read(ctx: StorageContext, state: ResultStorageState): void {
  state.readAgeMin = ageMinOf(state.durable, ctx.nowUs);
  state.readAtUs = ctx.nowUs;
  ctx.gauge('ageMin', state.readAgeMin);
  if (state.readAgeMin >= STALE_MIN) ctx.count('staleReads');
}

function refuse(ctx: StorageContext, disk: Disk, run: Run): 'refused' {
  disk.refused++;
  ctx.count('fencedOff');
  ctx.log(`${run.runName}: the launch with token ${run.token} is stale, and is rejected`);
  return 'refused';
}

function takeEffect(ctx: StorageContext, disk: Disk, run: Run, times: number): Outcome {
  const delayMin = Math.max(0, ctx.nowUs - run.dueAtUs) / US_PER_S;
  disk.effects++;
  disk.newestUs = advanceCurrent(disk.currentUs, run);
  ctx.count('effects');
  ctx.observe('delayMin', delayMin);
  ctx.observer.waited(ctx.id, ctx.nowUs - run.dueAtUs);
  if (times > 1) {
    disk.doubles++;
    ctx.count('doubles');
    ctx.log(`${run.runName} was committed again`);
    return 'double';
  }
  if (delayMin < 1) return 'onTime';
  ctx.count('late');
  return 'late';
}

function isRun(body: unknown): body is Run {
  return typeof body === 'object' && body !== null && 'runName' in body;
}

function answer(ctx: StorageContext, state: ResultStorageState, message: Received<ResultMessages>): void {
  const { durable } = state;
  if (message.type === 'findRun')
    ctx.reply(message, 'completed', { tookEffect: find(ctx, durable, message.body) });
  else if (message.type === 'lastRun')
    ctx.reply(message, 'completed', { isGoing: isGoing(ctx, durable, message.body) });
  else if (message.type === 'booking') {
    const run = message.body.message;
    // A refused run gets a good answer too: another attempt of the worker would change nothing.
    if (isRun(run)) ctx.reply(message, 'completed', book(ctx, durable, run));
    else ctx.reply(message, 'failed');
  } else {
    read(ctx, state);
    ctx.explain?.(
      message.request,
      'result',
      `{${ctx.id}} returns results that are ${state.readAgeMin.toFixed(1)} min old${state.readAgeMin >= STALE_MIN ? ' and stale' : ''}.`,
    );
    ctx.reply(message, 'completed');
  }
}

const pool = workerPool([], answer);

export const kind = defineNode({
  kind: RESULT_STORAGE,
  data: { store: 'alone' },
  title: 'Result storage',
  params: storageParams,
  metrics: {
    effects: counter('runs', 'runs committed'),
    late: withHarm(counter('runs', 'runs that were a minute late or more', 'less'), {
      to: 'users',
      one: 'run was late',
      many: 'runs were late',
      rank: 1,
    }),
    doubles: withHarm(counter('runs', 'duplicate commits for one due time', 'less'), {
      to: 'data',
      one: 'run was committed twice',
      many: 'runs were committed twice',
      stays: true,
    }),
    repeats: counter('runs', 'repeated launches that were deduplicated'),
    fencedOff: withHarm(counter('runs', 'launches rejected for a stale fencing token'), {
      to: 'capacity',
      one: 'launch from a stale leader was rejected',
      many: 'launches from a stale leader were rejected',
    }),
    replaced: withHarm(counter('runs', 'runs replaced by the next one', 'less'), {
      to: 'capacity',
      one: 'unfinished run was replaced by the next one',
      many: 'unfinished runs were replaced by the next one',
    }),
    staleReads: withHarm(counter('reads', 'reads of a result that was 2 minutes old or more', 'less'), {
      to: 'users',
      one: 'read got a stale result',
      many: 'reads got stale results',
    }),
    ageMin: gauge('min', 'age of the result that a read gets', 'less'),
    delayMin: histogram('min', 'time from due time to commit', 'less'),
  },
  expects: { received: { findRun: 'runName', lastRun: 'replaces', booking: 'key' } },
  traits: [pool],
  disk: () => ({
    results: new Map(),
    newestUs: 0,
    currentUs: new Map(),
    effects: 0,
    doubles: 0,
    refused: 0,
    latest: null,
  }),
  state: (_ctx, durable): ResultStorageState => ({
    station: createStation(),
    readAgeMin: 0,
    readAtUs: -US_PER_S,
    durable,
  }),
  // The result ages also while no read comes.
  sample: ({ nowUs, gauge }, { readAtUs, durable }) => {
    if (nowUs - readAtUs >= US_PER_S) gauge('ageMin', ageMinOf(durable, nowUs));
  },
  onMessage: (ctx: StorageContext, state: ResultStorageState, message: Received<ResultMessages>) => {
    if (message.role !== 'note') pool.take(ctx, state, message);
  },
  unaffectedBy: { skew: 'compares no clocks', drift: 'measures service time by work, not by its clock' },
});
