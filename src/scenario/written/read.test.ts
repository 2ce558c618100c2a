// @quick
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labEntries, loadLab } from '../../labs/index';
import { buildModel } from '../model/build';
import { lacksOf } from '../model/warnings/lacks';
import { builtIn, loadParts } from '../model/parts';
import { labRevision } from '../formats/revision';
import type { Scenario } from '../system/types';
import { readWithKinds } from './file';
import { scenarioSchema } from './json-schema';
import { readScenario } from './read';

const docs = readFileSync('docs/reference/system-files.md', 'utf8');
const shop = /```json\n(.*?)```/s.exec(docs)?.[1] ?? '';
const clients = { id: 'clients', kind: 'traffic-source', params: { to: 'api' } };
const api = { id: 'api', kind: 'service', count: 2 };

function read(content: unknown): Scenario {
  const result = readScenario(builtIn, content);
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}
function refusal(content: unknown): string {
  const result = readScenario(builtIn, content);
  return result.ok ? '' : result.problem;
}
const delays = (more: object): string[] =>
  read({ nodes: [clients, api], ...more }).links.map(
    ({ between, latencyMs, oneWay }) => `${between.join(oneWay ? '>' : ' ')} ${String(latencyMs)}`,
  );

describe('a short file', () => {
  it('is enough for the shop of the manual, which lacks nothing and flows from left to right', () => {
    const scenario = read(JSON.parse(shop));
    expect(scenario.nodes.map(({ id, at }) => `${id}:${at[0] / 330}`).join(' ')).toBe(
      'clients:0 lb:1 api1:2 api2:2 api3:2 cache:3 db:3 pg1:4 pg2:4 pg3:4 witness:5 mails:3 mailer1:4 mailer2:4',
    );
    expect(lacksOf(buildModel(builtIn, scenario))).toEqual([]);
    expect(scenario.links.map(({ latencyMs }) => latencyMs).join(' ')).toMatch(/^20( 1)+$/);
    expect(read(scenario)).toEqual(scenario);
  });

  it('spreads members over zones', () => {
    const { nodes } = read({ nodes: [{ ...api, id: 's3', count: 3, zones: ['east', 'west'] }] });
    expect(nodes.map(({ id, group, zone }) => [id, group, zone].join())).toEqual([
      's3-1,s3,east',
      's3-2,s3,west',
      's3-3,s3,east',
    ]);
  });

  it('gives its guesses to each member, and they change neither model nor revision', () => {
    const guessed = ['workers', 'count'];
    const [plain, marked] = [api, { ...api, guessed }].map((node) => read({ nodes: [clients, node] }));
    expect(marked.nodes.map((node) => node.guessed)).toEqual([undefined, guessed, guessed]);
    expect(JSON.stringify(plain)).not.toContain('guessed');
    expect(buildModel(builtIn, marked).nodes).toEqual(buildModel(builtIn, plain).nodes);
    const [one, other] = [plain, marked].map((scenario) => labRevision({ scenario, invariants: [] }));
    expect(one).toBe(other);
  });

  it('names a guess that is no parameter', () => {
    expect(refusal({ nodes: [clients, { ...api, guessed: ['workers', 'latency'] }] })).toBe(
      'The node api has a guess latency, which a service does not know (nodes.1.guessed.1). Did you mean serviceTimeMs?',
    );
  });

  it('links groups, and a link to a member comes before that of its group', () => {
    const all = { between: ['clients', 'api'], latencyMs: 5 };
    const one = { between: ['api2', 'clients'], latencyMs: 9 };
    expect(delays({ links: [all, one] })).toEqual(['clients api1 5', 'api2 clients 9']);
    expect(delays({ links: [all, { ...one, oneWay: true }] })).toEqual([
      'clients api1 5',
      'clients>api2 5',
      'api2>clients 9',
    ]);
  });

  it('changes only the links and the properties that it names', () => {
    const usual = ['clients api1 20', 'clients api2 20'];
    expect(delays({ links: [] })).toEqual(usual);
    expect(delays({ links: [{ between: ['api', 'api'], latencyMs: 3 }] })).toEqual(['api1 api2 3', ...usual]);
    expect(delays({ links: [{ between: ['clients', 'api'], lossRatio: 0.1 }] })).toEqual(usual);
    expect(delays({ defaultDelays: false })).toEqual(['clients api1 0', 'clients api2 0']);
  });
});

it('the scenario of each lab is read as it is', async () => {
  for (const { id } of labEntries) {
    const lab = await loadLab(id);
    expect(read(lab?.scenario)).toEqual(lab?.scenario);
  }
});

describe('mistakes', () => {
  it('are told as the manual shows them', async () => {
    const text = shop.replace('workers', 'threads').replace('"kind": "cache"', '"kind": "redis"');
    const result = await readWithKinds(builtIn, loadParts, { name: 'shop.json', bytes: Buffer.from(text) });
    expect(result).toEqual({ ok: false, problem: /```text\n(.*?)\n```/s.exec(docs)?.[1] });
  });

  it('of form, kinds, parameters and references are all told at once, and once for a group', () => {
    const nodes = [
      { ...clients, params: { to: 'apy', rps: 5, writeRatio: 7 } },
      {
        ...api,
        workers: 3,
        instances: 2,
        params: { data: ['db'], count: 2 },
        callSettings: { db: { timeout: 5, retries: 2 } },
      },
      { id: 'db', kind: 'Postgres', zones: ['a', 'b'], params: { threads: 1 } },
    ];
    const lines = refusal({
      speed: 1,
      seed: 'x',
      nodes,
      links: [{ between: ['client', 'api'], delay: 4 }],
    }).split('\n');
    const wanted = [
      '16 mistakes',
      'must be a number',
      'mean pace?',
      '(nodes.0.params.to). Did you mean api?',
      'mean ratePerSec?',
      'from 0 to 1',
      'as one text',
      'mean timeoutMs?',
      'mean attempts?',
      '"params": { "workers"',
      'mean count?',
      '"count" beside "kind"',
      'count of at least 2',
      'mean database?',
      'mean workers?',
      'mean latencyMs?',
      'mean clients?',
    ];
    expect(lines).toEqual(wanted.map((words): unknown => expect.stringContaining(words)));
  });

  const large = [
    { ...api, count: 50, params: { calls: 'b' } },
    { ...api, id: 'b', count: 50 },
  ];
  const repeated = [
    ...Array.from({ length: 50 }, (_, i) => ({ between: [`api${i + 1}`, 'b'] })),
    ...Array.from({ length: 5000 }, () => ({ between: ['api', 'b'] })),
  ];
  it.each([
    [{ nodes: [{ ...api, count: 1e12, wrong: 1 }] }, '200 nodes'],
    [{ nodes: [clients, { ...api, count: 200 }] }, '201 nodes'],
    [{ nodes: large, links: repeated }, 'the same nodes many times'],
    [{ nodes: [api, { id: 'api2', kind: 'cache' }] }, 'two nodes are called api2'],
    [
      { nodes: [clients, api], links: [{ between: ['clients', 'api'] }, { between: ['api', 'clients'] }] },
      'two links',
    ],
  ])('limits and doubles get one line: %#', (content, words) => {
    expect(refusal(content).split('\n')).toEqual([expect.stringContaining(words)]);
  });

  it('never make the reader throw', async () => {
    const field = fc.constantFrom(
      'id',
      'kind',
      'count',
      'zones',
      'params',
      'at',
      'group',
      'operations',
      'between',
      'nodes',
      'links',
    );
    const change = fc.dictionary<string, unknown>(field, fc.jsonValue({ maxDepth: 2 }), { maxKeys: 2 });
    await fc.assert(
      fc.property(change, change, change, (node, link, whole) => {
        refusal({
          nodes: [clients, { ...api, ...node }],
          links: [{ between: ['api', 'clients'], ...link }],
          ...whole,
        });
      }),
    );
  });
});

it('the JSON schema has the short form, and the parameters of each kind', () => {
  const kinds = (builtIn.kindNames ?? []).flatMap((name) => builtIn.kind(name) ?? []);
  expect(scenarioSchema(kinds)).toMatchObject({
    required: ['nodes'],
    properties: {
      nodes: {
        maxItems: 200,
        items: { required: ['id', 'kind'], properties: { count: { type: 'integer', minimum: 1 } } },
      },
    },
    definitions: {
      service: { additionalProperties: false, properties: { workers: { type: 'integer', maximum: 1e5 } } },
    },
  });
});
