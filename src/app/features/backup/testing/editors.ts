/**
 * The editors of one tab, without their screens. Each holds in memory what its component holds, and stores through the
 * page's own functions. An edit adds a word to what is on screen, so no edit is meant to remove one.
 */
import { vi } from 'vitest';
import { CHALLENGES } from '../../../../challenges/shared/list/index';
import type { Challenge } from '../../../../challenges/shared/types';
import { checkMoment } from '../../../../scenario/formats/links/moment';
import { writeMoment } from '../../../../scenario/formats/links/write-moment';
import { emptyScenario, type Program, type Scenario } from '../../../../scenario/system/types';
import type { Round } from '../../progress/answers';
import { sampleText } from '../../share/testing/samples';

export interface Editor {
  edit: (word: string) => unknown;
  /** Each version that the page offers, with the name under which it does. Null: the page numbers the versions. */
  versions: () => { name: string | null; work: unknown }[] | Promise<{ name: null; work: unknown }[]>;
}

/** A new instance of the page's modules, as each tab has. */
export async function loadPage() {
  vi.resetModules();
  return {
    ...(await import('../../../state/storage/systems')),
    ...(await import('../../../state/storage/drafts')),
    ...(await import('../../../state/storage/typed')),
    ...(await import('../../../state/guide')),
    ...(await import('../../../state/run/store')),
    ...(await import('../../../pages/challenges/kept')),
    ...(await import('../../../pages/exercise/drafts')),
    ...(await import('../../guide/autosave')),
    ...(await import('../../guide/draft')),
    ...(await import('../../progress/answers')),
    ...(await import('../../progress/store')),
    ...(await import('../../share/shelf')),
    ...(await import('../../talk/store')),
    ...(await import('../save')),
    ...(await import('../restore')),
  };
}
export type Page = Awaited<ReturnType<typeof loadPage>>;

const [challenge] = CHALLENGES as [Challenge];
const sample = checkMoment((JSON.parse(sampleText('draft.json')) as { moment: object }).moment);
if (!sample.ok) throw new Error(sample.problem);
const moment = sample.value;

const withNode = (scenario: Scenario, id: string): Scenario => ({
  ...scenario,
  nodes: [...scenario.nodes, { id, kind: 'service', at: [0, 200 * scenario.nodes.length], params: {} }],
});
const systemVersions = (page: Page) =>
  page.savedSystems().map(({ scenario }) => ({ name: scenario.title, work: scenario }));

function system(page: Page): Editor {
  let open = page.savedSystems().at(0) ?? { id: page.randomId(), scenario: emptyScenario('Shop') };
  return {
    edit: (word) => (open = page.saveSystem({ ...open, scenario: withNode(open.scenario, word) })),
    versions: () => systemVersions(page),
  };
}

function design(page: Page): Editor {
  let open = page.loadChallengeProgress(challenge).design ?? emptyScenario(challenge.title);
  return {
    edit: (word) => {
      const edited = withNode(open, word);
      page.saveDesign(challenge, edited, open);
      open = edited;
    },
    versions: () => [{ name: null, work: page.loadChallengeProgress(challenge) }, ...systemVersions(page)],
  };
}

function code(page: Page): Editor {
  let open: Program = page.loadCode('echo') ?? { language: 'js', source: '//' };
  return {
    edit: (word) => {
      const edited = { ...open, source: `${open.source} ${word}` };
      page.saveCode('echo', edited, open);
      open = edited;
    },
    versions: () =>
      [page.loadCode('echo'), ...page.loadOtherVersions('echo')].map((work) => ({ name: null, work })),
  };
}

function guideDraft(page: Page): Editor {
  let open = page.editDraft(page.loadGuideDraft(moment.lab));
  return {
    edit: (word) => {
      open = { ...open, title: `${open.title} ${word}` };
      open.save(open, moment);
    },
    versions: () =>
      [page.loadGuideDraft(moment.lab), ...page.otherDrafts(moment.lab)].map((work) => ({
        name: null,
        work,
      })),
  };
}

function talk(page: Page): Editor {
  return {
    edit: (word) => page.appendSlide({ title: word }),
    versions: () => page.allTalks().map((work) => ({ name: work.title, work })),
  };
}

function interviewAnswer(page: Page): Editor {
  const step = { lab: 'raft', words: 'Why?' };
  let open: Round = page.roundOf('raft') ?? { topic: 'raft', steps: [step], at: 0, atMs: 0 };
  return {
    edit: (word) => {
      page.saveDraft('raft', open, `${open.steps[0]?.draft ?? 'Since'} ${word}`);
      open = page.roundOf('raft') ?? open;
    },
    versions: () => [{ name: null, work: page.answersOf('raft').get('Why?') }],
  };
}

function typedText(page: Page): Editor {
  return {
    edit: (word) => {
      page.saveTyped('mermaid', { flowchart: `${page.loadTyped('mermaid').flowchart ?? ''} ${word}` });
    },
    versions: () => [{ name: null, work: page.loadTyped('mermaid') }],
  };
}

function completedLab(page: Page): Editor {
  return {
    edit: (word) => {
      page.markCompleted([word]);
    },
    versions: () => [{ name: null, work: page.doneLabs() }],
  };
}

/** Both tabs go on with one stored run. Each edit adds a bookmark, and then more runs than the browser keeps. */
async function bookmarkedRun(page: Page): Promise<Editor> {
  const stored = (await page.storedDrafts(moment.lab)).find(page.isBookmarked);
  let id = stored?.id ?? 'run';
  let savedAtMs = stored?.savedAtMs ?? 0;
  let note = /"note":"(.*?)"/.exec(stored?.text ?? '')?.[1] ?? '';
  const put = (runId: string, bookmarks: object[], knownMs: number[]): Promise<string> => {
    const written = { ...writeMoment(moment), bookmarks } as ReturnType<typeof writeMoment>;
    return page.putDraft(page.toStoredDraft(written, { id: runId, changed: true }, ++clockMs, []), knownMs);
  };
  return {
    edit: async (word) => {
      note += ` ${word}`;
      id = await put(id, [{ id: 'm1', branch: moment.log.current, us: 0, events: 0, note }], [savedAtMs]);
      savedAtMs = clockMs;
      for (let i = 0; i < 31; i++) await put(page.randomId(), [], []);
    },
    versions: async () => (await page.allStoredDrafts()).map(({ text }) => ({ name: null, work: text })),
  };
}
let clockMs = 0;

/** Each function opens its editor with what is stored, as loading the page does. */
export const EDITORS: Record<string, (page: Page) => Editor | Promise<Editor>> = {
  system,
  design,
  code,
  guideDraft,
  talk,
  interviewAnswer,
  typedText,
  completedLab,
  bookmarkedRun,
};
