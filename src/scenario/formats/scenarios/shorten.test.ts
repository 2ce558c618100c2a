// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labEntries, loadLab } from '../../../labs/index';
import { pack } from '../pack';
import { builtIn } from '../../model/parts';
import { checkScenario } from './schema';
import { shortenScenario } from './shorten';
import { emptyScenario, type Scenario, type ScenarioNode } from '../../system/types';
import { readScenario } from '../../written/read';

function read(content: unknown): Scenario {
  const result = readScenario(builtIn, content);
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}
const asStored = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
/** As text, because the order of fields counts for the revision of a scenario. */
const checkedText = (value: unknown): string => JSON.stringify(checkScenario(asStored(value)));

const zone = ['a', 'b', 'c'];
const tiers = (count: number) => ({
  slo: { successPercent: 99.9, latencyMs: 200 },
  nodes: [
    { id: 'users', kind: 'traffic-source', params: { to: 'lb' } },
    { id: 'lb', kind: 'balancer', count: 2, params: { servers: 'web' } },
    { id: 'web', kind: 'service', count, zone, params: { calls: 'api' } },
    { id: 'api', kind: 'service', count, zone, params: { data: 'redis db' } },
    { id: 'redis', kind: 'cache', count: 3, zone },
    { id: 'db', kind: 'database' },
  ],
});

describe('the short form', () => {
  it('has an entry for each group, and its length does not depend on the counts', async () => {
    const [small, large] = [6, 96].map((count) => shortenScenario(read(tiers(count))));
    expect(large.nodes[2]).toMatchObject({ id: 'web', count: 96, zone });
    expect(large.links.map(({ between }) => between.join('>'))).toEqual([
      'users>lb',
      'lb>web',
      'web>api',
      'api>redis db',
    ]);
    const [few, many] = await Promise.all([small, large].map((one) => pack(JSON.stringify(one))));
    expect(many.length - few.length).toBeLessThan(20);
  });

  it('is read as a file and as a link to the same scenario', () => {
    const scenario = read(tiers(40));
    const short = asStored(shortenScenario(scenario));
    expect(scenario.slo).toEqual(tiers(1).slo);
    expect(JSON.stringify(read(short))).toBe(JSON.stringify(scenario));
    expect(checkedText(short)).toBe(checkedText(scenario));
  });

  it('keeps the scenario of each lab', async () => {
    for (const { id } of labEntries) {
      const scenario = (await loadLab(id))?.scenario ?? emptyScenario();
      expect(checkedText(shortenScenario(scenario)), id).toBe(checkedText(scenario));
    }
  }, 60_000);

  it('keeps irregular groups and links, and their order', async () => {
    const rarely = <T>(usual: T, ...others: T[]) =>
      fc.oneof(
        { weight: 8, arbitrary: fc.constant(usual) },
        { weight: 1, arbitrary: fc.constantFrom(...others) },
      );
    const member = fc.record({
      skips: rarely(0, 1),
      x: rarely(0, 0.1),
      zone: rarely<string | undefined>('a', 'b', undefined),
      note: rarely<string | undefined>(undefined, 'odd'),
    });
    const groups = fc.array(fc.array(member, { minLength: 1, maxLength: 5 }), { minLength: 1, maxLength: 3 });
    const changes = fc.iterator(rarely('', 'missing', 'slow', 'oneWay'), { minLength: Infinity });
    await fc.assert(
      fc.property(groups, changes, fc.boolean(), (all, change, isReversed) => {
        const nodes = all.flatMap((members, g) =>
          members.map(({ skips, x, ...rest }, i): ScenarioNode => {
            const [group, stem] = [['api', 's3', 'pool'][g], ['api', 's3-', 'w'][g]];
            return { id: `${stem}${i + 1 + 10 * skips}`, kind: 'service', group, at: [x, i * 151], ...rest };
          }),
        );
        const links = nodes.flatMap((a, i) =>
          nodes.slice(i + 1).flatMap((b) => {
            const how: unknown = change.next().value;
            const link = { between: [a.id, b.id] as const, latencyMs: how === 'slow' ? 9 : 1 };
            return how === 'missing' ? [] : [{ ...link, ...(how === 'oneWay' && { oneWay: true }) }];
          }),
        );
        const scenario = { ...emptyScenario(), nodes, links: isReversed ? links.toReversed() : links };
        const short = shortenScenario(scenario);
        expect(checkedText(short)).toBe(checkedText(scenario));
        expect(JSON.stringify({ ok: true, value: read(asStored(short)) })).toBe(checkedText(scenario));
      }),
      { seed: 61, numRuns: 150 },
    );
  });

  it.each([
    [{ count: 2, zone }, 'api has too few members for its zones'],
    [{ zone }, 'Give it a count of at least 3.'],
    [{ count: 3, zone: [] }, 'must name a zone'],
    [{ count: 3, zone: [1, 2] }, 'must be a name, or a list of names'],
    [{ count: 3, zone: 'a, b' }, 'must start with a letter'],
    [{ firstNumber: 2 }, 'api has firstNumber, but no count'],
    [{ count: 201 }, '200'],
    [{ count: 1e9 }, '200'],
  ])('refuses %j in a file and in a link', (fields, words) => {
    const content = { ...emptyScenario(), nodes: [{ id: 'api', kind: 'service', at: [0, 0], ...fields }] };
    const refusal = { ok: false, problem: expect.stringContaining(words) as unknown };
    expect([readScenario(builtIn, content), checkScenario(content)]).toEqual([refusal, refusal]);
  });

  it('holds 200 nodes that all have links to each other, and refuses a link that expands far past that', () => {
    const nodes = [{ id: 'n', kind: 'service', count: 200, at: [0, 0] }];
    const withLinks = (length: number) =>
      checkScenario({
        ...emptyScenario(),
        nodes,
        links: Array.from({ length }, () => ({ between: ['n', 'n'] })),
      });
    const full = withLinks(1);
    expect(full.ok && full.value.links.length).toBe((200 * 199) / 2);
    expect(withLinks(5000)).toEqual({ ok: false, problem: expect.stringContaining('many times') as unknown });
  });
});
