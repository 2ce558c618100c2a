import { expect, it } from 'vitest';
import { describeShares, drawShares } from './shares';

function percentsOf(counts: readonly number[]): number[] {
  const total = counts.reduce((a, b) => a + b);
  const rows = counts.map((count, i) => ({ name: `s${i}`, share: count / total, dots: [] }));
  return describeShares({ is: 'attempts', form: 'shares', rows })
    .slice(1)
    .map((line) => Number(/(\d+)\s%/.exec(line)?.[1]));
}

it('shares add up to 100 %, and each is less than one point from the exact one', () => {
  for (let a = 0; a < 60; a++)
    for (const counts of [
      [a, 40, 41],
      [a, a, 1],
      [a, 7, 29, 0, 64],
    ]) {
      const [total, percents] = [counts.reduce((x, y) => x + y), percentsOf(counts)];
      expect(percents.reduce((x, y) => x + y)).toBe(100);
      counts.forEach((count, i) => {
        expect(Math.abs((percents[i] ?? NaN) - (100 * count) / total)).toBeLessThan(1);
      });
    }
});

it.each([100, 150, 220, 400])('says why a server gets no requests, in a height of %i px', (height) => {
  for (let out = 0; out < 4; out++) {
    const servers = [0, 1, 2, 3].map((i) => ({
      name: `s${i}`,
      dots: [],
      share: i === out ? null : 1 / 3,
      note: i === out ? { stress: 'warns' as const, words: ['ejected'] } : undefined,
    }));
    const marks = drawShares(
      { is: 'attempts', form: 'shares', isLevel: true, rows: servers },
      { width: 190, height },
    );
    expect(JSON.stringify(marks)).toContain('ejected');
  }
});
