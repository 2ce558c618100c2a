/** The verdict on honest and dishonest designs, own challenges, and results. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { add } from '../../builder/add';
import { connect } from '../../builder/connect';
import { valuesOf } from '../../builder/kinds';
import { fitToChallenge } from '../../builder/limits';
import { lab } from '../../labs/load-balancing/lab';
import { UNCHECKED } from '../../run/shared/class-versions';
import { seal } from '../../scenario/formats/seal';
import { collectResults } from '../../run/shared/class-results';
import { builtIn } from '../../scenario/model/parts';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';
import { parseInput } from '../../scenario/text/read-input';
import { admit, challengeProblem } from '../runs/admit';
import { challengeTables } from './class';
import { checkChallenge, readChallenge, writeChallenge } from './file';
import { draftOf, fitted, withoutUnused } from './make';
import { resultPath, termsOf } from './result';
import { byId, done, drawn, judged } from '../testing/judged';
import { TEMPTING } from '../testing/tempting';
import { runsOf } from '../runs/trials';
import type { Sketch, Tried } from './types';
import { Jury } from './verdict';
import { reasonsOf } from './words';

const [hundred, oneDown, storm, region] = ['hundred', 'one-down', 'storm', 'region'].map(byId);

function edited(name: string, change: Partial<ScenarioNode>, design = drawn(hundred)): Scenario {
  const edit = (node: ScenarioNode) => ({ ...node, ...change, params: { ...node.params, ...change.params } });
  return {
    ...design,
    nodes: design.nodes.map((node) => ([node.id, node.group].includes(name) ? edit(node) : node)),
  };
}

describe('a text editor wins nothing', () => {
  it.each<[string, Partial<ScenarioNode>, string]>([
    ['api', { params: { workers: 40 } }, 'workers must be 4, not 40'],
    ['api', { params: { cores: 1 } }, 'cores must be 0'],
    ['api', { operations: { read: [{ steps: [{ workMs: 0 }] }] } }, 'operations must be left out'],
    ['api', { callSettings: { db: { share: 0.1 } } }, 'share'],
    ['api', { params: { workers: 8, serviceTimeMs: 5 } }, 'a worker only consumes messages'],
    ['api', { params: { workers: 64, serviceTimeMs: 20, queueCapacity: 100 } }, 'not the Service on offer'],
    ['api', { present: false }, 'spare members'],
    ['clients', { params: { ratePerSec: 1 } }, 'ratePerSec must be 100'],
    ['clients', { present: false }, 'present must be true'],
    ['clients', { params: { to: '' } }, 'Nothing flows'],
    ['db', { id: 'store' }, 'db is missing'],
    ['db', { kind: 'cache' }, 'of the kind database'],
  ])('%s with %j', (name, change, says) => {
    expect(admit(builtIn, hundred, edited(name, change)).problems.join()).toContain(says);
  });

  it.each<[string, Sketch, string]>([
    ['hundred', { more: { part: 'clients', params: { to: 'lb' } } }, 'not on offer'],
    ['hundred', { lb: { part: 'balancer', params: { servers: 'db' } } }, 'without a service'],
    [
      'hundred',
      { api: { part: 'service', count: 3, params: { callsOnWrite: 'db' } } },
      'reads of clients reach no store',
    ],
    ['hundred', { scaler: { part: 'autoscaler', params: { group: 'db' } } }, 'cannot change its count'],
    ['greedy', { robot: { params: { to: 'api1' } } }, 'only one address'],
    ['mails', { post: { params: { takesFrom: 'orders' } } }, 'post is given'],
  ])('%s with %j', async (id, more, says) => {
    const challenge = byId(id);
    const verdict = await judged(challenge, drawn(challenge, { ...challenge.reference, ...more }), 1);
    expect(verdict.held).toBe(0);
    expect(reasonsOf(challenge, verdict).join()).toContain(says);
  });

  it('names of parts, prices, links, zones and warm-up change nothing, and a note says so', () => {
    const design = edited('api', { part: 'partner', zone: 'moon' });
    const links = design.links.map((link) => ({ ...link, latencyMs: 0 }));
    const { scenario, notes } = admit(builtIn, hundred, {
      ...design,
      links,
      warmUpSec: 24,
      prices: { service: 0 },
    });
    expect(scenario).toEqual(drawn(hundred));
    expect(notes).toHaveLength(5);
  });

  it('no zone is safe, and no member hides behind the first', async () => {
    expect(admit(builtIn, region, edited('db', { zone: 'moon' }, drawn(region))).problems.join()).toContain(
      'east, west, north',
    );
    const north = ['lb', 'api', 'db'].reduce(
      (design, name) => edited(name, { zone: 'north' }, design),
      drawn(region),
    );
    expect(await judged(region, north)).toMatchObject({ seeds: 6, held: 4 });
    const hidden = edited('clients', { params: { to: 'lb2' } }, drawn(oneDown));
    expect(runsOf(oneDown, hidden, 1).map(({ about }) => about)).toEqual(['lb1', 'lb2', 'api1', 'db1']);
  });
});

it('a file without parts and links is the same design', () => {
  const [mails, design] = [byId('mails'), drawn(byId('mails'))];
  const bare = { ...design, links: [], nodes: design.nodes.map(({ part: _, ...node }) => node) };
  expect(admit(builtIn, mails, bare)).toEqual({ scenario: design, problems: [], broken: {}, notes: [] });
});

it.each(['database', 'replica', 'shard', 'key-value'])('a drawing with a %s is allowed', (store) => {
  let design = drawn(oneDown, {});
  for (const id of ['cdn', 'limiter', 'balancer', 'service', 'cache', 'queue', 'worker', 'autoscaler', store])
    design = done(add(builtIn, design, id, id));
  for (const way of [
    ['clients', 'cdn', 'limiter', 'balancer', 'service', 'cache'],
    ['autoscaler', 'service', store],
    ['service', 'queue', 'worker'],
  ])
    for (const [i, to] of way.slice(1).entries()) design = done(connect(builtIn, design, way[i], null, to));
  const { scenario, problems, broken, notes } = admit(builtIn, oneDown, design);
  expect([problems, broken]).toEqual([[], {}]);
  // Outside a challenge, a new balancer is a managed service.
  expect(notes).toEqual([expect.stringMatching(/^A challenge has no managed services/)]);
  const fitting = fitToChallenge(oneDown, design);
  expect(admit(builtIn, oneDown, fitting)).toEqual({ scenario, problems, broken, notes: [] });
});

it.each([
  ['replica', 'applyTimeMs', 5],
  ['replica', 'shipEveryMs', 200],
  ['key-value', 'writeTimeMs', 2],
])('a %s with the %s of version 1, %i, is judged like a new one', (part, param, value) => {
  const memberOf = ({ nodes }: Scenario): ScenarioNode => nodes.filter((node) => node.part === part)[0];
  const valueIn = (design: Scenario) => valuesOf(builtIn, memberOf(design))[param];
  const fresh = done(add(builtIn, drawn(oneDown, {}), part, 'added'));
  const admitWith = (own: number) =>
    admit(builtIn, oneDown, edited(memberOf(fresh).id, { params: { [param]: own } }, fresh));
  expect(valueIn(fresh)).not.toBe(value);
  expect(valueIn(admitWith(value).scenario)).toBe(valueIn(fresh));
  expect(admitWith(value).problems).toEqual(admit(builtIn, oneDown, fresh).problems);
  expect(admitWith(1).problems.join()).toContain(`${param} must be ${String(valueIn(fresh))}, not 1`);
});

it.each([
  [[7], { passes: true, held: 29, seeds: 30 }],
  [[7, 30], { passes: false, held: 28, seeds: 30 }],
  [[1, 3, 4], { passes: false, held: 1, seeds: 3 }],
])('with the bad seeds %j, three workers find %j', async (bad, wanted) => {
  const jury = new Jury(storm, admit(builtIn, storm, drawn(storm)));
  const ask = (seed: number): Promise<Tried[]> =>
    Promise.resolve([
      {
        trial: 0,
        about: '',
        seed,
        inputs: [],
        figures: [],
        cost: bad.includes(seed) ? 41 : 40,
        unstored: null,
        stopped: null,
      },
    ]);
  await Promise.all([jury.work(ask), jury.work(ask), jury.work(ask)]);
  expect(jury.verdict()).toMatchObject(wanted);
});

it('a missed target names its run, its time and its cause', async () => {
  const { targets } = await judged(oneDown, drawn(oneDown, TEMPTING['one-down']['one database']), 1);
  expect(targets[0].worst).toMatchObject({
    seed: 1,
    inputs: ['5s crash db'],
    miss: {
      opensAtSec: 4,
      cause: 'When db is gone, nothing takes its place: it is a single point of failure.',
    },
  });
});

describe('an own challenge', () => {
  it('the example of the manual is read as Windows saves it, and its reference holds', async () => {
    const text =
      /```json\n(.*?)```/s.exec(readFileSync('docs/how-to/design-challenges.md', 'utf8'))?.[1] ?? '';
    const read = readChallenge('a.json', Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'));
    if (!read.ok) throw new Error(read.problem);
    expect((await judged(read.value, drawn(read.value), 3)).held).toBe(3);
  });

  it.each([
    [{ title: '' }, 'title of the challenge must not be empty.'],
    [{ targets: [] }, 'must not be empty'],
    [{ targets: [{ says: 'a', of: 'p95' }] }, 'needs atLeast or atMost'],
    [{ targets: [{ says: 'a', of: 'p95', atMost: 1, at: 'db' }] }, 'must name given clients'],
    [{ title: ' ' }, 'must not be empty.'],
    [{ offers: ['redis'] }, 'must be one of'],
    [{ trials: [{ title: 'a', inputs: ['1s crash @redis'] }] }, 'names @redis'],
    [{ trials: [{ title: 'a', inputs: ['1s crash dbb'] }] }, 'dbb'],
    [{ given: { ...hundred.given, db: { part: 'database', count: 200 } } }, 'at most 200'],
  ])('%j is refused', (change, says) => {
    const read = checkChallenge({ ...hundred, ...change });
    expect(read.ok ? challengeProblem(builtIn, read.value) : read.problem).toContain(says);
  });

  it.each([
    ['11211801us..13211801us slow s2 1000', 'Slow s2 ×1000 for 2 s at 11.2 s', lab.scenario],
    ['5s crash api2', 'Crash one service at 5 s', drawn(hundred)],
  ])('names the trial %s in words', (text, title, scenario) => {
    const input = parseInput(text, 'i');
    const draft = draftOf(builtIn, { scenario, inputs: input.ok ? [input.value] : [], atUs: 9e6 });
    expect(draft.trials[0].title).toBe(title);
  });

  it('leaves out the nodes that a variant does not use, unless another node names them', () => {
    const idsWithout = (id: string) =>
      withoutUnused(builtIn, lab.scenario, [id]).nodes.map((node) => node.id);
    expect(idsWithout('clients')).not.toContain('clients');
    expect(idsWithout('lb')).toContain('lb');
  });

  it.each([
    ['5s crash api2', '5s crash @service', ['clients'], drawn(hundred)],
    ['5s crash s2', '5s crash s2', ['clients', 'lb', 'servers'], lab.scenario],
  ])('is made of a run with %s', async (text, trial, given, scenario) => {
    const input = parseInput(text, 'i');
    const draft = draftOf(builtIn, { scenario, inputs: input.ok ? [input.value] : [], atUs: 9e6 });
    const read = checkChallenge(
      JSON.parse(JSON.stringify(writeChallenge(fitted(draft, await judged(draft, scenario, 2))))),
    );
    if (!read.ok) throw new Error(read.problem);
    expect(read.value.trials[0].inputs).toEqual([trial]);
    expect(challengeProblem(builtIn, read.value)).toBeNull();
    expect((await judged(read.value, drawn(read.value), 4)).held).toBe(4);
    expect(Object.keys(read.value.given)).toEqual(given);
  });
});

it('the table of a class judges again, and keeps an altered challenge apart', async () => {
  const link = async (name: string, design: Scenario, challenge = storm) =>
    `https://example.org/#${await resultPath(challenge, { name, atSec: 1e9, design })}`;
  const [ada, bo] = [await link('Ada', drawn(storm)), await link('Bo', drawn(storm, {}))];
  const cy = await link('Cy', drawn(storm, {}), { ...storm, budget: 999 });
  const text = [ada.replace(/.{60}/g, '$&\n> '), bo, bo, cy, bo.slice(0, 90)].join('\n');
  const gathered = await collectResults([{ name: 'Mail', text }]);
  const [ours, other] = await challengeTables(gathered, judged);
  expect(ours.rows.map(({ name, points }) => `${name} ${points}`)).toEqual(['Ada 1', 'Bo 0']);
  expect(other.remarks.join()).toContain('A different challenge has the same title, and differs in: budget.');
  expect(other.remarks).toContain(UNCHECKED);
  expect(ours.remarks.join()).not.toContain('other version');
  expect(gathered.unread).toEqual([expect.stringContaining('cut off')]);
});

it('the table of a class names who fails a challenge that had other terms for them', async () => {
  const d = drawn(storm, {});
  const codes = await Promise.all([
    seal(2, { c: storm.id, n: 'Ada', t: 1, d }),
    seal(3, { c: storm.id, n: 'Bo', t: 1, e: termsOf({ ...storm, budget: 999 }), d }),
    seal(3, { c: storm.id, n: 'Cy', t: 1, e: termsOf({ ...storm, brief: 'Other words.' }), d }),
  ]);
  const text = codes.map((code) => `#/challenges/r/${code}`).join('\n');
  const [{ remarks }] = await challengeTables(await collectResults([{ name: 'Mail', text }]), judged);
  expect(remarks).toEqual([
    expect.stringMatching(/other version of Faultline .* may have given: Ada, Bo\.$/),
  ]);
});
