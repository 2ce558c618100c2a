// @slow
/** Does all that the skill says. */
import { existsSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { PALETTE } from '../scenario/cards/palette';
import type { RunResult } from '../library/types';
import { fileOf, sim } from './testing/sim';

vi.setConfig({ testTimeout: 200_000 });

const { out: skill } = await sim('skill');
const blockOf = (language: string): string =>
  new RegExp(`\`\`\`${language}\n(.*?)\n\`\`\``, 's').exec(skill)?.[1] ?? '';

/** The node that a reader makes from the row of a part. */
function nodeOf(id: string, part: string, references: object = {}, fields: object = {}): object {
  const [, count, kind, params] =
    new RegExp(`^${part}(?: \\(count (\\d)\\))?\\|(.+?)\\|(.+?)\\|`, 'm').exec(skill) ?? [];
  const own = { ...(JSON.parse(params) as object), ...references };
  return { id, part, kind, params: own, ...(count && { count: Number(count) }), ...fields };
}

const snippet = (name: string): object =>
  JSON.parse(`{${new RegExp(`\`("${name}":.*?)\``).exec(skill)?.[1] ?? 'missing'}}`) as object;

it('has under 8.5 kB, no setting that the kinds lack, and no command that could fetch a package', () => {
  expect(Buffer.byteLength(skill)).toBeLessThan(8_500);
  expect(skill).not.toMatch(/undefined|NaN/);
  expect(skill).toMatch(/^---\nname: faultline\ndescription: .+\n---\n/);
  expect(skill.match(/npx \S+/g)).toEqual(['npx --no-install']);
});

it('points to pages of the manual that exist', () => {
  const paths = skill.match(/docs\/[\w/-]+\.md/g) ?? [];
  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});

it('has an example of a replicated database that runs without a warning', async () => {
  const databases = JSON.parse(/```json\n(\[.*?)\n```/s.exec(skill)?.[1] ?? '') as object[];
  const callers = [
    nodeOf('users', 'clients', { to: 'api', ratePerSec: 15 }),
    nodeOf('api', 'service', { data: 'db' }),
  ];
  const file = fileOf('databases.json', JSON.stringify({ nodes: [...callers, ...databases] }));
  const { out, err } = await sim('run', file, '--until', '5s', '--json');
  expect(err).toBe('');
  expect((JSON.parse(out) as RunResult).metrics.errorsPerSec.count).toBe(0);
});

it('runs each of its commands on its example, without a warning', async () => {
  const file = fileOf('system.json', blockOf('json'));
  const commands = blockOf('sh').split('\n');
  expect(commands.length).toBeGreaterThan(2);
  for (const command of commands) {
    const [name, ...words] = (command.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
    const { code, out, err } = await sim(...words.map((word) => (word === 'system.json' ? file : word)));
    expect({ name, code, err }).toEqual({ name: 'faultline', code: 0, err: '' });
    expect(out.includes('/#/build/m/1.')).toBe(words.includes('--link'));
  }
});

it('has rows and snippets from which a healthy system of all parts can be made', async () => {
  const nodes = [
    nodeOf('users', 'clients', { to: 'cdn', ratePerSec: 15, writeRatio: 0.3 }),
    nodeOf('cron', 'job', { to: 'gateway' }),
    nodeOf('cdn', 'cdn', { next: 'limiter' }),
    nodeOf('limiter', 'limiter', { to: 'gateway', limiterLimit: 100 }),
    nodeOf('gateway', 'api-gateway', { to: 'lb' }),
    nodeOf('lb', 'balancer', { servers: 'api' }, snippet('routing')),
    nodeOf(
      'api',
      'service',
      { workers: 16, calls: 'ads', callsOnWrite: 'bank', data: 'redis db pg', events: 'jobs news' },
      { count: 3, ...snippet('callSettings'), ...snippet('zone') },
    ),
    nodeOf('spare', 'service', {}, { group: 'ads', ...snippet('present') }),
    nodeOf('ads', 'service', {}, { count: 1 }),
    nodeOf('scaler', 'autoscaler', { group: 'ads' }),
    nodeOf('bank', 'partner'),
    nodeOf('redis', 'cache', {}, { zone: 'host1' }),
    nodeOf('db', 'database'),
    nodeOf('pg', 'replica-router', { replicas: 'copies' }),
    nodeOf('copies', 'replica', { witness: 'witness' }),
    nodeOf('witness', 'witness', { replicas: 'copies' }),
    nodeOf('jobs', 'queue', {}, { zone: 'host1' }),
    nodeOf('news', 'topic', {}, snippet('managed')),
    nodeOf('push', 'push', { takesFrom: 'news' }),
    nodeOf('worker', 'worker', { takesFrom: 'jobs', data: 'orders kv files index' }),
    nodeOf('orders', 'shard-router', { shards: 'shards' }),
    nodeOf('shards', 'shard', { planner: 'planner' }),
    nodeOf('planner', 'shard-planner', { shards: 'shards' }),
    nodeOf('kv', 'key-value'),
    nodeOf('files', 'object-store'),
    nodeOf('index', 'search'),
  ] as { part: string }[];
  expect(new Set(nodes.map(({ part }) => part))).toEqual(new Set(PALETTE.map(({ id }) => id)));
  const { out, err } = await sim(
    'run',
    fileOf('all.json', JSON.stringify({ nodes })),
    '--until',
    '20s',
    '--json',
  );
  expect(err).toBe('');
  const { metrics } = JSON.parse(out) as RunResult;
  expect(metrics.errorsPerSec.count).toBe(0);
  for (const id of ['ads1', 'bank', 'db', 'push', 'worker', 'shards1', 'files', 'index'])
    expect(metrics[`${id}.requests.arrived`].count, id).toBeGreaterThan(0);
});
