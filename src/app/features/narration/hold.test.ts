import { expect, it } from 'vitest';
import type { Narration } from '../../../protocol/messages';
import { announcementOf, holdNarration, type HeldNarration } from './hold';

function line(rule: Narration['rule'], text: string, aboutInput = 'i1'): Narration {
  return { parts: [{ text }], rule, tone: 'bad', aboutInput };
}

/** The narration on screen at each time, when the run produces these texts one after the other. */
function shown(
  ...said: readonly (readonly [ms: number, told: Narration | null, atOnce?: boolean])[]
): string[] {
  let held: HeldNarration | null = null;
  return said.map(([ms, narration, atOnce = false]) => {
    held = holdNarration(held, narration, ms, atOnce);
    return held.narration?.parts.map(({ text }) => text).join('') ?? '';
  });
}

const early = line('tooEarly', 'Nobody has noticed.');
const lost = (count: number): Narration => line('errors', `${count} are lost.`);

it('lets words stand for two and a half seconds', () => {
  const until = line('errorsStopped', 'They were lost until now.');
  expect(shown([0, lost(3)], [1_000, until], [2_400, until], [2_500, until])).toEqual([
    '3 are lost.',
    '3 are lost.',
    '3 are lost.',
    'They were lost until now.',
  ]);
});

it('takes back at once that no client has noticed', () => {
  expect(shown([0, early], [250, lost(1)])).toEqual(['Nobody has noticed.', '1 are lost.']);
});

it('tells the first failed request at once, as the cards do', () => {
  expect(shown([0, line('pending', '3 wait.')], [250, lost(1)])).toEqual(['3 wait.', '1 are lost.']);
});

it('changes numbers in place, at once', () => {
  expect(shown([0, lost(1)], [100, lost(2)])).toEqual(['1 are lost.', '2 are lost.']);
});

it('says at once that an invariant is broken, that nobody is answered, and what was done next', () => {
  const invariant = line('invariant', 'A promise is broken.');
  const outage = line('outage', 'Nobody gets an answer.');
  const next = line('tooEarly', 'Something else.', 'i2');
  expect(shown([0, early], [100, invariant], [200, outage], [300, next])).toEqual([
    'Nobody has noticed.',
    'A promise is broken.',
    'Nobody gets an answer.',
    'Something else.',
  ]);
});

it('believes only after three seconds that nothing is lost any more', () => {
  const none = line('noImpact', 'Clients notice nothing.');
  expect(shown([0, lost(1)], [2_900, none], [3_000, none])).toEqual([
    '1 are lost.',
    '1 are lost.',
    'Clients notice nothing.',
  ]);
});

it('shows the line of the moment when the run stands or has jumped', () => {
  expect(shown([0, early], [100, lost(2), true], [200, lost(3), true], [300, null], [400, early])).toEqual([
    'Nobody has noticed.',
    '2 are lost.',
    '3 are lost.',
    '',
    'Nobody has noticed.',
  ]);
});

it('reads a line aloud when it has stood for a second, and not again for its numbers', () => {
  const first = holdNarration(null, lost(1), 0, false);
  expect(announcementOf(first, 999)).toBeNull();
  const said = announcementOf(first, 1_000);
  expect(said?.text).toBe('1 are lost.');
  expect(announcementOf(holdNarration(first, lost(7), 1_500, false), 1_500)?.words).toBe(said?.words);
});

it('counts failed requests on, while old words still stand', () => {
  const failed = (rule: Narration['rule'], count: string, text: string): Narration => ({
    ...line(rule, ''),
    parts: [{ text: count, link: { asked: [0, Infinity] } }, { text }],
  });
  expect(shown([0, failed('outage', '7', ' failed.')], [300, failed('errors', '15', ' are lost.')])).toEqual([
    '7 failed.',
    '15 failed.',
  ]);
});

it('never puts the number of all clients beside the name of one, nor a plural before a singular verb', () => {
  const failed = (rule: Narration['rule'], count: string, text: string, from?: string[]): Narration => ({
    ...line(rule, ''),
    parts: [{ text: count, link: { asked: [0, Infinity], from } }, { text }],
  });
  const staff = failed('outage', '10', ' from staff failed.', ['staff']);
  expect(shown([0, staff], [300, failed('errors', '18', ' failed.')])[1]).toBe('18 failed.');
  const one = failed('errorsStopped', '1 request', ' was lost.');
  expect(shown([0, one], [300, failed('errors', '2 requests', ' were lost.')])[1]).toBe(
    '2 requests were lost.',
  );
});

it('takes back at once that all is well', () => {
  expect(shown([0, line('recovered', 'Well.')], [250, line('notRecovered', 'Not over.')])[1]).toBe(
    'Not over.',
  );
});
