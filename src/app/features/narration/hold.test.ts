import { expect, it } from 'vitest';
import type { Narration, PlacedSentence } from '../../../protocol/messages';
import { holdNarration, textOf, type HeldNarration } from './hold';

const claim = (text: string, place = 1): PlacedSentence => ({ parts: [{ text }], place });
const event = (text: string, place = 1): PlacedSentence => ({ ...claim(text, place), mayStay: true });
const [crash, errors] = [event('db crashed.', 0), event('Some requests time out.')];
const cause = claim('db is down.', 2);

function narration(
  effects: PlacedSentence[],
  action = crash,
  lastInput = 'i1',
  alsoTrue: string[] = [],
): Narration {
  const brief = { lastInput, sentences: [action, ...effects], alsoTrue };
  return { parts: [{ text: 'The totals.' }], brief, rule: 'errors', tone: 'bad', aboutInput: 'i1' };
}

/** Plays six seconds in snapshots of 250 ms. @returns each text that is shown, with the time at which it appears */
function play(from: Record<number, Narration>): Record<number, string> {
  const texts: Record<number, string> = {};
  let held: HeldNarration | null = null;
  for (let ms = 0, current = from[0]; ms <= 6_000; ms += 250) {
    if (ms in from) current = from[ms];
    held = holdNarration(held, current, ms, true);
    const text = textOf(held.narration ?? expect.fail());
    if (text !== Object.values(texts).at(-1)) texts[ms] = text;
  }
  return texts;
}

it('shows each sentence in its place, whichever came first', () => {
  expect(play({ 0: narration([cause]), 1_000: narration([errors, cause]) })).toEqual({
    0: 'db crashed.',
    1_000: 'db crashed. db is down.',
    2_000: 'db crashed. Some requests time out. db is down.',
  });
});

it('keeps a sentence that may stay until it has been read, and only then replaces it', () => {
  const long = event('Some of the requests time out again.');
  expect(play({ 0: narration([long]), 1_250: narration([claim('Requests succeed.')]) })).toEqual({
    0: 'db crashed.',
    1_000: 'db crashed. Some of the requests time out again.',
    3_000: 'db crashed. Requests succeed.',
  });
  expect(play({ 0: narration([long]), 1_250: narration([]) })[3_000]).toBe('db crashed.');
});

it('lets no sentence wait for three seconds behind a long one', () => {
  const long = event(`${'word '.repeat(20)}end.`);
  expect(play({ 0: narration([long]), 1_250: narration([errors]) })[3_750]).toBe(
    'db crashed. Some requests time out.',
  );
});

it('leaves no gap before a cause while other words for its harm settle', () => {
  const stopped = claim('A request timed out, but new ones succeed.');
  const texts = play({ 0: narration([errors, cause]), 3_000: narration([stopped, cause]) });
  expect(Object.values(texts).slice(1)).toEqual([
    'db crashed. Some requests time out. db is down.',
    'db crashed. A request timed out, but new ones succeed. db is down.',
  ]);
});

it('says at once that errors have stopped, although the words on them are still unread', () => {
  const ongoing = narration([event('Requests timed out.')]);
  const stopped = { ...claim('Requests timed out, but later ones succeeded.'), isUrgent: true };
  expect(play({ 0: ongoing, 1_500: narration([stopped]) })[1_500]).toBe(`db crashed. ${textOf(stopped)}`);
});

it('does not let a fact blink that lapses for a moment', () => {
  expect(
    Object.keys(play({ 0: narration([errors]), 4_000: narration([]), 4_500: narration([errors]) })),
  ).toEqual(['0', '1000']);
});

it('shows no claim that passes quickly, and takes one back at once', () => {
  const healthy = narration([claim('Requests succeed.')]);
  expect(play({ 0: healthy, 750: narration([]) })).toEqual({ 0: 'db crashed.' });
  expect(play({ 0: healthy, 1_250: narration([]) })[1_250]).toBe('db crashed.');
  expect(play({ 0: healthy, 1_250: narration([errors]) })[1_250]).toBe('db crashed. Some requests time out.');
});

it('does not wait again when the words for a fact change, before or after it has appeared', () => {
  const queued = (text: string): Narration => narration([{ ...claim(text), topic: 'harm' }]);
  expect(
    play({ 0: queued('Jobs are queued.'), 750: queued('Jobs wait.'), 3_000: queued('Jobs still wait.') }),
  ).toEqual({
    0: 'db crashed.',
    1_000: 'db crashed. Jobs wait.',
    3_000: 'db crashed. Jobs still wait.',
  });
});

it('does not push out an unread sentence for lack of room', () => {
  const [first, second] = [1, 2].map((place) => event(`${`${place}`.repeat(10)} `.repeat(9) + 'end.', place));
  expect(play({ 0: narration([first]), 1_250: narration([second]) })).toEqual({
    0: 'db crashed.',
    1_000: `db crashed. ${textOf(first)}`,
    3_750: `db crashed. ${textOf(second)}`,
  });
});

it('waits longer with a long claim, and with an all-clear', () => {
  expect(Object.keys(play({ 0: narration([claim('db2 has not caught up yet.')]) }))).toEqual(['0', '1750']);
  const recovered: Narration = { ...narration([claim('The system has recovered.')]), rule: 'recovered' };
  expect(play({ 0: recovered })).toEqual({
    0: 'db crashed.',
    2_000: 'db crashed. The system has recovered.',
  });
});

it('lets a claim be read that is still true, but no longer worth telling', () => {
  const queued = claim('Calls are queued.');
  expect(play({ 0: narration([queued]), 1_250: narration([], crash, 'i1', ['Calls are queued.']) })).toEqual({
    0: 'db crashed.',
    1_000: 'db crashed. Calls are queued.',
    2_000: 'db crashed.',
  });
});

it.each([
  ['Calls are queued: db is slow.', 2_000],
  ['Calls are queued, and some fail.', 2_000],
  ['Calls are queued no longer.', 1_250],
])('keeps a claim only if “%s” adds a clause to it', (longer, leavesAtMs) => {
  const texts = play({
    0: narration([claim('Calls are queued.')]),
    1_250: narration([], crash, 'i1', [longer]),
  });
  expect(texts[leavesAtMs]).toBe('db crashed.');
});

it('shows an action of the user at once, and the end of a timed fault when the fault has been read', () => {
  const restart = event('db restarted.', 0);
  expect(play({ 0: narration([errors]), 250: narration([], restart, 'i2') })[250]).toBe('db restarted.');
  expect(play({ 0: narration([errors]), 250: narration([], restart) })).toEqual({
    0: 'db crashed.',
    750: 'db restarted.',
  });
});

it('keeps what a timed fault did when it ends, but nothing on its nodes', () => {
  const down = { ...event('', 2), parts: [{ text: 'db', link: { node: 'db' } }, { text: ' is down.' }] };
  expect(play({ 0: narration([errors, down]), 1_250: narration([], event('db restarted.', 0)) })[1_250]).toBe(
    'db restarted. Some requests time out.',
  );
});

it('keeps what a spike did to a node when it ends', () => {
  const died = {
    ...event(''),
    parts: [{ text: 'db', link: { node: 'db' } }, { text: ' ran out of memory.' }],
  };
  const ended = { ...event('The spike has ended.', 0), isOnlyLoad: true };
  expect(play({ 0: narration([died]), 1_250: narration([], ended) })[1_250]).toBe(
    'The spike has ended. db ran out of memory.',
  );
});

it('shows a violation at once, but not each new wording of it', () => {
  const stale = (text: string): Narration => narration([{ ...event(text), violation: 7 }]);
  expect(
    play({ 0: narration([]), 250: stale('A read was stale.'), 500: stale('Reads were stale.') }),
  ).toEqual({
    0: 'db crashed.',
    250: 'db crashed. A read was stale.',
    2_000: 'db crashed. Reads were stale.',
  });
});

it('does not tell one harm twice when it moves to another place', () => {
  const stale = (text: string, place: number): PlacedSentence => ({
    ...event(text, place),
    metrics: 'stale',
  });
  const texts = play({
    0: narration([stale('Reads were stale during the fault.', 3)]),
    1_250: narration([stale('Reads were stale after it too.', 1)]),
  });
  expect(Object.values(texts).slice(1)).toEqual([
    'db crashed. Reads were stale during the fault.',
    'db crashed. Reads were stale after it too.',
  ]);
});

it('shows the totals of a paused run, and the sentence of a lesson step, at once', () => {
  const held = holdNarration(null, narration([errors]), 0, true);
  const step: Narration = {
    parts: [{ text: 'A step.' }],
    rule: 'lessonStep',
    tone: 'calm',
    aboutInput: 'i1',
  };
  expect(holdNarration(held, narration([errors]), 1, false).narration?.parts).toEqual([
    { text: 'The totals.' },
  ]);
  const guided = holdNarration(held, step, 1, true);
  expect(guided.narration).toBe(step);
  expect(holdNarration(guided, narration([errors]), 2, true).narration?.parts).toEqual(crash.parts);
});
