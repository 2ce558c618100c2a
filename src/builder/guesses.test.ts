import { describe, expect, it } from 'vitest';
import { applyKnobs } from '../scenario/build';
import { builtIn as kinds } from '../scenario/parts';
import { checkScenario } from '../scenario/schema';
import type { Scenario } from '../scenario/types';
import { copy, paste } from './copying';
import { convert, rename, setParam } from './edits';
import { confirmGuess, guessesOf } from './guesses';
import { joined } from './joining';
import { setCount } from './members';
import type { Choices } from './mermaid/choices';
import { fromMermaid } from './mermaid/from-mermaid';
import { draw, made, SHOP, throughMermaid } from './testing/draw';

const targetsOf = (scenario: Scenario): string[] =>
  guessesOf(kinds, scenario).map(({ owner, param }) => `${owner}.${param}`);

const plain = draw(SHOP);
const marks: Partial<Record<string, string[]>> = { api: ['workers', 'count'], db: ['serviceTimeMs'] };
const shop = {
  ...plain,
  nodes: plain.nodes.map((node) => {
    const guessed = marks[node.group ?? node.id];
    return guessed ? { ...node, guessed } : node;
  }),
};

describe('a guess', () => {
  it('stays through a file, a new name, a copy and a change of its part', () => {
    expect(checkScenario(JSON.parse(JSON.stringify(shop)))).toEqual({ ok: true, value: shop });
    expect(targetsOf(made(rename(kinds, shop, 'api', 'web')))).toEqual([
      'web.workers',
      'web.count',
      'db.serviceTimeMs',
    ]);
    expect(targetsOf(made(paste(kinds, shop, copy(shop, ['db'])))).at(-1)).toBe('db-b.serviceTimeMs');
    expect(targetsOf(made(convert(kinds, shop, 'db', 'replica'))).at(-1)).toBe('db-replicas.serviceTimeMs');
  });

  it('ends when its value is set, by an edit or a knob, and no other does', () => {
    const rest = ['api.count', 'db.serviceTimeMs'];
    expect(targetsOf(made(setParam(kinds, shop, 'api', 'workers', 9)))).toEqual(rest);
    expect(targetsOf(applyKnobs(kinds, shop, { 'api.workers': 4 }))).toEqual(rest);
    expect(targetsOf(applyKnobs(kinds, shop, { 'api1.workers': 4 }))).toContain('api2.workers');
    expect(targetsOf(made(setCount(kinds, shop, 'api', 5)))).toEqual(['api.workers', 'db.serviceTimeMs']);
  });

  it('can be confirmed, which leaves no trace and lets a run go on', () => {
    const after = guessesOf(kinds, shop).reduce<Scenario>(
      (now, { owner, param }) => made(confirmGuess(now, owner, param)),
      shop,
    );
    expect(JSON.stringify(after)).toBe(JSON.stringify(plain));
    expect(joined(kinds, { running: shop, before: shop, after })).toEqual({
      ok: true,
      value: { scenario: plain, acts: [] },
    });
  });
});

describe('an import', () => {
  function read(text: string, choices?: Choices): Scenario {
    const imported = fromMermaid(kinds, `graph LR\n${text}`, choices);
    if (!imported.ok) throw new Error(imported.problem);
    return imported.value.scenario;
  }
  const countsOf = (scenario: Scenario) => targetsOf(scenario).filter((one) => one.endsWith('.count'));
  const chart = 'users --> lb --> api[api x3] --> db';

  it('marks its own numbers, and no count or share that was written or chosen', () => {
    expect(targetsOf(read(chart))).toEqual(
      expect.arrayContaining([
        'users.ratePerSec',
        'api.serviceTimeMs',
        'api.downstreamTimeoutMs',
        'db.workers',
      ]),
    );
    expect(countsOf(read(chart))).toEqual(['lb.count']);
    expect(countsOf(read(chart, new Map([['lb', { count: 1 }]])))).toEqual([]);
    const split = read('users --> lb\nlb -->|90 %| api\nlb -->|10 %| b[new api]');
    expect(split.nodes.some(({ params }) => params?.canaryRatio === 0.1)).toBe(true);
    expect(targetsOf(split)).not.toContain('lb.canaryRatio');
  });

  it('has the same guesses after an export', () => {
    expect(targetsOf(throughMermaid(read(chart)))).toEqual(targetsOf(read(chart)));
    const kept = made(setParam(kinds, read('users --> api --> cache'), 'cache', 'standby', true));
    const known = made(confirmGuess(kept, 'api', 'workers'));
    expect(targetsOf(throughMermaid(known))).toEqual(targetsOf(known));
  });
});
