/**
 * Requests are served in rounds. A round sends the open keys of a request to the shards that own them by the map. When
 * a shard refuses its keys, another round follows with a newer map.
 */
import { isAnswered, US_PER_MS, type Ended, type Question, type Status } from '../../../kernel/index';
import { ownerOf, ownersBetween, type ShardMap } from '../../../patterns/sharding/index';
import { forgetPassed, notePassed } from '../../toolkit/passing-on';
import { counted, linked } from '../../wording/phrases';
import type {
  ClientRequest,
  DirectoryMessages,
  KeyMessages,
  KeysBody,
  RouterAnswer,
  RouterError,
  ScanBody,
  ShardAnswer,
} from '../messages';
import type { Job, RouterContext, RouterState } from './state';

/** The key of the policies for calls to shards. */
export const SHARD = 'shard';

/** The data of a call to a shard: the job, and the places of the shard's keys in the job. */
type Part = {
  readonly job: number;
  readonly places: readonly number[];
};

/** Begins a request for one key, or for several in a row. */
export function take(ctx: RouterContext, state: RouterState, message: ClientRequest): void {
  const { key = 0, count = 1 } = message.body ?? {};
  const id = ++state.lastJob;
  state.jobs.set(id, {
    message,
    from: key,
    to: key + count,
    rounds: 0,
    version: 0,
    open: 0,
    isRefused: false,
    bad: null,
    versions: Array.from({ length: message.type === 'write' ? count : 1 }, () => 0),
    rows: 0,
  });
  ctx.gauge('inFlight', state.jobs.size);
  if (state.map === null) state.waiting.push(id);
  else route(ctx, state, id);
}

/** [SH18] Begins the first round, or the lookup that comes before it. */
function route(ctx: RouterContext, state: RouterState, id: number): void {
  const job = state.jobs.get(id);
  if (job === undefined || !asksDirectory(ctx.params, state)) {
    sendOut(ctx, state, id);
    return;
  }
  const { from, to, message } = job;
  const options = { policies: SHARD, serving: message, data: id };
  notePassed(ctx, state.passed, message, ctx.call(ctx.params.directory, 'lookup', { from, to }, options));
}

export function asksDirectory({ directory }: { readonly directory: string }, { map }: RouterState): boolean {
  return directory !== '' && map?.scheme === 'directory';
}

/** A lookup has ended. Without an answer the router knows no shard, and the request fails. */
export function noteLookup(ctx: RouterContext, state: RouterState, lookup: Ended<DirectoryMessages>): void {
  const id = Number(lookup.data);
  if (isAnswered(lookup)) {
    hearOfMap(ctx, state, lookup.answer.map);
    sendOut(ctx, state, id);
  } else {
    state.note = `The lookup in ${lookup.to} failed`;
    end(ctx, state, id, lookup.status, null);
  }
}

/** Begins a round. */
export function sendOut(ctx: RouterContext, state: RouterState, id: number): void {
  const job = state.jobs.get(id);
  const { map } = state;
  if (job === undefined || map === null) return;
  const { from, to, message } = job;
  const unknown = [from, to - 1].find((key) => ownerOf(map, key) === '');
  if (unknown !== undefined) {
    // No shard owns the key, so the request ends with an error.
    ctx.count('unknownKeys');
    ctx.explain?.(
      message.request,
      'rejected',
      `{${ctx.id}} rejects the request: no shard owns key ${unknown}.`,
    );
    state.note = `No shard has key ${unknown}`;
    end(ctx, state, id, 'rejected', { error: state.note });
    return;
  }
  job.rounds++;
  job.version = map.version;
  job.isRefused = false;
  const asks = message.type !== 'write' && to - from > 1 ? scan : askForKeys;
  for (const call of asks(ctx, map, id, job)) notePassed(ctx, state.passed, message, call);
}

/** Asks all shards that can have rows of the range. */
function scan(ctx: RouterContext, map: ShardMap, id: number, job: Job): number[] {
  const { from, to } = job;
  const shards = ownersBetween(map, from, to);
  job.open = shards.length;
  ctx.explain?.(job.message.request, 'routed', describeRoute(ctx, map, job, shards));
  job.rows = 0;
  if (job.rounds === 1) ctx.observe('shardsAScan', shards.length);
  return shards.map((shard) => {
    const body: ScanBody = { from, to, changedIn: map.changedIn[shard] };
    return ask(ctx, shard, 'scan', body, job, { job: id, places: [] });
  });
}

/** Sends the keys of each shard in one request: the shard serves all of them or none. */
function askForKeys(ctx: RouterContext, map: ShardMap, id: number, job: Job): number[] {
  const { from, message, versions } = job;
  const byShard = new Map<string, number[]>();
  for (let place = 0; place < versions.length; place++) {
    if (versions[place] > 0) continue;
    const shard = ownerOf(map, from + place);
    const others = byShard.get(shard);
    if (others === undefined) byShard.set(shard, [place]);
    else others.push(place);
  }
  const { value = 0 } = message.body ?? {};
  if (job.rounds === 1 && byShard.size > 1) ctx.count('crossShardWrites');
  job.open = byShard.size;
  ctx.explain?.(message.request, 'routed', describeRoute(ctx, map, job, [...byShard.keys()]));
  return [...byShard].map(([shard, places]) => {
    const body: KeysBody = { keys: places.map((place) => from + place), value };
    return ask(ctx, shard, message.type === 'write' ? 'write' : 'read', body, job, { job: id, places });
  });
}

function ask<T extends keyof KeyMessages>(
  ctx: RouterContext,
  shard: string,
  type: T,
  body: Question<KeyMessages, T>,
  { message: serving }: Job,
  part: Part,
): number {
  return ctx.call(shard, type, body, { policies: SHARD, serving, data: part });
}

/** The call to a shard has ended. After the last call, the request ends or another round begins. */
export function noteAnswer(ctx: RouterContext, state: RouterState, end: Ended<KeyMessages>): void {
  const { job: id, places } = end.data as Part;
  const job = state.jobs.get(id);
  if (job === undefined) return;
  const { status, answer, by } = end;
  if (isAnswered(end)) noteRows(job, places, end.answer);
  else if (answer !== null && 'map' in answer) {
    const { map } = answer;
    job.isRefused = true;
    if (map !== null) hearOfMap(ctx, state, map);
  } else {
    job.bad = status;
    // A shard that does not answer can have left the cluster, and another shard can own its keys.
    if (by !== '' || status === 'cancelled') askForMap(ctx, state);
  }
  if (--job.open > 0) return;
  if (job.bad !== null || !job.isRefused) finish(ctx, state, id, job);
  else again(ctx, state, id, job);
}

function noteRows(job: Job, places: readonly number[], { versions, rows }: ShardAnswer): void {
  job.rows += rows;
  for (const [i, place] of places.entries()) job.versions[place] = versions[i];
  if (places.length === 0 && versions[0] > 0) job.versions = [versions[0]];
}

/** Begins another round: at once with a newer map, otherwise after a pause. */
function again(ctx: RouterContext, state: RouterState, id: number, job: Job): void {
  ctx.count('redirected');
  if (job.rounds >= ctx.params.tries) {
    state.note = `Key ${job.from}: rejected ${counted(job.rounds, 'time')}`;
    end(ctx, state, id, 'failed', null);
  } else if (state.map !== null && state.map.version > job.version) sendOut(ctx, state, id);
  else ctx.setTimer('again', ctx.params.retryMs * US_PER_MS, id);
}

function finish(ctx: RouterContext, state: RouterState, id: number, job: Job): void {
  const { versions, rows, bad, message } = job;
  const written = versions.filter((version) => version > 0).length;
  if (message.type === 'write' && written > 0 && written < versions.length) {
    // Each shard has written all its keys or none, and there is no rollback.
    ctx.count('halfWrites');
    state.note = `Keys ${job.from} – ${job.to - 1}: partially written`;
    ctx.log(state.note, { detail: true });
  }
  end(ctx, state, id, bad ?? 'completed', { version: versions[0], versions, rows });
}

function end(
  ctx: RouterContext,
  state: RouterState,
  id: number,
  status: Status,
  answer: RouterAnswer | RouterError | null,
): void {
  const job = state.jobs.get(id);
  state.jobs.delete(id);
  ctx.gauge('inFlight', state.jobs.size);
  if (job === undefined) return;
  forgetPassed(state.passed, job.message);
  if (status === 'cancelled') ctx.abandon(job.message, status);
  else ctx.reply(job.message, status, answer);
}

/** Asks one of the shards for its map. */
export function askForMap(ctx: RouterContext, state: RouterState): void {
  const shards = ctx.members(ctx.params.shards);
  if (state.isAsking || shards.length === 0) return;
  state.isAsking = true;
  ctx.call(shards[ctx.below('shards', shards.length)], 'whoHasWhat', null, {
    policies: SHARD,
    control: true,
  });
}

/** Keeps the newer of two maps. Requests that waited for the first map begin. */
export function hearOfMap(ctx: RouterContext, state: RouterState, map: ShardMap): void {
  if (map.version <= (state.map?.version ?? 0)) return;
  state.map = map;
  for (const id of state.waiting.splice(0)) route(ctx, state, id);
}

const PLACED_BY: Readonly<Record<ShardMap['scheme'], string>> = {
  range: 'the key lies in that shard’s range',
  hash: 'the key’s hash maps to that shard',
  consistent: 'that shard owns the key’s hash on the ring',
  directory: 'the directory lists that shard for the key',
};

function describeRoute(
  { id }: RouterContext,
  { scheme }: ShardMap,
  { from, to, rounds }: Job,
  shards: readonly string[],
): string {
  const sends = `{${id}} ${rounds > 1 ? 'tries again, and ' : ''}sends`;
  if (to - from === 1) return `${sends} key ${from} to {${shards[0]}}: ${PLACED_BY[scheme]}.`;
  const where =
    shards.length > 1 ? `${linked(shards)}, and needs a response from each` : `{${shards[0]}} alone`;
  return `${sends} the request for keys ${from}–${to - 1} to ${where}.`;
}
