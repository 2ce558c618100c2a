/** Lists the work that this browser holds, for the front page. The kinds of entries are those of a backup. */
import { cardsOf } from '../../../scenario/cards/cards';
import { checkMoment, type Moment } from '../../../scenario/formats/links/moment';
import { CODE_LAB, OWN_LAB } from '../../../scenario/system/types';
import { counted } from '../../../scenario/text/wording';
import { openGuideMaker } from '../../state/dialogs';
import { setHasRuns } from '../../state/storage/has-work';
import { keysWithPrefix, loadFields, type Fields } from '../../state/storage/storage';
import { loadSystem } from '../../state/storage/systems';
import { TALKS_PATH } from '../../state/talks';
import { parseGuideDraft } from '../guide/draft';
import { whenLabOpens } from '../share/go-to-lab';
import { whenDraftsSaved } from '../share/keep';
import { momentLink } from '../share/link';
import { goToMoment } from '../share/open';
import { allStoredDrafts } from '../share/shelf';
import { fullLabTitle } from '../share/full-title';
import { SAVED_SYSTEM_PATH } from '../share/system-link';
import { describeLastInputs, momentPhrases } from '../share/words';
import { loadTalk } from '../talk/store';
import { titleOf } from '../talk/stored';
import { entryKindOf, isValidEntry, type WorkCategory } from './entries';
import { ENTRY_FORMAT } from './plan';
import { storedRuns } from './runs';

export interface WorkItem {
  key: string;
  kind: 'System' | 'Talk' | 'Run' | 'Code' | 'Guide draft' | 'Design';
  title: string;
  detail: string;
  /** 0 for an entry that was stored without a time. */
  savedAtMs: number;
  /** The address that opens the item. */
  path: string;
  /** Opens the item in this tab, where the address alone would do less. */
  open?: () => void;
  /** A newer run of the same lab is in the list. */
  isOlderRun?: boolean;
}

type Description = Omit<WorkItem, 'key' | 'savedAtMs'>;
type Describe = (id: string, fields: Fields) => Description | null | Promise<Description | null>;

const pathOfMoment = async (moment: Moment): Promise<string> => (await momentLink(moment, '')).slice(1);

const DESCRIBERS: Partial<Record<WorkCategory, Describe>> = {
  system: (id) => {
    const scenario = loadSystem(id)?.scenario;
    if (!scenario) return null;
    const detail = counted(cardsOf(scenario).length, 'component');
    return { kind: 'System', title: scenario.title, detail, path: SAVED_SYSTEM_PATH + id };
  },
  talk: (id) => {
    const talk = loadTalk(id);
    if (!talk) return null;
    const detail = counted(talk.slides.length, 'slide');
    return { kind: 'Talk', title: titleOf(talk), detail, path: `${TALKS_PATH}/${id}` };
  },
  exercise: (id, { source }) => ({
    kind: 'Code',
    title: fullLabTitle(CODE_LAB + id),
    detail: counted(String(source).trimEnd().split('\n').length, 'line'),
    path: `/${CODE_LAB}${id}`,
  }),
  'guide draft': async (_, fields) => {
    const draft = parseGuideDraft(fields);
    if (!draft) return null;
    const { moment } = draft;
    const lab = fullLabTitle(moment.lab, moment.scenario);
    const open = (): void => {
      whenLabOpens(moment.scenario ? OWN_LAB : moment.lab, openGuideMaker);
      void goToMoment(moment, 'Your draft');
    };
    const title = draft.title.trim();
    return {
      kind: 'Guide draft',
      title: title || lab,
      detail: title && lab,
      path: await pathOfMoment(moment),
      open,
    };
  },
  // The design for a custom challenge is left out: only the challenge's own link or file can open it.
  challenge: async (id, { design }) => {
    if (!design) return null;
    const { CHALLENGES } = await import('../../../challenges/shared/list/index');
    const title = CHALLENGES.find((challenge) => challenge.id === id)?.title;
    return title === undefined
      ? null
      : { kind: 'Design', title, detail: 'challenge', path: `/challenges/${id}` };
  },
};

async function storedItem(key: string): Promise<WorkItem[]> {
  const [, , id = '', ...slot] = key.split('.');
  const category = entryKindOf(key)?.category;
  const describe = category && DESCRIBERS[category];
  // Replaced code and other versions of a draft are offered where the draft itself opens.
  if (!describe || !['', 'draft'].includes(slot.join('.'))) return [];
  const fields = loadFields(key, ENTRY_FORMAT);
  const description = isValidEntry(key, fields) ? await describe(id, fields) : null;
  const savedAtMs = typeof fields.savedAtMs === 'number' ? fields.savedAtMs : 0;
  return description ? [{ ...description, key, savedAtMs }] : [];
}

/** The runs that the user has changed, the newest first. */
async function runItems(): Promise<WorkItem[]> {
  await whenDraftsSaved();
  const databaseRuns = await allStoredDrafts().catch(() => null);
  const { runs } = storedRuns(databaseRuns ?? []);
  const titles = new Set<string>();
  const items: WorkItem[] = [];
  for (const [key, { changed, savedAtMs, moment: written }] of runs) {
    const read = changed ? checkMoment(written) : null;
    if (!read?.ok) continue;
    const moment = read.value;
    const title = fullLabTitle(moment.lab, moment.scenario);
    items.push({
      key,
      kind: 'Run',
      title,
      detail: describeLastInputs(moment) || momentPhrases({ ...moment, scenario: null }).join(', '),
      savedAtMs,
      path: await pathOfMoment(moment),
      open: () => void goToMoment(moment, 'Your run'),
      isOlderRun: titles.has(title),
    });
    titles.add(title);
  }
  if (databaseRuns || items.length > 0) setHasRuns(items.length > 0);
  return items;
}

/** All work that can be opened, the newest first. */
export async function listOwnWork(): Promise<WorkItem[]> {
  const lists = await Promise.all([...keysWithPrefix('faultline.').map(storedItem), runItems()]);
  return lists.flat().sort((a, b) => b.savedAtMs - a.savedAtMs);
}
