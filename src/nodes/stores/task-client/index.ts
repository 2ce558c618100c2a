/**
 * An application that runs each user task on several databases at once, with the queries that each supports, to compare
 * them. It counts the round trips, rows and shards that the responses report.
 */
import {
  choice,
  counter,
  defineNode,
  gauge,
  histogram,
  isAnswered,
  real,
  ref,
  US_PER_MS,
  withHarm,
} from '../../../kernel/index';
import type { Context, Ended, MetricSpec, Status } from '../../../kernel/index';
import {
  beginPath,
  beginTextSearch,
  FAMILIES,
  INITIAL_POSTS,
  LAYOUTS,
  lookupsOf,
  PEOPLE,
  sameRules,
  takeAnswer,
  wordsOf,
} from '../../../patterns/access-paths/index';
import type { Rules, Task } from '../../../patterns/access-paths/index';
import { beginAsking, noUsers, think, userParams, users } from '../../toolkit/traits/users';
import { timeout } from '../../toolkit/traits/timeout';
import { noteExample, queryLabel } from '../examples';
import { TASK_CLIENT } from '../kinds';
import { withTask } from '../measures';
import type { FrontMessages } from '../messages';
import { noteTransfer, TRANSFERS, type Transfers } from '../transfers';
import type { Job, TaskClientState } from './state';

const params = {
  databases: ref({
    title: 'Databases',
    help: 'The database, or the group of databases, that gets every task.',
  }),
  workload: choice({
    title: 'Workload',
    help: 'The tasks that users run.',
    options: [
      { value: 'records', title: 'records', help: 'profiles, orders, transfers and friends of friends' },
      {
        value: 'text',
        title: 'text search',
        help: 'a user stores a post, and then searches for one of its words',
      },
      { value: 'keys', title: 'profiles by key', help: 'users read and write whole profiles by their key' },
      { value: 'fields', title: 'profiles by field', help: 'users write profiles, and find those of a city' },
    ],
    default: 'records',
  }),
  writeRatio: real({
    title: 'Write ratio',
    help: 'Fraction of the tasks that write a profile.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.5,
    when: { param: 'workload', is: ['keys', 'fields'] },
  }),
  ...userParams,
  timeoutMs: real({
    title: 'Timeout',
    help: 'How long the application waits for one round trip. Then it abandons the task.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
};

export type ClientContext = Context<typeof params, FrontMessages>;

/** Half of the tasks move money, so that a crash soon meets one. */
const TURNS: readonly Task[] = ['profile', 'transfer', 'orders', 'transfer', 'friends', 'transfer'];
const QUERY = 'query';

function onStart(ctx: ClientContext): void {
  for (const database of ctx.places(ctx.params.databases)) greet(ctx, database);
}

function greet(ctx: ClientContext, database: string): void {
  ctx.call(database, 'hello', null, { policies: QUERY, control: true });
}

function nextTask(ctx: ClientContext, state: TaskClientState): Job['task'] {
  const { workload, writeRatio } = ctx.params;
  if (workload === 'records') return TURNS[state.begun++ % TURNS.length];
  if (workload === 'text') return 'text';
  if (ctx.uniform('writes') < writeRatio) return 'update';
  return workload === 'keys' ? 'profile' : 'city';
}

function ask(ctx: ClientContext, state: TaskClientState, user: number): void {
  const task = nextTask(ctx, state);
  const person = ctx.below('people', PEOPLE);
  const other = (person + 1 + ctx.below('people', PEOPLE - 1)) % PEOPLE;
  for (const database of ctx.places(ctx.params.databases)) {
    const rules = state.durable.measures.find((one) => one.database === database)?.rules;
    if (!rules) {
      greet(ctx, database);
      continue;
    }
    const request = beginAsking(ctx, state);
    const post = INITIAL_POSTS + request;
    const path = task === 'text' ? beginTextSearch(rules, post) : beginPath(rules, task, person, other);
    const cost = { trips: 0, rows: 0, lookups: 0, shards: new Set<string>(), spreadTrips: 0 };
    const job: Job = {
      user,
      task,
      database,
      rules,
      path,
      people: [person, other],
      post,
      queries: [],
      startedAtUs: ctx.nowUs,
      ...cost,
    };
    state.jobs.set(request, job);
    state.awaited.set(user, (state.awaited.get(user) ?? 0) + 1);
    proceed(ctx, state, request, job);
  }
  // Without a pause in between, a user would try again without end at the same moment.
  if (!state.awaited.has(user)) ctx.setTimer('think', ctx.params.timeoutMs * US_PER_MS, user);
}

function proceed(ctx: ClientContext, state: TaskClientState, request: number, job: Job): void {
  const step = job.path.todo.shift();
  if (step) {
    job.queries.push(queryLabel(step, job.rules.family));
    job.lookups += lookupsOf(step, job.rules.family);
    ctx.call(job.database, 'query', { step }, { policies: QUERY, request, data: request });
    return;
  }
  const { task, database, rules, trips, rows, shards, spreadTrips } = job;
  const cost = { trips, rows, shards: shards.size, spread: spreadTrips / trips };
  if (task === 'text') endSearch(ctx, job);
  else if (task !== 'city' && task !== 'update')
    state.durable.measures = state.durable.measures.map((one) =>
      one.database === database && one.rules === rules ? withTask(one, task, cost) : one,
    );
  if (task === 'city') ctx.observe('cityProfiles', rows / LAYOUTS[rules.family].profile);
  if (task === 'friends') {
    ctx.observe('friendsTrips', trips);
    ctx.observe('friendsRows', rows);
  }
  if (task === 'orders') ctx.observe('ordersTrips', trips);
  if (task === 'friends' || task === 'orders') ctx.observe('lookups', job.lookups);
  noteExample(ctx, job);
  const metric = `${task}Ms.${rules.family}`;
  if (metric in times) ctx.observe(metric, (ctx.nowUs - job.startedAtUs) / US_PER_MS);
  finish(ctx, state, request, job, 'completed');
}

function endSearch(ctx: ClientContext, { path, post, firstAnswerUs = ctx.nowUs, rules }: Job): void {
  const [word] = wordsOf(post);
  if (rules.hasOpaqueValues) path.ids = new Set([...path.ids].filter((id) => wordsOf(id).includes(word)));
  if (!path.ids.has(post)) ctx.count('missedPosts');
  ctx.observe('searchMs', (ctx.nowUs - firstAnswerUs) / US_PER_MS);
}

function finish(ctx: ClientContext, state: TaskClientState, request: number, job: Job, status: Status): void {
  state.jobs.delete(request);
  if (job.task === 'transfer') {
    ctx.count('transfers');
    const { startedAtUs, people: accounts, trips, rules } = job;
    const ended = { request, startedAtUs, endedAtUs: ctx.nowUs, accounts, trips, status };
    const all = ctx.observer.notes<Transfers>(TRANSFERS, () => new Map());
    noteTransfer(all, job.database, { $shared: true, ...ended, isTransaction: rules.transactions });
  }
  ctx.endRequest(status, job.startedAtUs);
  ctx.gauge('inFlight', --state.waiting);
  ctx.stateChanged();
  const awaited = (state.awaited.get(job.user) ?? 0) - 1;
  if (awaited > 0) state.awaited.set(job.user, awaited);
  else {
    state.awaited.delete(job.user);
    think(ctx, state, job.user);
  }
}

/** What was measured under other rules does not count any more. */
function learn(ctx: ClientContext, { durable }: TaskClientState, database: string, rules: Rules): void {
  if (durable.measures.some((one) => one.database === database && sameRules(one.rules, rules))) return;
  const order = ctx.places(ctx.params.databases);
  const others = durable.measures.filter((one) => one.database !== database);
  durable.measures = [...others, { $shared: true as const, database, rules, sums: {} }].sort(
    (a, b) => order.indexOf(a.database) - order.indexOf(b.database),
  );
}

function onOutcome(ctx: ClientContext, state: TaskClientState, end: Ended<FrontMessages>): void {
  if (isAnswered(end)) learn(ctx, state, end.to, end.answer.rules);
  const request = Number(end.data);
  const job = state.jobs.get(request);
  if (end.type !== 'query' || !job) return;
  if (isAnswered(end)) {
    const { ids, rows, shards } = end.answer;
    job.trips++;
    job.firstAnswerUs ??= ctx.nowUs;
    job.rows += rows;
    for (const shard of shards) job.shards.add(shard);
    if (shards.length > 1) job.spreadTrips++;
    takeAnswer(job.path, job.rules, ids);
    proceed(ctx, state, request, job);
    return;
  }
  if (job.task === 'transfer' && job.trips > 0) {
    ctx.count('halfTransfers');
    ctx.gauge('halfDone', ++state.durable.halfDone);
    ctx.log(`abandons a transfer on ${job.database} after its first write`, { detail: true });
  }
  finish(ctx, state, request, job, end.status === 'completed' ? 'failed' : end.status);
}

const times = Object.fromEntries(
  FAMILIES.flatMap((family) =>
    Object.entries({
      orders: 'get the newest orders from',
      friends: 'get friends of friends from',
      transfer: 'move money in',
      text: 'store a post and search for it in',
    }).map(([task, what]): [string, MetricSpec] => [
      `${task}Ms.${family}`,
      histogram('ms', `time to ${what} this family`, 'less'),
    ]),
  ),
);

export const kind = defineNode({
  kind: TASK_CLIENT,
  title: 'Application',
  params,
  metrics: {
    inFlight: gauge('tasks', 'tasks in flight', 'less', 'memory'),
    halfTransfers: withHarm(counter('transfers', 'transfers abandoned between their two writes', 'less'), {
      to: 'data',
      one: 'transfer without a transaction was left half done',
      many: 'transfers without a transaction were left half done',
      stays: true,
    }),
    halfDone: gauge(
      'transfers',
      'all transfers that were abandoned between their two writes',
      'less',
      'disk',
    ),
    missedPosts: withHarm(
      counter('searches', 'searches that did not find the post that their user had just stored', 'less'),
      {
        to: 'users',
        one: 'search missed a post that was not indexed yet',
        many: 'searches missed a post that was not indexed yet',
      },
    ),
    ...times,
    transfers: counter('transfers', 'transfers that have ended, with success or not'),
    searchMs: histogram('ms', 'latency of a text search, without the insert before it', 'less'),
    friendsTrips: histogram('queries', 'round trips to get friends of friends', 'less'),
    friendsRows: histogram('rows', 'rows read to get friends of friends', 'less'),
    ordersTrips: histogram('queries', 'round trips to get the newest orders', 'less'),
    lookups: histogram('keys', 'keys looked up to get friends of friends, or the newest orders', 'less'),
    cityProfiles: histogram('profiles', 'profiles read to find those of a city', 'less'),
  },
  traits: [timeout(QUERY), users(ask)],
  disk: () => ({ measures: [], halfDone: 0 }),
  state: (_ctx: ClientContext, durable): TaskClientState => ({
    ...noUsers(),
    jobs: new Map(),
    awaited: new Map(),
    begun: 0,
    durable,
  }),
  onStart,
  expects: { answers: { hello: 'rules', query: 'rules' } },
  onOutcome,
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
