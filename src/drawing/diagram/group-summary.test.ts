import { describe, expect, it } from 'vitest';
import type { SummaryView } from '../../protocol/messages';
import { cardSummary, leastHealthy } from './group-summary';

const summary = (id: string, value: number, unit: string, more: Partial<SummaryView> = {}): SummaryView => ({
  id,
  life: 'up',
  died: '',
  sinceUs: 0,
  paused: false,
  slow: 1,
  isolated: false,
  headline: { value, unit, help: '' },
  chip: null,
  meters: [],
  slots: null,
  note: '',
  ...more,
});

describe('the face of a folded group', () => {
  it.each([
    ['requests/s', 40],
    ['% hits', 20],
    ['ms inside', 30],
    ['sessions', 40],
  ])('makes of 10 and 30 %s the number %i', (unit, value) => {
    expect(cardSummary('g', [summary('a', 10, unit), summary('b', 30, unit)])).toMatchObject({
      headline: { value, unit },
      chip: { text: '×2' },
    });
  });

  it('names a member that is down, leaves it out of the sum, and leads to it', () => {
    const summaries = [
      summary('a', 10, '/s'),
      summary('b', 30, '/s', { life: 'down' }),
      summary('c', 5, '/s'),
    ];
    expect(cardSummary('g', summaries)).toMatchObject({
      headline: { value: 15 },
      chip: { text: 'b crashed' },
    });
    expect(leastHealthy(summaries)?.id).toBe('b');
  });

  it('counts the faults of several members', () => {
    const summaries = [
      summary('a', 10, '/s', { isolated: true }),
      summary('b', 30, '/s', { life: 'down' }),
      summary('c', 5, '/s', { life: 'down', killed: true }),
    ];
    expect(cardSummary('g', summaries)?.chip).toEqual({ text: '1 isolated, 2 down', tone: 'chosen' });
  });

  it('has no sum while the figure of a member is unknown', () => {
    expect(
      cardSummary('g', [summary('a', 10, 'behind'), summary('b', NaN, 'behind')])?.headline.value,
    ).toBeNaN();
  });

  it('is down when all members are', () => {
    const summaries = ['a', 'b'].map((id) => summary(id, 0, '', { life: 'down' }));
    expect(cardSummary('g', summaries)?.life).toBe('down');
  });
});
