/** The queries that the server has prepared. Clients name them, and need not send their text. */
import type { ServerParams } from './params';

export const SMALL_QUERY = '{ me { name } }';

const ALIASES = Array.from(
  { length: 100 },
  (_, i) => `a${i + 1}: users(first: 5) { posts(first: 3) { title } }`,
);

export function mainQuery({ query, users }: Pick<ServerParams, 'query' | 'users'>): string {
  const ofUsers = (fields: string): string => `{ users(first: ${users}) { name ${fields} } }`;
  switch (query) {
    case 'posts':
      return ofUsers('posts(first: 3) { title }');
    case 'comments':
      return ofUsers('posts(first: 3) { title comments(first: 2) { text } }');
    case 'drafts':
      return ofUsers('drafts { title }');
    case 'authors':
      return '{ posts(first: 12) { title author { name } } }';
    case 'pages':
      return '{ users(first: 20) { posts(first: 10) { comments(first: 5) { text } } } }';
    case 'aliases':
      return `{ ${ALIASES.join(' ')} }`;
  }
}
