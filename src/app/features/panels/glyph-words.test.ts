import { expect, it } from 'vitest';
import { pictureOf } from './glyph-words';

it('words have pictures in singular and plural', () => {
  expect(pictureOf('request')).toEqual({ mark: 'request' });
  expect(pictureOf('Replies')).toEqual({ mark: 'reply' });
  expect(pictureOf('clients')).toEqual({ glyph: 'clients' });
  expect(pictureOf('caches')).toEqual({ glyph: 'cache' });
  expect(pictureOf('constructor')).toBeNull();
  expect(pictureOf('Release It!')).toBeNull();
});
