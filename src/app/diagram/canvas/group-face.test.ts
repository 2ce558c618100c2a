import { describe, expect, it } from 'vitest';
import type { ShownFace } from '../../../protocol/messages';
import { cardFace, worstOf } from './group-face';

const face = (id: string, value: number, unit: string, more: Partial<ShownFace> = {}): ShownFace => ({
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
    expect(cardFace('g', [face('a', 10, unit), face('b', 30, unit)])).toMatchObject({
      headline: { value, unit },
      chip: { text: '×2' },
    });
  });

  it('counts the members that are down, leaves them out of the sum, and leads to one of them', () => {
    const faces = [face('a', 10, '/s'), face('b', 30, '/s', { life: 'down' }), face('c', 5, '/s')];
    expect(cardFace('g', faces)).toMatchObject({ headline: { value: 15 }, chip: { text: '1 down' } });
    expect(worstOf(faces)?.id).toBe('b');
  });

  it('has no sum while the figure of a member is unknown', () => {
    expect(cardFace('g', [face('a', 10, 'behind'), face('b', NaN, 'behind')])?.headline.value).toBeNaN();
  });

  it('is down when all members are', () => {
    const faces = ['a', 'b'].map((id) => face(id, 0, '', { life: 'down' }));
    expect(cardFace('g', faces)?.life).toBe('down');
  });
});
