import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['cdn', 'cloudflare'],
  storyNumbers: ({ open }) => [`${open('shared.present')} shared nodes`],
  otherStoryNumbers: `7, 16 %, 41 ms, 30 %, 122 ms, 3 %, 283 ms, 11 %, 344 ms, 21 %, 405 ms, 1 %, 466 ms,
    17 %, 506 ms, 2 times, 2 times, 20.6 s, 7, 20 seconds`,
  cardsAtSteps: (broken, cured, price) => {
    expect([broken, cured].map((one) => one.arrow('browser', 'clients')?.text)).toEqual(['error', 'home']);
    const [page, got, newest] = price.phone('clients').items;
    expect(price.slots('disk').slots[0]?.title).toBe(`${page.text}, ${newest.text}`);
    expect(got.text).not.toBe(newest.text);
  },
};
