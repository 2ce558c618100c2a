/**
 * Merges each kind of backup entry (`theirs`) with the browser's entry (`ours`). Nothing in the browser is overwritten.
 */
import { canonical } from '../../../challenges/shared/fairness';
import { checkResult, writeResult, type Result } from '../../../scenario/formats/results/guide-result';
import { LIMITS } from '../../../scenario/formats/scenarios/schema';
import { TALK_LIMITS } from '../../../scenario/formats/talks/talk-file';
import { TALK_PREFIX } from '../../state/talks';
import { parseGuideDraft } from '../guide/draft';
import { parseStoredScenario } from '../../state/storage/systems';
import { randomId, workFingerprint } from '../../state/storage/drafts';
import { fieldsOf, type Fields } from '../../state/storage/storage';
import { newOtherDraftKey } from './other-drafts';
import type { RestorePlan } from './plan';

/** @returns true when the browser has another version, and both are kept */
export type Merge = (plan: RestorePlan, name: string, theirs: Fields) => boolean;

const SYSTEM_PREFIX = 'faultline.system.';
const TITLE_SUFFIX = ' (from a backup)';
const MAX_FAILING_RUNS = 5;

const canonicalScenario = (scenario: unknown): string => canonical(parseStoredScenario(scenario));

function hasSystem(plan: RestorePlan, scenario: unknown): boolean {
  const wanted = canonicalScenario(scenario);
  const { title } = fieldsOf(scenario);
  return plan.keysStartingWith(SYSTEM_PREFIX).some((name) => {
    const own = plan.read(name).scenario;
    return fieldsOf(own).title === title && canonicalScenario(own) === wanted;
  });
}

/**
 * Stores a scenario as a new user-built system, with a title suffix that distinguishes it from the browser's version.
 */
function addCopy(plan: RestorePlan, source: unknown, savedAtMs: unknown): boolean {
  const title = String(fieldsOf(source).title).slice(0, LIMITS.titleLength - TITLE_SUFFIX.length);
  const scenario = { ...fieldsOf(source), title: title + TITLE_SUFFIX };
  if (hasSystem(plan, scenario)) return false;
  const id = randomId();
  plan.write(SYSTEM_PREFIX + id, { id, scenario, stamp: randomId(), savedAtMs });
  return true;
}

/** Keeps both versions when they differ. A later timestamp does not prove that one includes the other's edits. */
export const mergeSystem: Merge = (plan, name, theirs) => {
  if (plan.has(name))
    return !hasSystem(plan, theirs.scenario) && addCopy(plan, theirs.scenario, theirs.savedAtMs);
  plan.write(name, theirs);
  return false;
};

/** Like systems, two versions of a talk are both kept. */
export const mergeTalk: Merge = (plan, name, theirs) => {
  const isKnown = (talk: unknown): boolean =>
    plan.keysStartingWith(TALK_PREFIX).some((key) => canonical(plan.read(key).talk) === canonical(talk));
  const title = String(fieldsOf(theirs.talk).title).slice(0, TALK_LIMITS.title - TITLE_SUFFIX.length);
  const copy = { ...fieldsOf(theirs.talk), title: title + TITLE_SUFFIX };
  if (isKnown(theirs.talk) || isKnown(copy)) return false;
  const hasConflict = plan.has(name);
  if (hasConflict) plan.write(TALK_PREFIX + randomId(), { ...theirs, talk: copy });
  else plan.write(name, theirs);
  return hasConflict;
};

export const mergeChallenge: Merge = (plan, name, theirs) => {
  const ours = plan.read(name);
  const numbers = (field: string): number[] =>
    [ours[field], theirs[field]].filter((one) => typeof one === 'number');
  const [hints, costs] = [numbers('hints'), numbers('best')];
  const design = ours.design ?? theirs.design;
  plan.write(name, {
    design,
    hints: hints.length > 0 ? Math.max(...hints) : undefined,
    best: costs.length > 0 ? Math.min(...costs) : undefined,
  });
  const differs = Boolean(theirs.design) && canonicalScenario(theirs.design) !== canonicalScenario(design);
  return differs && addCopy(plan, theirs.design, plan.savedAtMs);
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
      plan.write(newOtherDraftKey(draft), { savedAtMs: plan.savedAtMs, ...theirs });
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

export const mergeGuideDraft = mergeDraft(baseKey, (fields) => {
  const draft = parseGuideDraft(fields);
  return canonical(draft && [draft.title, draft.choices, workFingerprint(draft.moment)]);
});

const toFieldsList = (list: unknown): Fields[] => (Array.isArray(list) ? list.map(fieldsOf) : []);

/** The browser's items, followed by the backup's items whose `key` the browser does not have. */
function unionBy(ours: unknown, theirs: unknown, key: string): Fields[] {
  const known = new Set(toFieldsList(ours).map((one) => one[key]));
  return [...toFieldsList(ours), ...toFieldsList(theirs).filter((one) => !known.has(one[key]))];
}

export const mergeFailures: Merge = (plan, name, theirs) => {
  plan.write(name, { runs: unionBy(plan.read(name).runs, theirs.runs, 'seed').slice(0, MAX_FAILING_RUNS) });
  return false;
};

/**
 * `answers` has two characters per guide slide: the chosen answer (0 for none), and whether the task is done (`n`: no).
 */
function mergeResults(ours: Result, theirs: Result): Result {
  const answers = ours.answers.replace(/[0n]/g, (own, at: number) => theirs.answers.at(at) ?? own);
  return { ...ours, answers, tries: { ...theirs.tries, ...ours.tries } };
}

/** Merges the progress in each guide (`walks`, identified by `mark`). The backup only fills in unanswered slides. */
export const mergeGuideProgress: Merge = (plan, name, theirs) => {
  const ours = plan.read(name);
  const progressByGuide = unionBy(ours.walks, theirs.walks, 'mark').map((guideProgress) => {
    const own = checkResult(guideProgress.result);
    const other = checkResult(
      toFieldsList(theirs.walks).find(({ mark }) => mark === guideProgress.mark)?.result,
    );
    return own.ok && other.ok
      ? { ...guideProgress, result: writeResult(mergeResults(own.value, other.value)) }
      : guideProgress;
  });
  plan.write(name, {
    name: typeof ours.name === 'string' && ours.name !== '' ? ours.name : theirs.name,
    walks: progressByGuide,
  });
  return false;
};

export const mergeLayout: Merge = (plan, name, theirs) => {
  plan.write(name, { ...theirs, ...plan.read(name) });
  return false;
};
