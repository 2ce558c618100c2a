// @quick
/** The library beside the command line and the page. Its threads need the built package: see `cli/package.test.ts`. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { encodedMomentIn } from '../app/features/share/link';
import { readLink } from '../app/features/share/read-link';
import { openMoment } from '../app/features/share/testing/samples';
import { findScenario } from '../cli/subject';
import { fileOf, sim } from '../cli/testing/sim';
import { lab as caches } from '../labs/cache-patterns/lab';
import { releasedRevision } from '../labs/index';
import { labRevision } from '../scenario/formats/revision';
import { labCalled } from './at-hand';
import * as library from './main';

const { labs, linkTo, run, search, sweep, UsageError } = library;

const printed = async (...words: string[]): Promise<unknown> =>
  JSON.parse((await sim(...words, '--json')).out);
async function printedWithNotes(...words: string[]): Promise<unknown> {
  const { out, err } = await sim(...words, '--json');
  return { ...(JSON.parse(out) as object), notes: err.split('\n').filter(Boolean) };
}

const STALE = {
  outcome: 'invariant:no-stale-read',
  set: { 'app.updatesInsteadOfDeleting': true },
  workers: 1,
};
const own = caches.scenario;

it('exports these names and no others', () => {
  expect(Object.keys(library).sort()).toEqual([
    'CheckFailed',
    'UsageError',
    'compare',
    'labs',
    'linkTo',
    'run',
    'search',
    'simulate',
    'sweep',
  ]);
});

it.each([
  [undefined, 'must be an object'],
  [{ code: ';' }, 'needs the option exercise'],
  [{ exercise: 1 }, 'either the option file or the option code'],
  [{ exercise: 1, code: ';', seed: 1 }, 'has no option seed'],
  [{ exercise: 1, code: ';', seeds: 1.5 }, 'a whole number'],
  [{ exercise: 1, code: "import './a';" }, 'takes no imports'],
  [{ exercise: 1, file: new URL('none.js', import.meta.url) }, 'none.js cannot be read'],
])('simulate refuses wrong options %#', async (options, says) => {
  const refusal = library.simulate(options as library.SimulateOptions);
  await expect(refusal).rejects.toThrow(UsageError);
  await expect(refusal).rejects.toThrow(says);
});

describe('what --json prints is returned', () => {
  it('by labs, whatever was done to an earlier result', async () => {
    Object.assign(labs()[0].keywords, ['changed']);
    expect(labs()).toStrictEqual(await printed('list'));
  });

  it('by run', async () => {
    expect(run('raft', { seed: 7, until: '20s', inputs: ['5s crash s1'], set: undefined })).toStrictEqual(
      await printedWithNotes('run', 'raft', '--seed=7', '--until=20s', '--input=5s crash s1'),
    );
  });

  it('by search, for a lab and for its scenario @slow', async () => {
    const found = await printed(
      'search',
      'cache-patterns',
      `--outcome=${STALE.outcome}`,
      '--set=app.updatesInsteadOfDeleting=true',
      '--workers=1',
    );
    const both = [search('cache-patterns', STALE), search(own, { ...STALE, promises: ['no-stale-read'] })];
    const results = await Promise.all(both);
    expect(results.map(({ notes: _, ...result }) => result)).toStrictEqual([found, found]);
  });

  it('by sweep', async () => {
    const vary = { 'lb.strategy': ['roundRobin', 'powerOfTwo'], 'servers.present': '2..3' };
    const runs = await sweep('load-balancing', {
      vary,
      seeds: '1..2',
      until: '2s',
      shard: '1/2',
      workers: 1,
    });
    const words =
      '--vary lb.strategy=roundRobin,powerOfTwo --vary servers.present=2..3 --seeds 1..2 --until 2s';
    const { out } = await sim(
      'sweep',
      'load-balancing',
      ...words.split(' '),
      '--shard=1/2',
      '--workers=1',
      '--json',
    );
    expect(runs.map(({ notes: _, ...one }) => JSON.stringify(one))).toEqual(out.trim().split('\n'));
  });

  it('for a scenario, which stays as it is', async () => {
    const scenario = { $schema: 'for editors', ...own };
    const text = JSON.stringify(scenario);
    const file = fileOf('own.json', text);
    expect({ ...run(scenario, { until: '2s', set: STALE.set }), lab: file }).toStrictEqual(
      await printedWithNotes('run', file, '--until=2s', '--set=app.updatesInsteadOfDeleting=true'),
    );
    expect(JSON.stringify(scenario)).toBe(text);
  });
});

/** The paths of the fields that JSON or a copy would miss. */
function hiddenFieldsOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(Object.getOwnPropertyDescriptors(value)).flatMap(([name, field]) => {
    if (Array.isArray(value) && name === 'length') return [];
    return field.enumerable && 'value' in field
      ? hiddenFieldsOf(field.value, `${path}.${name}`)
      : `${path}.${name}`;
  });
}

it('hides no field of a result, so JSON keeps the notes', async () => {
  const options = { until: '1s', inputs: ['5s crash s1'] };
  const few = { seeds: '1..1', workers: 1 };
  const results = [
    run('raft', { ...options, signals: true }),
    await sweep('raft', { ...options, ...few }),
    await search('cache-patterns', { ...STALE, ...few, until: '1ms', set: { 'links.latencyMs': '1.000' } }),
    await library.compare('retries', { ...few, situation: 'overload', with: { spike: 5 } }),
  ];
  expect(hiddenFieldsOf([labs(), results])).toEqual([]);
  for (const result of results) {
    expect(result.notes).toHaveLength(1);
    expect(JSON.stringify(result)).toContain(`"notes":${JSON.stringify(result.notes)}`);
  }
});

it('notes what had no effect in the result of that call, and prints nothing', async () => {
  // This comes first, because it would remove the spies.
  const { err } = await sim('run', 'raft', '--until=3s', '--input=5s crash s1');
  const writes = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write'));
  const { exitCode } = process;
  expect(run('raft', { until: '3s', inputs: ['5s crash s1'] }).notes).toEqual([err.trim()]);
  const { seed, notes } = await search('cache-patterns', { ...STALE, seeds: '1..1', until: '1ms' });
  expect([seed, notes, process.exitCode]).toEqual([null, [], exitCode]);
  for (const write of writes) {
    expect(write).not.toHaveBeenCalled();
    write.mockRestore();
  }
});

it('finds every stored revision of a lab or an outage, as the command line does', async () => {
  const files = readdirSync(join(import.meta.dirname, '..', 'labs'), { recursive: true, encoding: 'utf8' });
  const stored = files.flatMap((file) => {
    const [, id, revision] = /([\w-]+)[\\/]released[\\/](\w{8})\.json$/.exec(file) ?? [];
    return id ? [{ name: `${id}@${revision}`, revision }] : [];
  });
  expect(stored.filter(({ name }) => name.startsWith('slack-2022@'))).not.toEqual([]);
  for (const { name, revision } of stored)
    for (const found of [labCalled(name), await findScenario(name)])
      expect(releasedRevision(found.scenario) ?? labRevision(found), name).toBe(revision);
});

describe('a link', () => {
  const [released] = readdirSync(join(import.meta.dirname, '..', 'labs', 'load-balancing', 'released'));

  it.each<[string, library.RunOptions]>([
    ['raft', { seed: 7, inputs: ['4s crash s2', '1s..3s crash s1', '6s crash s3', '9s restart s2'] }],
    ['load-balancing', { set: { 'lb.strategy': 'Power of two', 'servers.present': 2 }, seed: 0 }],
    [`load-balancing@${released.replace('.json', '')}`, { inputs: ['2s set lb.strategy power-of-two'] }],
  ])('to %s opens with the same hash', async (name, options) => {
    const result = run(name, { until: '6s', ...options });
    const link = linkTo(structuredClone(result), { base: 'https://example.org/play/' });
    const [id] = name.split('@');
    expect(link).toContain(`https://example.org/play/#/${id}/m/1.`);
    const read = await readLink(id, encodedMomentIn(new URL(link).hash, id) ?? '');
    if (!read.ok) throw new Error(read.problem);
    const stand = { us: result.untilUs, events: result.events, hash: result.traceHash };
    expect(read.value).toMatchObject(stand);
    expect(await openMoment(read.value)).toMatchObject({ known: true, stand });
  });
});

describe('wrong input throws a UsageError', () => {
  type Name = Exclude<keyof typeof library, 'UsageError'>;

  async function sentenceOf(name: Name, ...given: unknown[]): Promise<string> {
    try {
      await (library[name] as (...given: unknown[]) => unknown)(...given);
    } catch (error) {
      if (error instanceof UsageError) return error.message;
      throw error;
    }
    throw new Error('It was taken.');
  }

  it.each<[Name, string, object, ...string[]]>([
    ['run', 'rafts', {}],
    ['run', 'raft@0', {}],
    ['run', 'raft', { seed: NaN }, '--seed=NaN'],
    ['run', 'raft', { until: '721h' }, '--until=721h'],
    ['run', 'raft', { set: { 's1.nothing': 1 } }, '--set=s1.nothing=1'],
    ['run', 'raft', { inputs: ['5s crash s99'] }, '--input=5s crash s99'],
    ['search', 'raft', {}],
    ['sweep', 'raft', { workers: 257 }, '--workers=257'],
  ])('with the sentence of the command line: %s %s %j', async (name, lab, options, ...words) => {
    expect(await sentenceOf(name, lab, options)).toBe((await sim(name, lab, ...words)).err.trim());
  });

  const circle = { ...own, nodes: [] as unknown[] };
  circle.nodes.push({ ...own.nodes[0], params: { to: circle } });
  const withNode = (more: object) => ({ ...own, nodes: [{ ...own.nodes[0], ...more }], links: [] });
  const short = run('raft', { until: '1ms' });

  it.each<[string, Name, ...unknown[]]>([
    ['labs takes no arguments.', 'labs', {}],
    ['must be the name of a lab, or a scenario; it is undefined.', 'run'],
    ['must be an object; it is null.', 'run', 'raft', null],
    ['There is no lab called', 'run', 'raft@7cfecfcb@1'],
    ['two arguments at most', 'run', 'raft', {}, {}],
    [
      'run has no option input; it has seed, until, set, inputs, promises, signals, variant.',
      'run',
      'raft',
      { input: [] },
    ],
    ['seed must be a number; it is "7".', 'run', 'raft', { seed: '7' }],
    ['until must be a text such as "30s"; it is 20.', 'run', 'raft', { until: 20 }],
    ['inputs[0] must be a text', 'run', 'raft', { inputs: new Array(1) }],
    ['it is Map.', 'run', 'raft', { set: new Map() }],
    ['__proto__ is not a setting', 'run', 'raft', { set: { ['__proto__']: 1 } }],
    ['a.b must be a number, a text', 'run', 'raft', { set: { 'a.b': circle } }],
    ['a lab has its own', 'run', 'raft', { promises: [] }],
    ['There is no invariant called peace.', 'run', own, { promises: ['peace'] }],
    ['nodes.0.params.to of the scenario', 'run', circle],
    ['it is Map.', 'run', withNode({ params: new Map() })],
    ['which does not exist', 'sweep', withNode({ kind: 'oracle' })],
    ['without the option promises', 'search', own, STALE],
    ['is given an empty value', 'sweep', 'raft', { vary: { 'links.latencyMs': [] } }],
    ['at most 10000 runs', 'sweep', 'raft', { seeds: '0..10000' }],
    ['needs the result of run', 'linkTo', { seed: 1 }],
    ['base must be an address', 'linkTo', short, { base: 'example.org' }],
    ['give the option scenario', 'linkTo', { ...run(own, { until: '1ms' }) }],
    ['over a day', 'linkTo', { ...short, untilUs: 1e11 }],
    ['at most 2000 inputs', 'linkTo', { ...short, inputs: new Array(2001).fill('1s crash s1') }],
  ])('that says: %s', async (says, name, ...given) => {
    expect(await sentenceOf(name, ...given)).toContain(says);
  });
});
