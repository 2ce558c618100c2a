import { expect, it } from 'vitest';
import { iconForTerm } from './term-icons';

it('words have pictures in singular and plural', () => {
  expect(iconForTerm('request')).toEqual({ mark: 'request' });
  expect(iconForTerm('Replies')).toEqual({ mark: 'reply' });
  expect(iconForTerm('clients')).toEqual({ glyph: 'clients' });
  expect(iconForTerm('caches')).toEqual({ glyph: 'cache' });
  expect(iconForTerm('constructor')).toBeNull();
  expect(iconForTerm('Release It!')).toBeNull();
});
