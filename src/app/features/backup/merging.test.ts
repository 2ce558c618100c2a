/** After any interleaving of two tabs and restored backups, all that the user wrote or achieved is still there. */
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { samples } from '../../../kernel/testing/effort';
import type { Guide } from '../../../scenario/formats/guides/guide';
import type { Judged } from '../../../scenario/formats/guides/guide-goal';
import type { Lab } from '../../../scenario/lab/types';
import { fakeBrowser } from './testing/browser';
import { EDITORS, loadPage, type Editor, type Page } from './testing/editors';

const browser = fakeBrowser();
afterEach(() => {
  vi.doUnmock('../guide/run-job');
});

const steps = fc.array(
  fc.record({
    tab: fc.nat(1),
    // A tab gets its storage events only at `notice`, so it often edits an outdated version.
    action: fc.constantFrom(
      'edit',
      'edit',
      'edit',
      'edit',
      'notice',
      'reload',
      'save',
      'restore',
      'restore',
      'move',
    ),
    choice: fc.nat(99),
  }),
  { minLength: 4, maxLength: 24, size: 'max' },
);

interface Kind {
  open: (page: Page) => Editor | Promise<Editor>;
  /** @returns the word that must be found from now on, if the edit has achieved something */
  edit: (editor: Editor, step: number, choice: number) => Promise<string | null>;
}

async function checkKind({ open, edit }: Kind): Promise<void> {
  const pages = [await loadPage(), await loadPage()];
  const property = fc.property(steps, async (script) => {
    const windows = pages.map(() => new EventTarget());
    const inTab = async <T>(tab: number, act: (page: Page) => T | Promise<T>): Promise<T> => {
      vi.stubGlobal('window', windows[tab]);
      const result = await act(pages[tab]);
      await new Promise(setImmediate);
      return result;
    };
    const editors: Editor[] = [];
    const backups: { file: Blob; words: string[] }[] = [];
    let words: string[] = [];
    const moveToEmptyBrowser = async (): Promise<void> => {
      browser.wipe();
      words = [];
      for (const tab of [0, 1]) editors[tab] = await inTab(tab, open);
    };
    await moveToEmptyBrowser();
    for (const [step, { tab, action, choice }] of script.entries()) {
      const backup = backups.at(choice % backups.length);
      if (action === 'edit') words.push((await inTab(tab, () => edit(editors[tab], step, choice))) ?? '');
      else if (action === 'reload') editors[tab] = await inTab(tab, open);
      else if (action === 'notice')
        await inTab(tab, () =>
          window.dispatchEvent(new StorageEvent('storage', { key: 'faultline.guides' })),
        );
      else if (action === 'restore' && backup) {
        await inTab(tab, (page) => page.restoreBackup(new File([backup.file], 'b.json')));
        words.push(...backup.words);
      } else if (action !== 'restore') {
        browser.saved = [];
        await inTab(tab, (page) => page.saveBackup());
        backups.push(...browser.saved.map((file) => ({ file, words: [...words] })));
        if (action === 'move') await moveToEmptyBrowser();
      }
    }
    const versions = await (await inTab(0, open)).versions();
    const found = JSON.stringify(versions.map(({ work }) => work));
    expect(words.filter((word) => !found.includes(word))).toEqual([]);
    const names = versions.flatMap(({ name }) => name ?? []);
    expect(names).toEqual([...new Set(names)]);
  });
  await fc.assert(property, { seed: 130, numRuns: samples(400) });
}

it.each(Object.entries(EDITORS))('loses no word of: %s', async (_, open) => {
  await checkKind({
    open,
    edit: async (editor, step) => {
      await editor.edit(`w${step}x`);
      return `w${step}x`;
    },
  });
});

/** Each slide has a question, a task and a goal. Answer 1 is right, and attempt 1 meets the goal. */
const SLIDE = {
  atSec: 1,
  question: { answers: [{}, {}, {}].map(() => ({ when: [] })) },
  task: {},
  goal: { aims: [] },
};
const ON_CALL = { ...SLIDE, onCall: { over: [], acts: [{}, {}, {}] } };
const GUIDE = { id: 'tour', title: '', stops: [SLIDE, SLIDE, ON_CALL] } as unknown as Guide;
const verdictOn = (knobs: Record<string, unknown>): Judged => ({ isMet: knobs['lb.policy'] === 1 }) as Judged;

async function guideAnswers({ useGuide, useLab, NO_GUIDE, startAutosave }: Page): Promise<Editor> {
  const guide = { ...GUIDE };
  useLab.setState({ lab: {} as Lab });
  useGuide.setState({ ...NO_GUIDE, guide });
  await startAutosave(guide);
  return {
    edit: (word) => {
      const [part, index, value] = word.split(' ').map((text, i) => (i === 0 ? text : Number(text))) as [
        string,
        number,
        number,
      ];
      const { guesses, done, acts = [], tries, judged } = useGuide.getState();
      const knobs = { 'lb.policy': value };
      // As in the player, a failed attempt replaces no success. This user does not take back a right guess either.
      if (part === 'guess' && guesses[index] !== 1)
        useGuide.setState({ guesses: { ...guesses, [index]: value } });
      if (part === 'attempt' && !(index in judged && judged[index].isMet))
        useGuide.setState({
          tries: { ...tries, [index]: knobs },
          judged: { ...judged, [index]: verdictOn(knobs) },
        });
      if (part === 'task') useGuide.setState({ done: [...new Set([...done, index])] });
      if (part === 'response') useGuide.setState({ acts: [...new Set([...acts, index])] });
      useGuide.setState({ index });
    },
    versions: () => {
      const { guesses, done, acts = [], tries, judged } = useGuide.getState();
      const work = [
        ...Object.entries(guesses).map(([index, value]) => `guess ${index} ${value}`),
        ...Object.entries(tries).map(
          ([i, knobs]) => judged[Number(i)].isMet && `attempt ${i} ${knobs['lb.policy']}`,
        ),
        ...done.map((index) => `task ${index} 1`),
        ...acts.map((index) => `response ${index} 1`),
      ];
      return [{ name: null, work }];
    },
  };
}

it('loses no right guess, met goal, task or response of a guide', async () => {
  vi.doMock('../guide/run-job', () => ({
    runJob: (kind: string, _plan: unknown, knobs: Record<string, unknown>) =>
      Promise.resolve(kind === 'rights' ? { 0: [1], 1: [1], 2: [1] } : verdictOn(knobs)),
  }));
  await checkKind({
    open: guideAnswers,
    edit: async (editor, step, choice) => {
      const part = ['guess', 'attempt', 'guess', 'attempt', 'task', 'response'][choice % 6];
      const value = choice % 6 < 4 ? Math.floor(choice / 6) % 3 : 1;
      const word = `${part} ${step % 3} ${value}`;
      await editor.edit(word);
      return value === 1 ? word : null;
    },
  });
});
