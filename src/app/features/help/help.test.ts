import { readFileSync } from 'node:fs';
import entries from 'virtual:search-entries';
import { expect, it } from 'vitest';
import { labEntries } from '../../../labs/index';
import { releasedLabIds } from '../../../labs/testing/open-lab';
import { findHeadings } from './find-headings';
import { realismOf } from './how-real';
import { newIssueLink, reportText } from './problem-report';
import { topicOf } from './topics';

const routes = [...readFileSync('src/app/app.tsx', 'utf8').matchAll(/<Route path="(\/\w*)[/"]/g)].map(
  ([, route]) => route,
);

it('every route has help of its own', () => {
  expect(routes).toEqual(expect.arrayContaining(['/', '/build', '/class']));
  for (const route of routes) expect(topicOf(route), route).not.toBe(topicOf('/retries'));
  expect(topicOf('/code/echo')).toBe(topicOf('/code'));
});

it.each([
  ['/build', 'use-the-builder'],
  ['/code', 'write-a-node'],
  ['/class', 'teach-a-class'],
])('the help of %s is %s', (route, page) => {
  expect(topicOf(route)).toBe(`docs/how-to/${page}/`);
});

it('help leads only to headings that the manual has', () => {
  const topics = [...routes, '/raft', '/constructor'].map(topicOf);
  expect(topics.filter((path) => !entries.some(({ href }) => href === path))).toEqual([]);
});

it('every released lab has limits, and measurements for each program that it was compared with', () => {
  for (const id of releasedLabIds) {
    const { simplifications, programs, measurements } = realismOf(id);
    expect(simplifications, id).not.toEqual([]);
    expect(
      programs.filter((name) => !measurements.some(({ program }) => program.includes(name))),
      id,
    ).toEqual([]);
  }
  expect(realismOf('retries')).toMatchObject({
    programs: ['gRPC retries'],
    theory: [{ real: '796', lab: '795.7' }],
  });
  for (const id of ['cache-eviction', 'gossip', 'load-balancing', 'quorum-store', 'tail-latency'])
    expect(realismOf(id).theory, id).toHaveLength(1);
  expect(realismOf('zab')).toMatchObject({
    measurements: [{ isMiss: false }, { isMiss: true }, { isMiss: false }],
    differences: [expect.stringContaining('after a kill')],
  });
});

it.each(['model-limits', 'accuracy'])(
  'each row of %s links to its labs, so that their Help finds it',
  (name) => {
    const [, table] =
      /^\| Lab \|.*\n.*\n((?:\|.*\n)+)/m.exec(readFileSync(`docs/reference/${name}.md`, 'utf8')) ?? [];
    const cells = table
      .trim()
      .split('\n')
      .flatMap((row) => row.split('|')[1].trim().split(', '));
    const links = labEntries.map(({ id, title }) => `[${title}](http://127.0.0.1:4170/#/${id})`);
    expect(cells.filter((cell) => !links.includes(cell))).toEqual([]);
  },
);

it('a new issue has the whole report, or none of it if that is too long', () => {
  const facts = { version: '1.2.3', browser: 'A & B; 100%', window: { width: 390, height: 664 } };
  const text = reportText({ ...facts, link: 'https://example.org/?a=b#/raft/m/1.a+b' });
  const { href, hasText } = newIssueLink('https://example.org/a/b/', text);
  expect([hasText, new URL(href).pathname, ...new URL(href).searchParams]).toEqual([
    true,
    '/a/b/issues/new',
    ['body', text],
  ]);
  expect(newIssueLink('https://example.org/a/b/', text.repeat(50))).toEqual({
    href: 'https://example.org/a/b/issues/new',
    hasText: false,
  });
});

it.each([
  ['how do I save videos?', ['Save a video']],
  ['vid', ['Save a video']],
  ['limits', ['Limits', 'Limits of size']],
  ['talk limits', ['Limits']],
  ['talk', []],
  ['save s9', []],
  ['(', []],
])('“%s” finds %j', (query, titles) => {
  const some = [
    { title: 'Save a video', page: 'Talks' },
    { title: 'Limits of size', page: 'Models' },
    { title: 'Limits', page: 'Talks' },
  ];
  expect(findHeadings(some, query).map(({ title }) => title)).toEqual(titles);
});
