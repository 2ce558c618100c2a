import { expect, it } from 'vitest';
import { labEntries } from '../../../labs/index';
import { labsWithVariants } from '../../../labs/testing/variants';
import { searchLabs } from './search';

const opened = (text: string): string | undefined => searchLabs(text)[0]?.target.path;

it('finds every variant by its title and by each keyword', async () => {
  const lost = (await labsWithVariants()).flatMap(({ id: lab, variants }) =>
    variants.flatMap(({ id, title, keywords = [] }) =>
      [title, ...keywords].filter(
        (text) =>
          !searchLabs(text)
            .flatMap((hit) => hit.variants)
            .some(({ path }) => path === `/${lab}/variant/${id}`),
      ),
    ),
  );
  expect(lost).toEqual([]);
});

it.each([
  'leaky bucket',
  'Leaky-Bucket',
  'leaky',
  'leaky buck',
  'leaky bukcet',
  'leaky bucket rate limiting',
  'how does a leaky bucket work?',
])('“%s” opens the variant', (text) => {
  expect(opened(text)).toBe('/rate-limiting/variant/leaky-bucket');
});

it('the name of a lab opens none of its variants', () => {
  const names = labEntries.flatMap(({ id, title, question }) => [id, title, question]);
  expect(names.filter((text) => opened(text)?.includes('/variant/'))).toEqual([]);
});

it('a variant without the pattern is opened only by a query that says so', () => {
  expect(['rate limit', 'no limit'].map(opened)).toEqual(['/rate-limiting', '/rate-limiting/variant/none']);
});
