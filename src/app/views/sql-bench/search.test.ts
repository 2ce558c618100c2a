import init from 'sql.js';
import { expect, it } from 'vitest';
import { ATTACKER, INJECTIONS, searchOrders } from '../../../patterns/web-defences/index';
import { search, type Result } from './search';

const engine = await init();

function idsOf(result: Result): number[] | string {
  return 'error' in result ? result.error : result.rows.map(([id]) => Number(id));
}

it.each([...INJECTIONS.map(({ text }) => text), 'lamp', 'ring', ''])(
  '[WD1] a run finds for “%s” what SQLite finds',
  (text) => {
    const { pasted, bound } = search(engine, text);
    expect(searchOrders(ATTACKER, text, false)?.map(({ id }) => id)).toEqual(idsOf(pasted));
    expect(searchOrders(ATTACKER, text, true)?.map(({ id }) => id)).toEqual(idsOf(bound));
  },
);

it.each(INJECTIONS)('[WD1] $text finds rows of others when pasted, and none when bound', ({ text }) => {
  const { pasted, bound } = search(engine, text);
  expect(idsOf(pasted)).toContain(1042);
  expect(idsOf(bound)).toEqual([]);
});

it('an honest apostrophe breaks the pasted query only', () => {
  const { pasted, bound } = search(engine, "O'Brien");
  expect(idsOf(pasted)).toMatch(/syntax error/);
  expect(idsOf(bound)).toEqual([]);
  expect(searchOrders(ATTACKER, "O'Brien", false)).toBeNull();
});

it('limits rows and memory, and no text changes the next search', () => {
  const many = search(engine, "' UNION ALL SELECT a.id, 2, 3 FROM orders a, orders b --").pasted;
  expect(many).toMatchObject({ isTruncated: true });
  expect(idsOf(many)).toHaveLength(20);
  expect(idsOf(search(engine, "' OR length(hex(zeroblob(99999999))) --").pasted)).toMatch(/memory/);
  search(engine, "'; DROP TABLE orders; --");
  expect(idsOf(search(engine, 'lamp').pasted)).toEqual([1045]);
});
