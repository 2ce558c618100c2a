/** The way of a task from request to request: what all jobs do with links, statuses and silence. */
import { isGood, US_PER_MS, type Ended, type Status } from '../../../kernel/index';
import type { HttpRequest } from '../../../patterns/edge/index';
import {
  contentOf,
  hidesFailure,
  lacksEnvelope,
  VERSION_HEADER,
  versionQuery,
} from '../../../patterns/http-api/index';
import { explainResponse, noteExchange, TYPED } from '../../toolkit/exchanges';
import { endOf, httpResponseIn, type HttpMessages } from '../../toolkit/http';
import { think } from '../../toolkit/traits/users';
import { get, JOBS, type Done, type NextRequest } from './jobs';
import type { ClientContext, ClientState, Links, Task } from './state';
import { tally } from './tally';

export const API = 'api';
const ENTRY = 'Read the links';
const CACHE_US = US_PER_MS;
/** After so many 412 a writer gives up. */
const MOST_CONFLICTS = 20;

type Params = ClientContext['params'];
type Sent = { $shared: true; label: string; request: HttpRequest; task: Task | null };

function urlOf({ version, versionIn }: Params, path: string): string {
  if (versionIn === 'path') return `/v${version}${path}`;
  return versionIn === 'query' ? path + versionQuery(version) : path;
}

/** The addresses as the client's programmer knew them. */
export function builtInLinks(params: Params): Links {
  return { $shared: true, products: urlOf(params, '/products'), product: urlOf(params, '/products/{id}') };
}

/** A typed request has no task, and no policy but its timeout. */
export function call(ctx: ClientContext, state: ClientState, sent: Omit<Sent, '$shared'>): void {
  const { label, request, task } = sent;
  const data: Sent = { $shared: true, ...sent };
  noteExchange(state.exchanges, label, { atUs: ctx.nowUs, request, response: 'under way' });
  const options = { policies: task ? API : TYPED, request: task?.request, data };
  ctx.call(ctx.params.to, 'http', { ...request, client: task?.user ?? 0 }, options);
}

function send(ctx: ClientContext, state: ClientState, step: NextRequest): void {
  const { version, versionIn } = ctx.params;
  const headers = {
    ...step.request.headers,
    ...(versionIn === 'header' && { [VERSION_HEADER]: String(version) }),
  };
  call(ctx, state, { ...step, request: { ...step.request, headers } });
}

function readEntry(ctx: ClientContext, state: ClientState, task: Task): void {
  send(ctx, state, { label: ENTRY, request: get(urlOf(ctx.params, '/')), task });
}

export function begin(ctx: ClientContext, state: ClientState, task: Task): void {
  if (state.links === null) {
    readEntry(ctx, state, task);
    return;
  }
  const first = JOBS[ctx.params.job].begin(ctx, state, task, state.links);
  if ('label' in first) send(ctx, state, first);
  else ctx.work('cache', CACHE_US, { task, isFailure: hidesFailure(first) });
}

/** A fresh copy answers a task. */
export function onCopy(
  ctx: ClientContext,
  state: ClientState,
  hit: { task: Task; isFailure: boolean },
): void {
  ctx.explain?.(
    hit.task.request,
    'hit',
    `{${ctx.id}} has a fresh response in its own HTTP cache, so it does not call the API.`,
  );
  tally(ctx, state, 'good');
  if (hit.isFailure) {
    ctx.count('failuresFromCache');
    takeForGood(ctx, state, hit.task);
  }
  finish(ctx, state, hit.task, 'completed');
}

function takeForGood(ctx: ClientContext, state: ClientState, { request }: Task): void {
  ctx.explain?.(
    request,
    'hidden error',
    'The body reports an error, but the status 200 counts as a success.',
  );
  ctx.count('hiddenFailures');
  tally(ctx, state, 'hidden');
  state.tookFailureForGood = true;
  ctx.stateChanged();
}

function finish(ctx: ClientContext, state: ClientState, task: Task, status: Status): void {
  ctx.endRequest(status, task.startedAtUs);
  ctx.gauge('inFlight', --state.waiting);
  think(ctx, state, task.user);
}

export function onResponse(ctx: ClientContext, state: ClientState, end: Ended<HttpMessages>): void {
  const { label, request, task } = end.data as Sent;
  const response = httpResponseIn(end.answer);
  noteExchange(state.exchanges, label, { atUs: end.startedAtUs, request, response: response ?? 'no answer' });
  if (task === null) return;
  explainResponse(ctx, task.request, request, response);
  if (end.attempts > 1) ctx.count('retries', end.attempts - 1);
  if (end.by === 'circuit-breaker') ctx.count('stopped');
  if (response === null || response.status >= 500) {
    tally(ctx, state, 'error');
    finish(ctx, state, task, isGood(end.status) ? 'failed' : end.status);
    return;
  }
  if (ctx.params.expectsEnvelope && lacksEnvelope(response)) {
    ctx.explain?.(
      task.request,
      'no envelope',
      `{${ctx.id}} expects an envelope, and finds no data in the body.`,
    );
    ctx.count('unreadable');
    tally(ctx, state, 'error');
    finish(ctx, state, task, 'failed');
    return;
  }
  const done = { label, request, task, response, askedAtUs: end.startedAtUs };
  // The first attempt of a repeated DELETE may have done the work.
  const isGone = response.status === 404 && request.method === 'DELETE' && end.attempts > 1;
  if (response.status < 400 || isGone) onGood(ctx, state, done);
  else onRefused(ctx, state, done);
}

function onGood(ctx: ClientContext, state: ClientState, done: Done): void {
  const { label, task, response } = done;
  tally(ctx, state, response.status === 304 ? 'unchanged' : 'good');
  if (label === ENTRY) {
    onEntry(ctx, state, done);
    return;
  }
  const { job } = ctx.params;
  const isFailure = hidesFailure(response);
  if (isFailure) takeForGood(ctx, state, task);
  // A job sees that its data is missing. A cache reads no body.
  const links = state.links ?? builtInLinks(ctx.params);
  const next = isFailure && job !== 'reads' ? null : JOBS[job].goOn(ctx, state, done, links);
  if (next) send(ctx, state, next);
  else finish(ctx, state, task, 'completed');
}

function onEntry(ctx: ClientContext, state: ClientState, { task, response }: Done): void {
  const { products, product } = (contentOf(response).links ?? {}) as Partial<Links>;
  if (typeof products !== 'string' || typeof product !== 'string') {
    finish(ctx, state, task, 'failed');
    return;
  }
  if (ctx.params.followsLinks) state.links = { $shared: true, products, product };
  begin(ctx, state, task);
}

function onRefused(ctx: ClientContext, state: ClientState, { label, task, response }: Done): void {
  const { status } = response;
  // The link to its next page is of no use any more.
  state.walking.delete(task.user);
  if (status === 412 && task.conflicts < MOST_CONFLICTS) {
    ctx.count('conflicts');
    tally(ctx, state, 'triedAgain');
    begin(ctx, state, { ...task, conflicts: task.conflicts + 1 });
  } else if (status === 404 && label !== ENTRY && ctx.params.followsLinks && !task.hasLookedAgain) {
    tally(ctx, state, 'triedAgain');
    readEntry(ctx, state, { ...task, hasLookedAgain: true });
  } else {
    const { detail, error = detail } = contentOf(response);
    const why = typeof error === 'string' ? `: ${error.charAt(0).toLowerCase()}${error.slice(1, -1)}` : '';
    state.refusal = `${status}${why}`;
    tally(ctx, state, 'refused');
    finish(ctx, state, task, endOf(response));
  }
}
