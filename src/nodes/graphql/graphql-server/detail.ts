/** The detail view of a GraphQL server: the SQL queries of its last request, and the page that they gave. */
import { stateOf, US_PER_MS, type SeenNode } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import {
  defineDetail,
  type Lent,
  type Period,
  type Seen,
  type Watched,
} from '../../display/details/contract';
import { NO_NUMBER } from '../../display/details/notes';
import { areConnected, isCutOff } from '../../display/details/reach';
import type { Screen, ScreenItem } from '../../display/details/screen';
import type { List, Slot, Slots } from '../../display/details/slots';
import type { LabelledValue } from '../../display/details/widgets';
import { counted, lasting } from '../../wording/phrases';
import { GRAPHQL_SERVER } from '../kinds';
import { nameOf, SELECTS, titleOf, type Source } from './blog';
import type { ServerParams } from './params';
import type { Statement } from './plan';
import type { Run, ServerState } from './state';

type Server = Seen<ServerState, ServerParams>;

/** What a source loads, and whose keys it gets. */
const WORDS: Readonly<Record<Source, { rows: string; of?: 'user' | 'post' | 'author' }>> = {
  users: { rows: 'users' },
  newestPosts: { rows: 'posts' },
  user: { rows: 'names', of: 'author' },
  posts: { rows: 'posts', of: 'user' },
  comments: { rows: 'comments', of: 'post' },
  drafts: { rows: 'drafts', of: 'user' },
};
const MOST_ITEMS = 200;
const POSTS_SHOWN = 4;
const KEYS_SHOWN = 3;
const PHONE = { is: 'screen', title: 'The feed', of: '', who: 'one of the readers' } as const;
const NO_PAGE: Pick<Screen, 'items' | 'verdict'> = {
  items: [{ form: 'hole', text: 'The page did not load' }],
  verdict: { text: 'Gets an error.', stress: 'hurts' },
};

function keyText(source: Source, key: number): string {
  return WORDS[source].of === 'post' ? titleOf(key) : nameOf(key);
}

function textOf({ source, keys }: Statement): string {
  const { rows, of } = WORDS[source];
  if (!of) return rows;
  if (keys.length > 1) return `${rows} of all ${counted(keys.length, of)}`;
  return of === 'post' ? rows : `${rows} of ${nameOf(keys[0])}`;
}

/** A round needs the results of the one before it, so a run that failed may not have begun them all. */
function roundsBegun({ plan, rounds, error, endedAtUs }: Run): Run['plan']['rounds'] {
  return error === '' && endedAtUs !== null ? plan.rounds : plan.rounds.slice(0, rounds.length);
}

/** The SQL queries of a run in the order in which they stand in line. */
function queriesOf(run: Run): { text: string; isAnswered: boolean }[] {
  const { rounds } = run;
  return roundsBegun(run).flatMap((statements, round) =>
    statements.map((one, place) => ({
      text: textOf(one),
      isAnswered: typeof rounds.at(round)?.sent.at(place)?.toUs === 'number',
    })),
  );
}

const queries = (count: number): string => counted(count, 'query', 'queries');

/** The keys of a batch whose rows went astray, above the keys of these rows in the order in which they came. */
function mixUp({ plan, error }: Run): List[] {
  const batch = plan.rounds
    .flat()
    .find(
      ({ source, keys }) =>
        keys.length > 1 && plan.mistakes.some(({ path }) => path.endsWith(`.${WORDS[source].rows}`)),
    );
  if (!batch || error !== '') return [];
  const { source, keys } = batch;
  const came = [
    ...new Set(SELECTS[source].rows(keys, plan.viewer).map((row) => SELECTS[source].keyOf(row, keys))),
  ];
  const itemsOf = (some: readonly number[]): List['items'] =>
    some
      .slice(0, KEYS_SHOWN)
      .map((key, i) => ({ text: keyText(source, key), look: key === keys[i] ? 'answers' : 'wrong' }));
  return [
    {
      title: `A batch of ${counted(keys.length, WORDS[source].of ?? 'key')} begins with`,
      items: itemsOf(keys),
    },
    { title: 'But its result begins with', stress: 'hurts', items: itemsOf(came) },
  ];
}

function levels(seen: Server): Slots {
  const [{ last }, { params }] = [lastOf(seen), seen];
  const slots = (last?.plan.rounds ?? []).map((statements, id): Slot => {
    const [{ rows, of }, count] = [WORDS[statements[0].source], statements.length];
    if (last && id >= roundsBegun(last).length) return { id, title: `${rows}: not queried`, state: 'absent' };
    const isEach = count > 1 && of !== undefined;
    return {
      id,
      title: `${rows}: ${queries(count)}`,
      state: isEach ? 'warns' : 'held',
      note: of && (isEach ? [`one for each ${of}`] : [`for all ${counted(statements[0].keys.length, of)}`]),
      dots: [{ look: isEach ? 'repeat' : 'asks', count: Math.min(count, MOST_ITEMS) }],
    };
  });
  const words = params.batches
    ? params.trustsOrder
      ? ['Batched, matched by position', 'Batched']
      : ['Batched, matched by key', 'Batched']
    : ['No batching: N+1 queries', 'No batching'];
  return {
    is: 'slots',
    slots,
    more: 0,
    isChain: true,
    caption: { words, stress: params.trustsOrder ? 'hurts' : 'calm' },
  };
}

/** The server and its last page, for the cards of other nodes. */
function lastOf({ world, followed }: Watched): { server?: SeenNode; last?: Run | null } {
  const server = world.nodes.find(({ kind }) => kind === GRAPHQL_SERVER);
  const state = server && stateOf(server, GRAPHQL_SERVER);
  const runs = state && followed ? [...state.runs.values(), state.last] : [];
  return {
    server,
    last: runs.find((run) => run?.isMain && run.message?.request === followed) ?? state?.sampled,
  };
}

function periodOf(run?: Run | null): Period | undefined {
  return run ? { fromUs: run.startedAtUs, untilUs: run.endedAtUs ?? undefined } : undefined;
}

/** The queries of the last page as they stood in line, cut by its deadline. The card is that of the database. */
function line(seen: Watched): Lent {
  const [{ server, last: run }, { node, world }] = [lastOf(seen), seen];
  const last = node.up && !isCutOff(world, node) ? run : undefined;
  const all = last ? queriesOf(last) : [];
  const [done, left] = [all.filter((one) => one.isAnswered), all.filter((one) => !one.isAnswered)];
  const itemsOf = (some: typeof all, look: 'asks' | 'wrong') =>
    some.slice(0, MOST_ITEMS).map(({ text }) => ({ text, look }));
  const deadline = `Deadline of ${lasting(Number(server?.params.timeoutMs) * US_PER_MS)}`;
  const mixed = last && server?.params.trustsOrder ? mixUp(last) : [];
  const open: List = { title: `${left.length} pending`, items: itemsOf(left, 'asks'), total: left.length };
  const rest: List =
    left.length > 0
      ? {
          title: `${last?.error.includes('too long') ? deadline : 'Failed'}: ${left.length} unfinished`,
          stress: 'hurts',
          isCut: true,
          items: itemsOf(left, 'wrong'),
          total: left.length,
        }
      : { title: `${deadline}: met`, isCut: true, items: [] };
  const first: List = {
    title: `${queries(done.length)} completed`,
    items: itemsOf(done, 'asks'),
    total: done.length,
  };
  const idle: List = { title: 'No query arrives', items: [] };
  return {
    setting: `the database: ${lasting(Number(node.params.serviceTimeMs) * US_PER_MS)} of work per query`,
    follows: last?.plan.text,
    period: periodOf(last),
    said: NO_NUMBER,
    widgets: [
      {
        is: 'slots',
        slots: [],
        more: 0,
        lists: last
          ? [first, ...(mixed.length > 0 ? mixed : [last.endedAtUs === null ? open : rest])]
          : [idle],
      },
    ],
  };
}

/** Each object of the answer that has a title or a name, with the first text inside it. */
function postsOf(value: unknown, path: string, wrong: readonly string[]): ScreenItem[] {
  if (typeof value !== 'object' || value === null) return [];
  const { title, name, comments } = value as {
    title?: string;
    name?: string;
    comments?: { text?: string }[];
  };
  const inner = Object.entries(value).flatMap(([field, one]) => postsOf(one, `${path}.${field}`, wrong));
  const text = title ?? (inner.length === 0 ? name : undefined);
  if (text === undefined) return inner;
  const isWrong = wrong.some((one) => one.startsWith(`${path}.`) || path.startsWith(`${one}.`));
  return [{ id: path, form: 'row', text, small: comments?.at(0)?.text, ...(isWrong && { state: 'harm' }) }];
}

function screenOf({ server, last }: ReturnType<typeof lastOf>): Screen {
  if (!last && server?.up) return { ...PHONE, items: [] };
  if (last?.endedAtUs === null)
    return { ...PHONE, items: [{ form: 'hole', text: 'Loading the page', state: 'waits' }] };
  if (last?.error !== '') return { ...PHONE, ...NO_PAGE };
  const wrong = last.plan.mistakes.map(({ path }) => `.data.${path}`);
  const items = postsOf(JSON.parse(last.plan.json), '', wrong).slice(0, POSTS_SHOWN);
  const verdict: Screen['verdict'] =
    wrong.length > 0
      ? { text: 'Gets rows that are mixed up.', stress: 'hurts' }
      : { text: 'Gets the page.', stress: 'calm' };
  return { ...PHONE, items, verdict };
}

/** The card is that of the clients. All their pages ask the same query, so the phone follows the last one. */
function phone(seen: Watched): Lent {
  const { server, last } = lastOf(seen);
  if (server?.up && seen.node.up && !areConnected(seen.world, seen.node.id, server.id)) {
    const arrows: Arrow[] = [{ from: seen.node.id, to: server.id, text: 'get the page|get', look: 'asks' }];
    return {
      widgets: [{ ...PHONE, ...NO_PAGE }],
      follows: last?.plan.text,
      period: { fromUs: seen.nowUs },
      arrows,
    };
  }
  const widgets = [screenOf({ server, last })];
  if (!server || !last) return { widgets };
  const [from, api, db, all] = [seen.node.id, server.id, String(server.params.database), queriesOf(last)];
  const [late, isMixed] = [all.filter((one) => !one.isAnswered).length, last.plan.mistakes.length > 0];
  const page = last.error !== '' ? 'error' : isMixed ? 'wrong page|wrong' : 'page';
  const arrows: Arrow[] = [
    { from, to: api, text: 'get the page|get', look: 'asks' },
    {
      from: api,
      to: db,
      text: `${counted(all.length, 'SQL query', 'SQL queries')}|${queries(all.length)}`,
      look: all.length > last.plan.rounds.length ? 'repeat' : 'asks',
    },
    {
      from: db,
      to: api,
      text: counted(all.length - late, 'result'),
      look: 'answers',
      note: late > 0 ? `${late} are missing` : undefined,
    },
    { from: api, to: from, text: page, look: page === 'page' ? 'answers' : 'wrong' },
  ];
  return {
    widgets,
    follows: last.plan.text,
    period: periodOf(last),
    arrows: last.endedAtUs === null ? arrows.slice(0, 2) : arrows,
  };
}

function queriesPerPage(run?: Run | null): LabelledValue {
  if (!run || roundsBegun(run).length < run.plan.rounds.length) return NO_NUMBER;
  return { value: run.plan.rounds.flat().length, says: 'queries per page' };
}

export const detail = defineDetail<ServerState, ServerParams>({
  kind: GRAPHQL_SERVER,
  head: (seen) => ({ setting: 'a GraphQL server', said: queriesPerPage(lastOf(seen).last) }),
  parts: { levels },
  follows: (seen) => lastOf(seen).last?.plan.text,
  period: (seen) => periodOf(lastOf(seen).last),
  lends: { line, phone },
});
