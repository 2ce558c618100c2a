/**
 * Merges each kind of backup entry (`theirs`) with the browser's entry (`ours`). Nothing in the browser is overwritten.
 */
import { canonical } from '../../../challenges/shared/fairness';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { TALK_LIMITS } from '../../../scenario/formats/talks/talk-file';
import { TALK_PREFIX } from '../../state/talks';
import { draftContent, parseGuideDraft } from '../guide/draft';
import { joinAnswers } from '../progress/answers';
import { versionId } from '../guide/walks';
import { bestProgress, canonicalScenario } from '../../state/storage/designs';
import { randomId } from '../../state/storage/drafts';
import { fieldsOf, readText, type Fields } from '../../state/storage/storage';
import { newVersionKey } from '../../state/storage/versions';
import type { RestorePlan } from './plan';

/** @returns true when the browser has another version, and both are kept */
export type Merge = (plan: RestorePlan, name: string, theirs: Fields) => boolean;

const MAX_FAILING_RUNS = 5;

/** A kind of entry that the user knows by its title. */
interface TitledKind {
  prefix: string;
  /** The field of the entry that holds the work, with its `title`. */
  field: string;
  maxTitleLength: number;
  contentOf: (work: Fields) => string;
}

const SYSTEMS: TitledKind = {
  prefix: 'faultline.system.',
  field: 'scenario',
  maxTitleLength: LIMITS.titleLength,
  contentOf: canonicalScenario,
};
const TALKS: TitledKind = {
  prefix: TALK_PREFIX,
  field: 'talk',
  maxTitleLength: TALK_LIMITS.title,
  contentOf: canonical,
};

/** Tells whether the browser has this work under this title. */
function hasWork(plan: RestorePlan, { prefix, field, contentOf }: TitledKind, work: Fields): boolean {
  return plan.keysStartingWith(prefix).some((key) => {
    const own = fieldsOf(plan.read(key)[field]);
    return own.title === work.title && contentOf(own) === contentOf(work);
  });
}

/** Adds an entry under a new key, with a title that no other has. @returns false if an earlier restore has added it */
function addCopy(plan: RestorePlan, kind: TitledKind, theirs: Fields): boolean {
  const { prefix, field, maxTitleLength } = kind;
  const work = fieldsOf(theirs[field]);
  const entries = [
    ...plan.keysStartingWith(prefix).map((key) => plan.read(key)),
    ...Object.values(plan.theirs),
  ];
  const takenTitles = entries.map((entry) => fieldsOf(fieldsOf(entry)[field]).title);
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? ' (from a backup)' : ` (from backup ${number})`;
    const copy = { ...work, title: String(work.title).slice(0, maxTitleLength - suffix.length) + suffix };
    if (hasWork(plan, kind, copy)) return false;
    if (takenTitles.includes(copy.title)) continue;
    const id = randomId();
    plan.write(prefix + id, { ...theirs, ...('id' in theirs && { id }), [field]: copy });
    return true;
  }
}

/** Keeps both versions when they differ. A later timestamp does not prove that one includes the other's edits. */
function mergeTitled(kind: TitledKind): Merge {
  return (plan, name, theirs) => {
    const work = fieldsOf(theirs[kind.field]);
    if (hasWork(plan, kind, work)) return false;
    const hasTitle = (key: string): boolean =>
      readText(key) !== null && fieldsOf(plan.read(key)[kind.field]).title === work.title;
    if (plan.has(name) || plan.keysStartingWith(kind.prefix).some(hasTitle))
      return addCopy(plan, kind, theirs);
    plan.write(name, theirs);
    return false;
  };
}

export const mergeSystem = mergeTitled(SYSTEMS);
export const mergeTalk = mergeTitled(TALKS);

export const mergeChallenge: Merge = (plan, name, theirs) => {
  const ours = plan.read(name);
  const design = ours.design ?? theirs.design;
  plan.write(name, { design, ...bestProgress(ours, theirs) });
  const differs = Boolean(theirs.design) && canonicalScenario(theirs.design) !== canonicalScenario(design);
  return (
    differs &&
    addCopy(plan, SYSTEMS, { scenario: theirs.design, stamp: randomId(), savedAtMs: plan.savedAtMs })
  );
};

/** Drafts may have no timestamp, so the browser's draft is kept, and the backup's is stored under another key. */
function mergeDraft(draftKeyOf: (name: string) => string, contentOf: (fields: Fields) => string): Merge {
  return (plan, name, theirs) => {
    const draft = draftKeyOf(name);
    const versions = [
      draft,
      draft.replace(/\.draft$/, '.replaced'),
      ...plan.keysStartingWith(`${draft}.other.`),
    ];
    const isKnown = versions.some((one) => plan.has(one) && contentOf(plan.read(one)) === contentOf(theirs));
    if (!plan.has(name) && !(isKnown && name.includes('.other.'))) plan.write(name, theirs);
    else if (!isKnown) {
      plan.write(newVersionKey(draft), { savedAtMs: plan.savedAtMs, ...theirs });
      return true;
    }
    return false;
  };
}

const baseKey = (name: string): string => name.split('.').slice(0, 3).join('.');

export const mergeCode = mergeDraft(
  (name) => `${baseKey(name)}.draft`,
  ({ language, source }) => canonical([language, source]),
);

export const mergeGuideDraft = mergeDraft(baseKey, (fields) => draftContent(parseGuideDraft(fields)));

const toFieldsList = (list: unknown): Fields[] => (Array.isArray(list) ? list.map(fieldsOf) : []);

/** The browser's items, followed by the backup's items whose key the browser does not have. */
function unionBy(ours: unknown, theirs: unknown, keyOf: (item: Fields) => unknown): Fields[] {
  const known = new Set(toFieldsList(ours).map(keyOf));
  return [...toFieldsList(ours), ...toFieldsList(theirs).filter((item) => !known.has(keyOf(item)))];
}

export const mergeFailures: Merge = (plan, name, theirs) => {
  const runs = unionBy(plan.read(name).runs, theirs.runs, ({ seed }) => seed);
  plan.write(name, { runs: runs.slice(0, MAX_FAILING_RUNS) });
  return false;
};

/** Keeps all versions of the answers. The guide merges them when it opens. */
export const mergeGuideProgress: Merge = (plan, name, theirs) => {
  const ours = plan.read(name);
  plan.write(name, {
    name: typeof ours.name === 'string' && ours.name !== '' ? ours.name : theirs.name,
    walks: unionBy(ours.walks, theirs.walks, versionId),
  });
  return false;
};

/** Like positions, these are settings: the backup adds those that the browser lacks. */
export const mergeLimits: Merge = (plan, name, theirs) => {
  const theirLimits = toFieldsList(theirs.limits);
  const limits = unionBy(plan.read(name).limits, theirLimits, ({ id }) => id);
  plan.write(name, {
    limits: limits.map((own) => ({ ...theirLimits.find(({ id }) => id === own.id), ...own })),
  });
  return false;
};

/** Where a field of a form has two texts, it gets both, and the user deletes the one that is not wanted. */
export const mergeTyped: Merge = (plan, name, theirs) => {
  const fields = new Map(Object.entries(fieldsOf(plan.read(name).fields)));
  for (const [field, text] of Object.entries(fieldsOf(theirs.fields))) {
    const own = fields.get(field);
    fields.set(field, typeof own === 'string' ? joinAnswers(own, String(text)) : text);
  }
  plan.write(name, { fields: Object.fromEntries(fields) });
  return false;
};

export const mergeLayout: Merge = (plan, name, theirs) => {
  plan.write(name, { ...theirs, ...plan.read(name) });
  return false;
};
