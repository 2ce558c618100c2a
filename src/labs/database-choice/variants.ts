import type { Opening } from '../../scenario/lab/types';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { AZURE, DATABASES, situations, TEXT_SEARCH } from './situations';

const WITHOUT_TRANSACTIONS = ['money-conserved'];

export const sideBySide: Opening = {
  cards: ['app', 'databases', 'shards'],
  columns: [1, 1, 1],
  opened: [{ id: 'databases', below: 16 }],
};

/** The app uses one database. A switch restarts the run, since each database has its own data. */
function alone(id: string, family = id): Omit<Variant, 'title' | 'summary'> {
  return {
    id,
    knobs: { 'app.databases': id },
    restarts: true,
    diagram: {
      cards: ['app', id, 'shards'],
      columns: [1, 1, 1],
      opened: [
        { id: 'app', wide: 1.15, apart: 60 },
        { id, shows: ['layout'], apart: 60 },
      ],
    },
    roles: { database: id },
    unused: { nodes: DATABASES.filter((other) => other !== id), views: ['adviser'] },
    fault: { button: 'Slow a shard', inputs: ['0s slow shard2 5'] },
    figure: {
      title: 'Friends of friends',
      says: 'ms mean latency',
      metric: `app.friendsMs.${family}`,
      stat: 'mean',
      isCost: true,
    },
    code: ['takeAnswer', 'readFriends'],
  };
}

export const relational: Variant = {
  ...alone('relational'),
  title: 'Relational',
  summary: 'A record is split into rows of several tables, which the database can join in one query.',
  brief: 'Tables, joins and transactions.',
  chooseWhen: { says: 'you need transactions and ad hoc joins', source: AZURE },
  usual: {
    title: 'Singh: PostgreSQL vs MongoDB vs DynamoDB',
    url: 'https://singhajit.com/postgresql-vs-mongodb-vs-dynamodb',
  },
  keywords: ['relational database', 'SQL database'],
  code: ['readFriends'],
};

export const documents: Variant = {
  ...alone('document'),
  title: 'Document',
  summary: 'A record is stored whole, with its nested fields and the ids of related records.',
  brief: 'Indexed JSON records.',
  chooseWhen: { says: 'you read whole records, also by field', source: AZURE },
  keywords: ['document database', 'document store'],
};

export const keyValue: Variant = {
  ...alone('key-value', 'keyValue'),
  title: 'Key-value',
  summary: 'A value is found only by its key, so the app keeps its own lists of keys.',
  brief: 'Opaque values, found only by key.',
  chooseWhen: { says: 'every access names its key', source: AZURE },
  keywords: ['key-value store'],
  exception: { kind: 'unmeasured', says: 'Its merit over wide-column is simplicity.' },
  knobs: { 'app.databases': 'key-value', 'key-value.multiGet': true },
  when: { 'app.databases': 'key-value' },
  waives: WITHOUT_TRANSACTIONS,
};

export const wideColumn: Variant = {
  ...alone('wide-column', 'wideColumn'),
  title: 'Wide-column',
  summary: 'Rows are sorted under a partition key, and each query has a table of its own.',
  brief: 'Fast appends, sorted partitions.',
  chooseWhen: { says: 'you write much, and read known ranges', source: AZURE },
  waives: WITHOUT_TRANSACTIONS,
  keywords: ['wide-column store', 'column family'],
};

export const graph: Variant = {
  ...alone('graph'),
  title: 'Graph',
  summary: 'Each node stores its own edges, so a query follows relationships without a join table.',
  brief: 'Nodes point to their neighbours.',
  chooseWhen: { says: 'queries follow links over many hops', source: AZURE },
  keywords: ['graph database', 'Neo4j'],
  exception: { kind: 'unmeasured', says: 'Its main merit is paths deeper than two hops.' },
  code: ['readFriends'],
};

export const search: Variant = {
  ...alone('search'),
  title: 'Search',
  summary: 'An inverted index lists the posts of each word, and gets new posts at its next refresh.',
  brief: 'Inverted index; up to {shards.refreshMs} stale.',
  chooseWhen: { says: 'users search text, and results may lag', source: AZURE },
  waives: WITHOUT_TRANSACTIONS,
  keywords: ['search engine', 'full-text search', 'inverted index', 'Elasticsearch'],
  fault: { button: 'Post, then search', inputs: TEXT_SEARCH },
  figure: {
    title: 'Missed posts',
    says: 'searches missed a new post',
    metric: 'app.missedPosts',
    stat: 'count',
    isCost: true,
  },
  code: ['searchPosts'],
};

export const variants: Variants = {
  title: 'Database',
  question: 'Which database suits which task?',
  situations,
  list: [
    {
      id: 'side-by-side',
      isCombined: true,
      title: 'Side by side',
      summary: 'A relational, a document, a key-value and a wide-column database all get the same tasks.',
      knobs: {},
      when: { 'app.databases': 'databases' },
      diagram: sideBySide,
      expectedFailures: [
        {
          of: ['money-conserved'],
          why: 'Two of its databases have no transactions, so a fault can leave half of a transfer.',
        },
      ],
      unused: { nodes: [graph.id, search.id], views: [] },
    },
    relational,
    documents,
    keyValue,
    wideColumn,
    graph,
    search,
  ],
};
