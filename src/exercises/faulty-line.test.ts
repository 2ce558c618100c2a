/** The cause of a failure marks the faulty line, and tells what happened there. */
import { describe, expect, it } from 'vitest';
import { inputsOf } from '../labs/testing/runs';
import type { Memo } from '../nodes/own-code/invariants/support/memo';
import { createLog } from '../run/shared/log';
import { Session } from '../run/session';
import { builtIn } from '../scenario/model/parts';
import { INVARIANTS, scenarioOf } from './shared/scenario';
import { exerciseNamed, runnerFor } from './testing/checks';
import { FAULTY_LINES } from './testing/faulty-lines';
import { js, temptingSolution } from './testing/solutions';

describe('the cause', () => {
  it.each(FAULTY_LINES)('of $id that $title', async ({ id, source, seed = 1, inputs = [], says }) => {
    const run = await runnerFor(id, js(source));
    const { failure } = run({ seed, inputs: inputsOf(inputs), isBaseline: inputs.length === 0 });
    expect(failure?.cause?.says).toMatch(says);
    expect(source.split('\n')[(failure?.cause?.line ?? 0) - 1]).toMatch(/\/\/ !$/);
    const store = / (?:changed|wrote) .* at (\w+-kv) in line \d+: /.exec(failure?.cause?.says ?? '')?.[1];
    if (!store) return;
    expect(failure?.sketch?.arrows.map(({ to }) => to)).toContain(store);
    expect(failure?.sketch?.tags.map(({ node, says: tag }) => `${node} ${tag}`).join()).toMatch(
      new RegExp(`${store} (before: .*after: |.*→)`),
    );
  });

  it.each([
    ['pause', 'paused'],
    ['crash', 'down'],
  ])('names a %s of the node that lost its claim', async (action, state) => {
    const { source = '', inputs = [] } =
      FAULTY_LINES.find(({ says }) => says.source.includes('cas replaced')) ?? {};
    const run = await runnerFor('payment', js(source));
    const { failure } = run({ seed: 1, inputs: inputsOf([...inputs, `2s..9s ${action} n1`]) });
    expect(failure?.cause?.says).toContain(`n1 was ${state} when it lost the claim.`);
    expect(failure?.sketch?.faults).toHaveLength(1);
  });

  it('begins with the clock that made a gateway store an old time', async () => {
    const source = `node.on('take', async () => {
      const at = Date.now();
      const from = await node.rpc('lin-kv', { type: 'read', key: 'b' }).then((one) => one.value, () => ({ tokens: 5, at }));
      const tokens = Math.min(5, from.tokens + Math.max(0, at - from.at) / 200);
      if (tokens < 1) return { allowed: false };
      await node.rpc('lin-kv', { type: 'cas', key: 'b', from, to: { tokens: tokens - 1, at }, create_if_not_exists: true });
      return { allowed: true };
    });`;
    const run = await runnerFor('limiter', js(source));
    const { failure } = run({ seed: 3, inputs: inputsOf(['1.406s..3.05s skew n3 -1.406s']) });
    expect(failure?.cause?.says).toMatch(
      /^At [\d.]+ s, the clock of n3 was 1\.406 s behind, so n3 stored an old time\. .* line 6: \{tokens: .*, at: \d+ → \d+\}/,
    );
  });

  it('shows claims that are strings of JSON as JSON, and a stored key that a restart did not read', async () => {
    const source = `const log = [];
      for (let one; (one = node.disk.get('e' + log.length)); ) log.push(one);
      node.disk.set('e' + log.push({ at: Date.now() > 0 }), log.at(-1));
      setTimeout(() => node.disk.set('e' + log.push({ more: 1 }), log.at(-1)), 200);
      setTimeout(() => node.agree('the start of ' + node.id, JSON.stringify({ late: Date.now() > 500 })), 50);
      node.on('add', () => ({}));
      node.on('read', () => ({ value: 0 }));`;
    const run = await runnerFor('counter', js(source));
    const { failure } = run({ seed: 1, inputs: inputsOf(['1s..1.01s crash n1']) });
    expect(failure?.says).toMatch(/is \{"late":true\}\. .* said \{"late":false\}\.$/);
    expect(failure?.cause?.says).toMatch(
      /n1 had stored "e\d" in line \d\. Its restart did not read that key, but "e0" in line 2/,
    );
  });

  it('of a limiter comes with a span whose printed times give its number of tokens', async () => {
    const source = `let free = 0;
      node.on('take', () => {
        const next = Math.max(free, Date.now()) + 190;
        if (node.id !== 'n3' || next - Date.now() > 5 * 190) return { allowed: false };
        free = next;
        return { allowed: true };
      });`;
    const run = await runnerFor('limiter', js(source));
    const spans = Array.from({ length: 20 }, (_, i) => run({ seed: i + 1, inputs: [] }).failure?.says ?? '')
      .map((says) => /^From (\S+) s to (\S+) s, .* only (\d+) tokens/.exec(says))
      .filter((span) => span !== null);
    expect(spans.some(([, from]) => /\.\d{3}$/.test(from))).toBe(true);
    for (const [, from, until, tokens] of spans)
      expect(5 + Math.floor(Math.round(1000 * (Number(until) - Number(from))) / 200)).toBe(Number(tokens));
  });

  it('is the same in a run that has gone back to a checkpoint', async () => {
    const program = temptingSolution('cas');
    const { failure } = (await runnerFor('cas', program))({ seed: 1, inputs: [] });
    const scenario = scenarioOf(exerciseNamed('cas'), program);
    const spec = { scenario, invariants: INVARIANTS, knobs: {}, seed: 1, log: createLog([]) };
    const session = new Session(builtIn, spec, { clockMs: () => 0 });
    session.advance(failure?.atUs ?? 0);
    session.seekEvent((failure?.events ?? 0) >> 1);
    session.seekEvent(failure?.events ?? 0);
    expect(failure?.cause?.says).toMatch(/at lin-kv in line 17: \d+ → \d+/);
    expect((session.sim.world.invariants[0].memo as Memo).found?.cause).toEqual(failure?.cause);
  });
});
