/** Every parameter that the palette or the skill names exists. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isListed, PALETTE } from '../scenario/cards/palette';
import { builtIn } from '../scenario/model/parts';
import { writeSkill } from './skill';

const paramsOf = (kind: string): string[] => Object.keys(builtIn.kind(kind)?.params ?? {});

it.each(PALETTE)('$id names only parameters of its kind', ({ kind, params, main, free }) => {
  const names = [...Object.keys(params), ...main, ...free];
  expect(names.filter((name) => !paramsOf(kind).some((param) => isListed([name], param)))).toEqual([]);
});

it('has in each row of the skill only parameters of that kind', () => {
  const rows = [...writeSkill(builtIn).matchAll(/^[^|\n]+\|([\w-]+)\|\{.*\}\|(.*)$/gm)];
  expect(rows).toHaveLength(PALETTE.length);
  for (const [, kind, references] of rows) {
    const names = references.match(/(?<=`)\w+(?=`)/g) ?? [];
    expect(paramsOf(kind), kind).toEqual(expect.arrayContaining(names));
  }
});

it('names in the skill and its page of estimates only parameters of the palette, and these other words', () => {
  const known = PALETTE.flatMap(({ kind }) => paramsOf(kind));
  const text = writeSkill(builtIn) + readFileSync('docs/reference/estimates.md', 'utf8');
  const words = new Set(text.match(/(?<=`)[a-z]\w*(?=`)/g));
  const others =
    'faultline harmed nodes params database count depends_on guessed leastConnections zoneLatencyMs';
  expect([...words].filter((word) => !known.includes(word) && !others.split(' ').includes(word))).toEqual([]);
});
