/** How an entry of a backup joins what the browser has. Nothing that the browser has is lost. */
import { canonical } from '../../../challenges/fairness';
import { checkResult, writeResult, type Result } from '../../../scenario/guide-result';
import { LIMITS } from '../../../scenario/schema';
import { draftIn } from '../guide/draft';
import { parseStoredScenario } from '../../state/storage/systems';
import { randomId, workFingerprint } from '../../state/storage/drafts';
import { fieldsOf, type Fields } from '../../state/storage/storage';
import { freshOtherName } from './others';
import type { Plan } from './plan';

/** @returns true when the browser has another version, and both are kept */
export type Merge = (plan: Plan, name: string, theirs: Fields) => boolean;

const SYSTEM = 'faultline.system.';
const FROM_BACKUP = ' (from a backup)';
const FAILURES_KEPT = 5;

const drawingOf = (scenario: unknown): string => canonical(parseStoredScenario(scenario));

function hasSystem(plan: Plan, scenario: unknown): boolean {
  const wanted = drawingOf(scenario);
  const { title } = fieldsOf(scenario);
  return plan.namesFrom(SYSTEM).some((name) => {
    const own = plan.read(name).scenario;
    return fieldsOf(own).title === title && drawingOf(own) === wanted;
  });
}

/** Adds a drawing as an own system, with a title that tells it from the browser's version. */
function addCopy(plan: Plan, drawing: unknown, savedAtMs: unknown): boolean {
  const title = String(fieldsOf(drawing).title).slice(0, LIMITS.titleLength - FROM_BACKUP.length);
  const scenario = { ...fieldsOf(drawing), title: title + FROM_BACKUP };
  if (hasSystem(plan, scenario)) return false;
  const id = randomId();
  plan.write(SYSTEM + id, { id, scenario, stamp: randomId(), savedAtMs });
  return true;
}

/** A later time does not show that one version contains the other: two machines can change one system. */
export const mergeSystem: Merge = (plan, name, theirs) => {
  if (plan.has(name))
    return !hasSystem(plan, theirs.scenario) && addCopy(plan, theirs.scenario, theirs.savedAtMs);
  plan.write(name, theirs);
  return false;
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
  const differs = Boolean(theirs.design) && drawingOf(theirs.design) !== drawingOf(design);
  return differs && addCopy(plan, theirs.design, plan.savedAtMs);
};

/** Drafts have no time, so the browser's draft stays, and the file's is put beside it. */
function mergeDraft(draftOf: (name: string) => string, contentOf: (fields: Fields) => string): Merge {
  return (plan, name, theirs) => {
    const draft = draftOf(name);
    const versions = [draft, draft.replace(/\.draft$/, '.replaced'), ...plan.namesFrom(`${draft}.other.`)];
    const isKnown = versions.some((one) => plan.has(one) && contentOf(plan.read(one)) === contentOf(theirs));
    if (!plan.has(name) && !(isKnown && name.includes('.other.'))) plan.write(name, theirs);
    else if (!isKnown) {
      plan.write(freshOtherName(draft), { savedAtMs: plan.savedAtMs, ...theirs });
      return true;
    }
    return false;
  };
}

const firstParts = (name: string): string => name.split('.').slice(0, 3).join('.');

export const mergeCode = mergeDraft(
  (name) => `${firstParts(name)}.draft`,
  ({ language, source }) => canonical([language, source]),
);

export const mergeGuideDraft = mergeDraft(firstParts, (fields) => {
  const draft = draftIn(fields);
  return canonical(draft && [draft.title, draft.choices, workFingerprint(draft.moment)]);
});

const listIn = (list: unknown): Fields[] => (Array.isArray(list) ? list.map(fieldsOf) : []);

/** The browser's items, and behind them those that only the file has. */
function joined(ours: unknown, theirs: unknown, key: string): Fields[] {
  const known = new Set(listIn(ours).map((one) => one[key]));
  return [...listIn(ours), ...listIn(theirs).filter((one) => !known.has(one[key]))];
}

export const mergeFailures: Merge = (plan, name, theirs) => {
  plan.write(name, { runs: joined(plan.read(name).runs, theirs.runs, 'seed').slice(0, FAILURES_KEPT) });
  return false;
};

/** Each stop has two characters: the number of the answer or 0, and whether its task is done. */
function joinResults(ours: Result, theirs: Result): Result {
  const answers = ours.answers.replace(/[0n]/g, (own, at: number) => theirs.answers.at(at) ?? own);
  return { ...ours, answers, tries: { ...theirs.tries, ...ours.tries } };
}

/** The file fills in the stops of a guide that the browser has no answer for. */
export const mergeWalks: Merge = (plan, name, theirs) => {
  const ours = plan.read(name);
  const walks = joined(ours.walks, theirs.walks, 'mark').map((walk) => {
    const own = checkResult(walk.result);
    const other = checkResult(listIn(theirs.walks).find(({ mark }) => mark === walk.mark)?.result);
    return own.ok && other.ok ? { ...walk, result: writeResult(joinResults(own.value, other.value)) } : walk;
  });
  plan.write(name, {
    name: typeof ours.name === 'string' && ours.name !== '' ? ours.name : theirs.name,
    walks,
  });
  return false;
};

export const mergeLayout: Merge = (plan, name, theirs) => {
  plan.write(name, { ...theirs, ...plan.read(name) });
  return false;
};
