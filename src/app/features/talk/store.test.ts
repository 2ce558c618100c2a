/** Keeps talks with the storage in memory: in two tabs, at the limits, in files and in backups. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readFile } from '../../../scenario/formats/file';
import { checkTalk, slideOfMoment, TALK_LIMITS, type RunSlide } from '../../../scenario/formats/talks/talk';
import { Database, fakeStorage } from '../share/testing/database';
import { sampleText } from '../share/testing/samples';
import { fitCaption } from './caption';
import { plainTalk } from './stored';

const kept = new Map<string, string>();
let saved: Blob[];
let isFull: boolean;

beforeEach(() => {
  kept.clear();
  [saved, isFull] = [[], false];
  vi.doMock('idb', () => new Database().idb);
  const storage = fakeStorage(kept);
  storage.setItem = (name, text) => {
    if (isFull) throw new DOMException('', 'QuotaExceededError');
    kept.set(name, text);
  };
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener: () => undefined }));
  vi.stubGlobal('location', { hash: '#/' });
  vi.stubGlobal('StorageEvent', Event);
  vi.stubGlobal('history', { state: null, replaceState: () => undefined });
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', { createElement: () => ({ click: () => undefined }) });
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => String(saved.push(blob as Blob)));
});

afterEach(() => {
  vi.doUnmock('idb');
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  vi.resetModules();
});

/** A tab has its own modules, and shares only the storage. */
async function openTab() {
  vi.resetModules();
  const tab = { ...(await import('./store')), ...(await import('../../state/talks')) };
  const { useLab } = await import('../../state/run/store');
  const talkId = (): string => tab.useTalks.getState().id ?? '';
  return {
    ...tab,
    talkId,
    said: () => useLab.getState().notices.at(-1)?.text,
    add: (caption: string, more: Partial<RunSlide> = {}): string => {
      const added = tab.appendSlide(slide(caption, more));
      if (!added.ok) throw new Error(added.problem);
      return added.value;
    },
    captions: async () => (await tab.currentTalk())?.slides.map((one) => (one as RunSlide).caption),
  };
}

async function openTabWithBackups() {
  const tab = await openTab();
  const [{ saveBackup }, { restoreBackup }] = [
    await import('../backup/save'),
    await import('../backup/restore'),
  ];
  return {
    ...tab,
    save: async () => saveBackup().then(() => saved.at(-1)?.text() ?? ''),
    restore: async (text: string) => restoreBackup(new File([text], 'b.json')).then(tab.said),
  };
}

const slide = (caption: string, more: Partial<RunSlide> = {}): RunSlide => {
  return { lab: 'raft', atSec: 5, caption, ...more };
};

describe('a talk', () => {
  it('keeps the edits of two tabs, each of which has an older list', async () => {
    const [left, right] = [await openTab(), await openTab()];
    const [a, b] = [left.add('a'), left.add('b')];
    const c = right.add('c');
    left.moveSlide(left.talkId(), b, 0);
    right.changeSlide(right.talkId(), b, (one) => ({ ...one, caption: 'B' }));
    left.deleteSlide(left.talkId(), a);
    right.changeSlide(right.talkId(), a, (one) => ({ ...one, caption: 'gone' }));
    left.moveSlide(left.talkId(), c, 0);
    expect(await (await openTab()).captions()).toEqual(['c', 'B']);
  });

  it('that a release has stored opens with all its slides', async () => {
    const stored = JSON.parse(sampleText('stored-talk.json')) as Record<string, string>;
    for (const [name, text] of Object.entries(stored)) kept.set(name, text);
    const file = checkTalk(JSON.parse(sampleText('made.talk.json')));
    if (!file.ok) throw new Error(file.problem);
    expect(await (await openTab()).currentTalk()).toMatchObject(file.value);
  });

  it('plays on only to a later moment of the same run', async () => {
    const tab = await openTab();
    for (const more of [{}, { atSec: 9 }, { atSec: 7 }, { atSec: 9, lab: 'saga' }]) tab.add('', more);
    const { slides = [] } = (await tab.currentTalk()) ?? {};
    expect(slides.map((one) => 'playsOn' in one)).toEqual([false, true, false, false]);
  });

  it('refuses a slide past the limit in one sentence, and stays as it is', async () => {
    const tab = await openTab();
    tab.keepTalk({ title: 'Long', slides: Array.from({ length: TALK_LIMITS.slides }, () => slide('')) });
    const before = new Map(kept);
    const problem = 'A talk can have at most 100 slides, so delete one or start a new talk.';
    expect(tab.appendSlide(slide('more'))).toEqual({ ok: false, problem });
    expect(kept).toEqual(before);
  });

  it('lasts for the visit when the storage is full, and the page says so', async () => {
    const tab = await openTab();
    tab.add('a');
    isFull = true;
    tab.add('b');
    expect([await tab.captions(), tab.isTalkUnstored(tab.talkId())]).toEqual([['a', 'b'], true]);
    expect(tab.said()).toMatch(/storage is full/);
  });

  it('that cannot be read is not overwritten by the next slide', async () => {
    kept.set('faultline.talk.old', '{"talk":5,"slideIds":["a"],"$version":1}');
    const tab = await openTab();
    tab.add('a');
    expect([await tab.captions(), kept.get('faultline.talk.old')]).toEqual([
      ['a'],
      expect.stringContaining(':5,'),
    ]);
  });

  it('comes back after it was deleted, and is kept once when its file is opened twice', async () => {
    const tab = await openTab();
    for (const title of ['One', 'One', 'Two']) tab.keepTalk({ title, slides: [slide(title)] });
    const undo = tab.deleteTalk(tab.talkId());
    expect(await tab.captions()).toEqual(['One']);
    undo?.();
    expect([await tab.captions(), tab.allTalks().length]).toEqual([['Two'], 2]);
  });
});

describe('a backup', () => {
  it('restores a talk beside a different version of it', async () => {
    const tab = await openTabWithBackups();
    kept.set('faultline.code.echo.draft', '{"language":"js","source":"// mine"}');
    tab.add('a');
    const file = await tab.save();
    expect(JSON.parse(file)).toMatchObject({ version: 3 });
    kept.clear();
    expect(await tab.restore(file)).toBe('Restored 1 talk and 1 exercise.');
    tab.add('b');
    expect(await tab.restore(file)).toMatch(/^Restored 1 talk; your own version of 1 item stays/);
    expect(await tab.restore(file)).toMatch(/already has all/);
    const talks = tab.allTalks().map(({ title, slides }) => `${title}: ${slides.length}`);
    expect(talks.sort()).toEqual(['My talk (from a backup): 1', 'My talk: 2']);
    expect(await tab.restore(file.replace('"atSec": 5', '"atSec": -5'))).toMatch(
      /^Skipped as damaged or unknown: the talk “My talk”/,
    );
  });
});

describe('the file of a talk', () => {
  const read = (text: string) => readFile('t.json', new TextEncoder().encode(text));

  it('opens again, also when indentation would take it past the limit of files', async () => {
    const { talkFile } = await import('./share-talk');
    const input = {
      id: 'i',
      atUs: 1,
      untilUs: null,
      action: 'crash',
      target: 'n1',
      args: [],
      muted: false,
    } as const;
    for (const count of [1, 90]) {
      const one = slide('<b>é</b>', { inputs: Array.from({ length: count }, () => input) });
      const talk = {
        id: '',
        title: 'T',
        slides: Array.from({ length: 100 }, () => ({ id: '', slide: one })),
      };
      expect(read(await talkFile(talk).text())).toMatchObject({ ok: true, value: { talk: plainTalk(talk) } });
    }
  });

  it.each([
    [{}, /slides.* missing/],
    [{ slides: [slide('a'.repeat(201))] }, /Slide 1: caption .*at most 200 characters/],
    [{ slides: Array.from({ length: 101 }, () => slide('')) }, /at most 100 slides/],
    [{ version: 3, slides: [] }, /of version 3, and this page knows versions up to 2/],
  ])('that is damaged gets one sentence: %#', (fields, sentence) => {
    const file = read(JSON.stringify({ faultline: 'guide', version: 2, title: 'T', ...fields }));
    expect(file.ok || file.problem).toMatch(sentence);
  });
});

it('a slide opens as the moment that it was made of', async () => {
  const [{ momentOfSlide }, { checkMoment }] = [
    await import('./open-slide'),
    await import('../../../scenario/formats/links/moment'),
  ];
  const moment = checkMoment((JSON.parse(sampleText('draft.json')) as { moment: unknown }).moment);
  if (!moment.ok) throw new Error(moment.problem);
  const opened = await momentOfSlide(slideOfMoment(moment.value));
  expect(opened && slideOfMoment(opened)).toEqual(slideOfMoment(moment.value));
  expect(await momentOfSlide(slide('', { lab: 'no-such-lab' }))).toBeNull();
});

it('a proposed caption fits, and ends at a sentence or else at a word', async () => {
  const word = fc.constantFrom('api', 'takes', '2.5', 's,', 'overloaded', 'fails.');
  await fc.assert(
    fc.property(fc.array(word, { maxLength: 90, size: 'max' }), (words) => {
      const [text, caption] = [words.join(' '), fitCaption(words.join(' '))];
      expect(caption.length).toBeLessThanOrEqual(TALK_LIMITS.caption);
      expect(text.startsWith(caption.replace('…', ''))).toBe(true);
      if (caption !== text) expect(caption).toMatch(/(fails\.|(api|takes|2\.5|s|overloaded)…)$/);
    }),
    { seed: 1 },
  );
  expect(fitCaption('word '.repeat(60))).toMatch(/^(word )+word…$/);
});
