/** The tables of a small blog, and the SQL queries on them. They never change. */

export type Row = {
  readonly id: number;
  /** The author of a post or a draft, or the post of a comment. */
  readonly parent: number;
  /** The name of a user, the title of a post or a draft, or the text of a comment. */
  readonly text: string;
};

const NAMES = 'Ada Ben Cem Dora Eli Femi Gus Hana Ivo Jun Kim Lea Max Nia Omar Pia Raj Sara Tom Uma'.split(
  ' ',
);
const TOPICS = ['caches', 'queues', 'clocks'];
const COMMENTS = ['Re:', '+1'];
/** So many users write at the same time, so the newest posts have few authors. */
const WRITING_TOGETHER = 4;

export const USER_COUNT = NAMES.length;

const users: readonly Row[] = NAMES.map((text, i) => ({ id: i + 1, parent: 0, text }));
const posts: readonly Row[] = TOPICS.flatMap((topic, i) =>
  users.map(({ id, text }) => ({ id: 100 * (i + 1) + id, parent: id, text: `${text} on ${topic}` })),
);
const comments: readonly Row[] = posts.flatMap(({ id, text }) =>
  COMMENTS.map((words, i) => ({ id: 10 * id + i, parent: id, text: `${words} ${text}` })),
);
const drafts: readonly Row[] = users.map(({ id, text }) => ({
  id: 900 + id,
  parent: id,
  text: `Secret plan of ${text}`,
}));

export const titleOf = (post: number): string => posts.find(({ id }) => id === post)?.text ?? `post ${post}`;

const turnOf = ({ parent }: Row): number => Math.ceil(parent / WRITING_TOGETHER);
const newestPosts = posts.toSorted((a, b) => turnOf(a) - turnOf(b) || b.id - a.id);

export type Source = 'users' | 'newestPosts' | 'user' | 'posts' | 'comments' | 'drafts';

interface Select {
  /** The rows come in the order of their table, whatever the order of the keys. */
  rows: (keys: readonly number[], viewer: number) => readonly Row[];
  keyOf: (row: Row, keys: readonly number[]) => number;
  sql: (keys: readonly number[], viewer: number) => string;
}

/** The first rows of a table. The key is their number. */
function firstOf(table: readonly Row[], from: string): Select {
  return {
    rows: ([count]) => table.slice(0, count),
    keyOf: (_row, [count]) => count,
    sql: ([count]) => `SELECT * FROM ${from} LIMIT ${count}`,
  };
}

function where(table: readonly Row[], name: string, column: string, field: 'id' | 'parent'): Select {
  return {
    rows: (keys) => table.filter((row) => keys.includes(row[field])),
    keyOf: (row) => row[field],
    sql: (keys) =>
      `SELECT * FROM ${name} WHERE ${column} ${keys.length === 1 ? `= ${keys.join()}` : `IN (${keys.join(', ')})`}`,
  };
}

const anyDrafts = where(drafts, 'drafts', 'user_id', 'parent');

export const SELECTS: Readonly<Record<Source, Select>> = {
  users: firstOf(users, 'users'),
  newestPosts: firstOf(newestPosts, 'posts ORDER BY created DESC'),
  user: where(users, 'users', 'id', 'id'),
  posts: where(posts, 'posts', 'user_id', 'parent'),
  comments: where(comments, 'comments', 'post_id', 'parent'),
  // Only its author may see a draft.
  drafts: {
    keyOf: anyDrafts.keyOf,
    rows: (keys, viewer) => anyDrafts.rows(keys, viewer).filter(({ parent }) => parent === viewer),
    sql: (keys, viewer) => `${anyDrafts.sql(keys, viewer)} AND user_id = ${viewer}`,
  },
};

export function nameOf(user: number): string {
  return NAMES[user - 1];
}
