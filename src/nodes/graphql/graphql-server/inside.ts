/** The inside of a GraphQL server: the SQL queries of its last request, and the page that they gave. */
import { defineInside, type Seen } from '../../serving/insides/contract';
import { NO_NUMBER } from '../../serving/insides/notes';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import type { List, Slots } from '../../serving/insides/slots';
import { counted } from '../../serving/phrases';
import { GRAPHQL_SERVER } from '../kinds';
import { nameOf, SELECTS, type Source } from './blog';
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
const MOST_PIECES = 200;
const POSTS_SHOWN = 4;
const KEYS_SHOWN = 5;

function keyText(source: Source, key: number): string {
  return WORDS[source].of === 'post' ? `post ${key}` : nameOf(key);
}

function textOf({ source, keys }: Statement): string {
  const { rows, of } = WORDS[source];
  if (!of) return `the ${rows}`;
  if (keys.length > 1)
    return `${keys
      .slice(0, 2)
      .map((key) => keyText(source, key))
      .join(', ')}, … all ${keys.length}`;
  return keyText(source, keys[0]);
}

function listOf(run: Run, statements: readonly Statement[], round: number): List {
  const { rows, of } = WORDS[statements[0].source];
  const hasFailed = (place: number): boolean =>
    run.error !== '' && typeof run.rounds.at(round)?.sent.at(place)?.toUs !== 'number';
  const pieces = statements
    .slice(0, MOST_PIECES)
    .map((one, place) => ({ text: textOf(one), look: hasFailed(place) ? 'wrong' : 'asks' }) as const);
  const title = counted(statements.length, 'query', 'queries');
  const note = statements.length > 1 && of ? `for the ${rows}: one for each ${of}` : `for the ${rows}`;
  if (pieces.some(({ look }) => look === 'wrong'))
    return {
      title: `${title}: ${run.error.includes('too long') ? 'time ran out' : 'failed'}`,
      note,
      stress: 'hurts',
      pieces,
    };
  return { title, note, pieces };
}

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
  const piecesOf = (some: readonly number[]): List['pieces'] =>
    some
      .slice(0, KEYS_SHOWN)
      .map((key, i) => ({ text: keyText(source, key), look: key === keys[i] ? 'answers' : 'wrong' }));
  return [
    { title: 'It asks in this order', pieces: piecesOf(keys) },
    { title: 'The rows come in another order', stress: 'hurts', pieces: piecesOf(came) },
  ];
}

function rounds({ state: { last }, params }: Server): Slots {
  const lists = last?.plan.rounds.map((statements, round) => listOf(last, statements, round)) ?? [];
  if (last && params.trustsOrder) lists.push(...mixUp(last));
  const matched = params.trustsOrder ? 'by their order' : 'by their key';
  const caption: Slots['caption'] = params.batches
    ? { words: [`Batching: one query for each level; rows are matched ${matched}`, 'Batching'], frame: 'on' }
    : { words: ['No batching: each row sends a query of its own', 'No batching'], frame: 'off' };
  return { is: 'slots', slots: [], more: 0, lists, caption };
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

function page({ state: { last } }: Server): Screen {
  const screen = { is: 'screen', title: 'The feed', of: '', who: 'one of the readers' } as const;
  if (!last) return { ...screen, items: [] };
  if (last.error !== '')
    return {
      ...screen,
      items: [{ form: 'hole', text: 'The page did not load' }],
      verdict: { text: 'Gets an error.', stress: 'hurts' },
    };
  const wrong = last.plan.mistakes.map(({ path }) => `.data.${path}`);
  const items = postsOf(JSON.parse(last.plan.json), '', wrong).slice(0, POSTS_SHOWN);
  const verdict: Screen['verdict'] =
    wrong.length > 0
      ? { text: 'Gets rows that are mixed up.', stress: 'hurts' }
      : { text: 'Gets the page.', stress: 'calm' };
  return { ...screen, items, verdict };
}

export const inside = defineInside<ServerState, ServerParams>({
  kind: GRAPHQL_SERVER,
  head: ({ state: { last } }) => ({
    setting: 'a GraphQL server',
    said: last ? { value: last.plan.rounds.flat().length, says: 'SQL queries for one page' } : NO_NUMBER,
  }),
  parts: { rounds, page },
});
