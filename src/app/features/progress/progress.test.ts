import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { FORMER_QUESTIONS } from '../../../labs/former-questions';
import { COURSE, labToGoOn } from '../../../labs/routes';
import type { StagedLessonStep } from '../../../protocol/messages';
import { useLesson } from '../../state/lesson/store';
import { loadQuestions } from '../interview/questions';
import { createRound } from '../interview/round';
import { useLab } from '../../state/run/store';
import {
  answersOf,
  CONTRASTS_ID,
  earlierAnswers,
  saveDraft,
  joinAnswers,
  saveAnswers,
  saveMarks,
  saveRound,
  marksOf,
  roundOf,
} from './answers';
import { currentProgress, isProgressFile, loadProgress, resetProgress } from './file';
import { trackProgress } from './track-progress';
import { doneLabs, saveLastVisit, lastVisit, markCompleted } from './store';

let kept = new Map<string, string>();

beforeEach(() => {
  kept = new Map();
  vi.stubGlobal('localStorage', {
    get length() {
      return kept.size;
    },
    key: (index: number) => [...kept.keys()][index] ?? null,
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: (name: string, text: string) => kept.set(name, text),
    removeItem: (name: string) => kept.delete(name),
  });
  resetProgress();
});

afterEach(() => {
  vi.unstubAllGlobals();
  useLab.setState({ notices: [] });
  useLesson.setState({ last: null });
});

const store = (name: string, fields: object): unknown =>
  kept.set(`faultline.${name}`, JSON.stringify({ ...fields, $version: 1 }));

/** Loads a file, and gives the sentence about it. */
async function load(content: BlobPart): Promise<string | undefined> {
  await loadProgress(new File([content], 'p.json'));
  return useLab.getState().notices.at(-1)?.text;
}

const fileWith = (fields: object): string => JSON.stringify({ faultline: 'progress', version: 1, ...fields });

describe('the map', () => {
  it('ticks a lab at its third lesson step, and remembers where one was', () => {
    const end = trackProgress('saga', true);
    const ticks = [0, 1, 2].map((index) => {
      useLesson.setState({ last: { index } as StagedLessonStep });
      return doneLabs();
    });
    end();
    trackProgress('raft', false)();
    expect(ticks).toEqual([[], [], ['saga']]);
    expect(lastVisit()?.lab).toBe('saga');
  });

  it('keeps the ticks of another tab', () => {
    markCompleted(['raft']);
    store('done', { labs: ['raft', 'cap'] });
    markCompleted(['saga']);
    expect(doneLabs()).toEqual(['raft', 'cap', 'saga']);
  });

  it('goes on where one was, then on that route, then from the start', () => {
    expect(labToGoOn([])).toBe('load-balancing');
    expect(labToGoOn([], 'saga')).toBe('saga');
    expect(labToGoOn(['saga'], 'saga')).toBe('work-queue');
    expect(labToGoOn(COURSE.slice(2), 'saga')).toBe('load-balancing');
    expect(labToGoOn(['load-balancing'], 'no-such-lab')).toBe('retries');
    expect(labToGoOn(COURSE, 'saga')).toBeUndefined();
  });

  it('reads damaged storage as empty', () => {
    store('done', { labs: 7 });
    store('round.route', { topic: 'start', steps: [], at: 3, atMs: 1 });
    store('marks.raft', { 'Why?': 'yes' });
    kept.set('faultline.place', '{"lab":');
    expect([doneLabs(), lastVisit(), roundOf('route'), marksOf('raft').size]).toEqual([[], null, null, 0]);
  });
});

describe('an answer to a question that was reworded', () => {
  it('stands at its new words, in every lab, also after the next answer is stored', () => {
    for (const [lab, former] of Object.entries(FORMER_QUESTIONS)) {
      store(
        `answers.${lab}`,
        Object.fromEntries(Object.keys(former).map((words) => [words, `To: ${words}`])),
      );
      saveAnswers(lab, answersOf(lab).set('Another?', 'Yes'));
      for (const [old, today] of Object.entries(former))
        expect(answersOf(lab).get(today)).toContain(`To: ${old}`);
    }
  });

  it('is found by the question that the interview asks', async () => {
    store('answers.raft', { 'Can there be two leaders?': 'In different terms' });
    const shown = (await loadQuestions('raft')).flatMap(({ words }) => answersOf('raft').get(words) ?? []);
    expect(shown).toEqual(['In different terms']);
  });

  it('is joined with an answer under the new words, and can be deleted', () => {
    const [old = '', today = ''] = Object.entries(FORMER_QUESTIONS.raft).flat();
    store('answers.raft', { [old]: 'First', [today]: 'Second' });
    expect(answersOf('raft').get(today)).toBe('First\n\n---\n\nSecond');
    saveAnswers('raft', answersOf('raft').set(today, ''));
    expect(answersOf('raft').size).toBe(0);
  });
});

it.each([
  ['', 'b', 'b'],
  ['a', '', 'a'],
  ['a', 'a', 'a'],
  ['It fails', 'It fails, then heals', 'It fails, then heals'],
  ['It fails, then heals', 'It fails', 'It fails, then heals'],
  ['10', '1', '10\n\n---\n\n1'],
  ['I do not know', 'no', 'I do not know\n\n---\n\nno'],
])('the answers %j and %j are joined, and again without a change', (own, other, both) => {
  expect(joinAnswers(own, other)).toBe(both);
  expect(joinAnswers(both, other)).toBe(both);
});

describe('a new attempt', () => {
  const question = { lab: CONTRASTS_ID, words: 'Why?' };
  const fresh = createRound('load', [question]);
  const type = (text: string): void => {
    for (let length = 0; length <= text.length; length++)
      saveDraft('route', roundOf('route') ?? fresh, text.slice(0, length));
  };
  const shown = (): unknown => roundOf('route')?.steps.flatMap((step) => [step.draft, earlierAnswers(step)]);

  it.each(['No', 'No, never', 'a\n\n---\n\nb'])('starts empty, and %j replaces no earlier answer', (text) => {
    type('No');
    saveRound('route', fresh);
    expect(shown()).toEqual([undefined, ['No']]);
    type(text);
    expect(shown()).toEqual([text, ['No']]);
    type('');
    expect(answersOf(CONTRASTS_ID).get('Why?')).toBe('No');
  });

  it('goes into a file as an answer, and can be continued from there', async () => {
    type('No');
    const file = fileWith(currentProgress());
    resetProgress();
    expect(kept.size).toBe(0);
    expect(await load(file)).toMatch(/1 typed answer were merged with yours\.$/);
    expect(shown()).toEqual(['No', []]);
    type('No, never');
    expect(answersOf(CONTRASTS_ID).get('Why?')).toBe('No, never');
  });

  it('is no draft of an imported round once it has been assessed', async () => {
    type('No');
    saveMarks(CONTRASTS_ID, new Map([['Why?', { is: 'again', atMs: 5 }]]));
    await load(fileWith({ rounds: { route: { ...fresh, atMs: Date.now() + 1 } } }));
    expect(shown()).toEqual([undefined, ['No']]);
  });

  it('is continued where version 1.0 has stored it', () => {
    kept.set('faultline.answers.x-or-y', '{"Why?":"No","$version":1}');
    kept.set('faultline.round.route', JSON.stringify({ ...fresh, $version: 1 }));
    expect(shown()).toEqual(['No', []]);
  });
});

describe('a file', () => {
  function work(): void {
    markCompleted(['raft']);
    saveLastVisit({ lab: 'cap', atMs: 5 });
    saveAnswers('raft', new Map([['Why?', '<b>Größe</b> "x"\n=1']]));
    saveMarks('raft', new Map([['Why?', { is: 'again', atMs: 5 }]]));
    saveRound(
      'route',
      { topic: 'start', steps: [{ lab: 'raft', words: 'Why?', isShown: true }], at: 0, atMs: 0 },
      5,
    );
  }

  it.each<[string, (text: string) => BlobPart]>([
    ['as it was saved', (text) => text],
    ['with a byte order mark and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
    ['in UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ])('brings everything back after a reset, %s', async (_how, saved) => {
    work();
    kept.set('faultline.prefs', '{}');
    const before = currentProgress();
    resetProgress();
    expect([...kept.keys()]).toEqual(['faultline.prefs']);
    const content = saved(JSON.stringify({ faultline: 'progress', version: 1, ...before }, null, 2));
    expect(isProgressFile(new Uint8Array(await new Blob([content]).arrayBuffer()))).toBe(true);
    expect(await load(content)).toContain('1 tick, 1 interview mark and 1 typed answer');
    expect(currentProgress()).toEqual(before);
  });

  it('is merged with what the browser has, and a second time changes nothing', async () => {
    work();
    const file = fileWith({
      done: ['saga'],
      place: { lab: 'saga', atMs: 4 },
      answers: { raft: { 'Why?': 'Other', 'How?': 'So' } },
      marks: { raft: { 'Why?': { is: 'knew', atMs: 6 } } },
      rounds: { route: { topic: 'all', steps: [], at: 0, atMs: 4 } },
    });
    await load(file);
    const merged = currentProgress();
    expect(merged).toMatchObject({
      done: ['raft', 'saga'],
      place: { lab: 'cap' },
      answers: { raft: { 'Why?': '<b>Größe</b> "x"\n=1\n\n---\n\nOther', 'How?': 'So' } },
      marks: { raft: { 'Why?': { is: 'knew' } } },
      rounds: { route: { topic: 'start' } },
    });
    await load(file);
    expect(currentProgress()).toEqual(merged);
  });

  it('keeps a lab that this page does not have, and says so', async () => {
    expect(await load(fileWith({ done: ['ticketing'] }))).toContain('no lab “ticketing”');
    expect(doneLabs()).toEqual(['ticketing']);
  });

  it.each<[BlobPart, RegExp]>([
    ['', /it is empty/],
    ['{"faultline":"progress","done":["raft"', /not JSON \(line 1.*cut off/],
    ['[1]', /holds no progress/],
    ['{"faultline":"guide"}', /holds no progress/],
    [new Uint8Array([0x1f, 0x8b, 0]), /unpack an archive/],
    [fileWith({ version: 2 }), /version 2, and this page knows versions up to 1/],
    [fileWith({ done: 'raft' }), /done of the progress must be a list.*line 1/],
    [fileWith({ done: ['saga'], ticks: [] }), /ticks of the progress is not a known field/],
    [fileWith({ done: ['saga'], answers: { raft: { 'Why?': 3 } } }), /must be a text/],
    [fileWith({ answers: { raft: ['x'] } }), /must be an object/],
    [fileWith({ marks: { raft: { 'Why?': { is: 'yes', atMs: 1 } } } }), /must be "knew" or "again"/],
    ['{"faultline":"progress","version":1,"answers":{"__proto__":{}}}', /__proto__, which is not allowed/],
    [' '.repeat(1_100_000), /at most 1 MB/],
  ])('that is bad changes nothing, and gets a sentence: %#', async (content, sentence) => {
    work();
    const before = currentProgress();
    expect(await load(content)).toMatch(sentence);
    expect(currentProgress()).toEqual(before);
  });
});
