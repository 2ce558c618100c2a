import { describe, expect, it } from 'vitest';
import type { Input } from '../../kernel/shared/input';
import { labRevision } from '../../scenario/formats/revision';
import type { Program } from '../../scenario/system/types';
import { labOf } from './lab';
import { programAsMade } from './moment';
import { INVARIANTS, scenarioOf } from './scenario';
import { termsOf, withTerms } from './terms';
import { checked, exerciseNamed, runnerFor } from '../testing/checks';
import { js } from '../testing/solutions';

const idsOf = (id: string, program: Program) =>
  scenarioOf(exerciseNamed(id), program)
    .nodes.map((node) => node.id)
    .slice(1);

/** A counter in a store. `before` runs before the read of a client. */
const counterOn = (store: string, before = '') =>
  js(`const ask = (body) => node.rpc('${store}', body, 5000);
const read = () => ask({ type: 'read', key: 'sum' }).then(({ value }) => value, (error) => { if (error.code !== 20) throw error; return 0; });
node.on('read', async ({ msg_id }) => { ${before}; return { value: await read() }; });
node.on('add', async ({ delta }) => {
  for (;;) {
    const from = await read();
    try { return void await ask({ type: 'cas', key: 'sum', from, to: from + delta, create_if_not_exists: true }); }
    catch (error) { if (error.code !== 22) throw error; }
  }
});`);
const FRESH = "await ask({ type: 'write', key: node.id, value: msg_id })";

describe('stores', { timeout: 60_000 }, () => {
  it('join when the code names them, unless they would do the exercise', () => {
    expect(idsOf('cas', js('1'))).toEqual(['n1', 'n2', 'n3', 'lin-kv']);
    expect(idsOf('counter', js('"lin-tso", `seq-kv` // lww-kv'))).toEqual([
      'n1',
      'n2',
      'n3',
      'seq-kv',
      'lin-tso',
    ]);
    expect(idsOf('register', js("'lin-kv'"))).toEqual(['n1', 'n2', 'n3']);
  });

  it.each([
    ['cas', 'seq-kv', '', 'failed'],
    ['cas', 'seq-kv', "await ask({ type: 'write', key: 'same', value: 1 })", 'failed'],
    ['cas', 'seq-kv', FRESH, 'passed'],
    ['counter', 'seq-kv', FRESH, 'passed'],
    ['cas', 'lww-kv', FRESH, 'failed'],
  ])('in %s, a counter on %s that reads after “%s” has %s', async (id, store, before, verdict) => {
    const result = await checked(id, counterOn(store, before), { seeds: 6 });
    expect([result.verdict, result.failure?.kind ?? 'answer'], result.says).toEqual([verdict, 'answer']);
  });

  it('a stale read is the cause, at the line that asked', async () => {
    expect((await checked('cas', counterOn('seq-kv'), { seeds: 6 })).failure?.cause).toMatchObject({
      says: expect.stringMatching(
        /seq-kv sent \d+ to n\d for the key sum, although it had acknowledged \d+/,
      ) as string,
      line: 2,
    });
  });

  it('seq-kv gives old values, but none behind what a client has seen or written', async () => {
    const program = js(`const ask = (body) => node.rpc('seq-kv', { key: 'k', ...body });
node.on('generate', ({ msg_id }) => ({ id: msg_id }));
const read = () => ask({ type: 'read' }).then(({ value }) => value, () => 0);
void (async () => {
  let last = 0;
  if (node.id !== 'n1') await sleep(3000);
  for (let i = 1; i <= 20; i++) {
    if (node.id === 'n1') await ask({ type: 'write', value: (last = i) });
    const value = await read();
    if (value < last) throw new Error('went back');
    if (i === 1 && node.id !== 'n1' && value < 20) globalThis.wasStale = true;
    last = value;
  }
  await sleep(3000);
  if (globalThis.wasStale) throw new Error('stale, then ' + last);
})();`);
    const run = await runnerFor('ids', program);
    for (const seed of [1, 2, 3]) expect(run({ seed, inputs: [] }).failure?.says).toContain('stale, then 20');
  });
});

describe('a program for Maelstrom', () => {
  const program = js(`require('readline').createInterface({}).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.node_id) return;
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: 'echo_ok', in_reply_to: body.msg_id, echo: dest } }));
});`);

  it('has names from n0, in messages and in sentences', async () => {
    expect((await checked('echo', program)).says).toMatch(/to n0 and got back "?n0/);
    expect(labOf(exerciseNamed('echo'), program).firstBreak).toBe('crash n0');
  });

  it('keeps the names of a stored run that began with n1', () => {
    const exercise = exerciseNamed('ids');
    for (const [made, first] of [
      [program, 'n0'],
      [{ ...program, isUnfitted: true }, 'n1'],
    ] as const) {
      const lab = { scenario: scenarioOf(exercise, made), invariants: INVARIANTS };
      for (const revision of [labRevision(lab), labRevision(lab, { engine: 3, guest: [1, '4dc2ff0d'] })])
        expect(idsOf('ids', programAsMade(exercise, program, revision))[0]).toBe(first);
    }
  });

  it('is not troubled by a kept failure of other names', async () => {
    const inputs: Input[] = [
      { id: 'i1', atUs: 1e6, untilUs: 2e6, action: 'crash', target: 'n1', args: [], muted: false },
    ];
    const run = await runnerFor('echo', js(program.source.replace('echo: dest', 'echo: body.echo')));
    expect(run({ seed: 1, inputs }).failure).toBeNull();
  });
});

it('terms travel in the code, and the usual ones change nothing', () => {
  const terms = { waitSec: 12.5, without: ['crash', 'clock'] };
  const program = withTerms(js('a();\n'), terms);
  expect(termsOf(program)).toEqual(terms);
  expect(withTerms(program, {})).toEqual(js('a();\n'));
});
