import { describe, expect, it } from 'vitest';
import { runSystem } from '../labs/testing/own-system';
import { applyKnobs } from '../scenario/model/build';
import { builtIn as kinds } from '../scenario/model/parts';
import { checkScenario } from '../scenario/formats/scenarios/schema';
import type { Scenario } from '../scenario/system/types';
import { add } from './add';
import { copy, paste } from './copying';
import { convert, rename, setParam } from './edits';
import { confirmGuess, guessesOf, markGuess, withPaletteGuesses } from './guesses';
import { joined } from './joining';
import { setCount } from './members';
import type { Choices } from './mermaid/choices';
import { fromMermaid } from './mermaid/from-mermaid';
import { OFFERED } from './testing/random';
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

describe('a mark', () => {
  it('is set on a value or a count, once, and goes without a trace', () => {
    const targets = [
      ['api', 'workers'],
      ['api', 'count'],
      ['db', 'serviceTimeMs'],
    ];
    const marked = [...targets, ...targets].reduce(
      (now, [name, param]) => made(markGuess(now, name, param)),
      plain,
    );
    expect(marked).toEqual(shop);
    expect(runSystem(marked, 1).session.sim.hashHex()).toBe(runSystem(plain, 1).session.sim.hashHex());
  });

  const fromPalette = (id: string): string[] =>
    targetsOf(made(withPaletteGuesses(kinds, plain, add(kinds, plain, id, 'new'))));

  it('is on the values of a new component that describe the world, and on no choice of the user', () => {
    expect(fromPalette('clients')).toEqual(['new.ratePerSec', 'new.writeRatio', 'new.keys']);
    expect(fromPalette('service')).toEqual(['new.workers', 'new.serviceTimeMs']);
    expect(fromPalette('replica')).toContain('new-replicas.serviceTimeMs');
    for (const { id, params } of OFFERED) {
      const guessed = fromPalette(id).map((target) => target.replace(/^new[\w-]*\./, ''));
      const measurable = Object.keys(params).filter((param) =>
        /^(rate|workers|keys)|[^t]TimeMs$/.test(param),
      );
      expect(guessed, id).toEqual(expect.arrayContaining(measurable));
      expect(guessed.join(), id).not.toMatch(/timeout|ttl|queue|count|\./i);
    }
  });
});

describe('an import', () => {
  function read(text: string, choices?: Choices): Scenario {
    const imported = fromMermaid(kinds, `graph LR\n${text}`, choices);
    if (!imported.ok) throw new Error(imported.problem);
    return imported.value.scenario;
  }
  const countsOf = (scenario: Scenario) => targetsOf(scenario).filter((one) => one.endsWith('.count'));
  const chart = 'users --> lb[Nginx] --> api[api x3] --> db';

  it('marks its own numbers, and no count or share that was written or chosen', () => {
    expect(targetsOf(read(chart))).toEqual(
      expect.arrayContaining([
        'users.ratePerSec',
        'api.serviceTimeMs',
        'api.downstreamTimeoutMs',
        'db.workers',
      ]),
    );
    expect(countsOf(read(chart))).toEqual(['Nginx.count']);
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
