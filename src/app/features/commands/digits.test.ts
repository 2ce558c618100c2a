import { expect, it } from 'vitest';
import { nodeOfDigit } from './digits';

const IDS = ['clients', 'lb', 's12', 's2', 'db2'];

it.each([
  [2, null, 's2'],
  [2, 's2', 'db2'],
  [2, 'db2', 's2'],
  [1, null, 'clients'],
  [9, null, undefined],
])('%i, while %s is selected, selects %s', (digit, selected, id) => {
  expect(nodeOfDigit(digit, IDS, selected)).toBe(id);
});
