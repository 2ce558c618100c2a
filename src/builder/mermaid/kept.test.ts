/** Systems that the palette cannot draw survive export and import. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { runSystem } from '../../labs/testing/own-system';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { cardOf, cardsOf } from '../../scenario/cards/cards';
import { drawnLinks } from '../links';
import { partOf } from '../../scenario/cards/palette';
import type { Choices } from './choices';
import { fromMermaid } from './from-mermaid';
import { toMermaid } from './to-mermaid';

const example = (name: string) => JSON.parse(readFileSync(`docs/systems/${name}`, 'utf8')) as Scenario;

function read(text: string, choices?: Choices): Scenario {
  const imported = fromMermaid(kinds, text, choices);
  if (!imported.ok) throw new Error(imported.problem);
  return imported.value.scenario;
}

function shapeOf(written: Scenario): string[] {
  const scenario = { ...written, nodes: written.nodes.map((node) => ({ ...node, part: partOf(node)?.id })) };
  const parts = cardsOf(scenario).map(({ name, front, count }) => `${name} ${front.kind} ${count}`);
  return [
    ...new Set([...parts, ...drawnLinks(kinds, scenario).map(({ from, to }) => `${from}>${to}`)]),
  ].sort();
}

function expectBack(scenario: Scenario): void {
  const back = read(toMermaid(kinds, scenario));
  expect(shapeOf(back)).toEqual(shapeOf(scenario));
  expect(() => runSystem(back, 1)).not.toThrow();
}

it.each(readdirSync('docs/systems'))('%s comes back with its parts and links', (name) => {
  expectBack(example(name));
});

it.each(testedLabs)('the system of $id comes back with its parts and links', async ({ id }) => {
  expectBack((await openLab(id)).lab.scenario);
});

describe('an export with nodes in its comments', () => {
  const text = toMermaid(kinds, example('rate-limited-api.scenario.json'));

  it('follows edits of its boxes and arrows', () => {
    const edited = text
      .replace('"counters<', '"tally<')
      .replace('Service × 2', 'Service × 3')
      .replace('n5 --> n6', 'n5 --> Redis');
    const shape = shapeOf(read(edited));
    expect(shape).toEqual(
      expect.arrayContaining(['tally counter-store 1', 'gateways>tally', 'api service 3', 'api>Redis']),
    );
    expect(shape).not.toContain('api>db');
  });

  it('follows a choice in the table', () => {
    const back = read(text, new Map([['n6', { is: 'key-value' }]]));
    expect([cardOf(back, 'db')?.part?.id, cardOf(back, 'api')?.front.params?.data]).toEqual([
      'key-value',
      'db',
    ]);
  });

  it('names a damaged comment', () => {
    expect(() => read(text.replace('counter-store', 'abacus'))).toThrow(
      /n4 has .* holds no node of a known kind/,
    );
  });
});
