/**
 * Lists every `localStorage` key that the page uses, and how a backup validates and merges it, or why it leaves it out.
 * A test fails for a key that is not listed here.
 */
import * as v from 'valibot';
import { between, outlawProblem } from '../../../scenario/formats/checking';
import { checkResult } from '../../../scenario/formats/results/guide-result';
import { checkScenario, sloForm } from '../../../scenario/formats/scenarios/schema';
import { parseGuideDraft } from '../guide/draft';
import { parseStoredScenario } from '../../state/storage/systems';
import { parseKeptTalk } from '../talk/stored';
import { timeSchema } from '../progress/answers';
import { fieldsOf, type Fields } from '../../state/storage/storage';
import {
  mergeChallenge,
  mergeCode,
  mergeFailures,
  mergeGuideDraft,
  mergeLayout,
  mergeLimits,
  mergeSystem,
  mergeTalk,
  mergeTyped,
  mergeGuideProgress,
  type Merge,
} from './merges';

export type WorkCategory =
  | 'system'
  | 'talk'
  | 'challenge'
  | 'exercise'
  | 'guide draft'
  | 'typed text'
  | 'recent run'
  | 'layout'
  | 'progress';

interface EntryKind {
  /** Matches the storage keys of this kind. */
  name: RegExp;
  /** What the entry is counted as in the notification after a save or a restore. */
  category: WorkCategory;
  schema: v.GenericSchema;
  merge: Merge;
}

const schemaFrom = (test: (value: unknown) => boolean) => v.pipe(v.unknown(), v.check(test));
const optionalCountSchema = v.nullish(between(0, 1e15));
const coordinateSchema = between(-1e15, 1e15);

const ENTRY_KINDS: readonly EntryKind[] = [
  {
    name: /^faultline\.system\.[\w-]+$/,
    category: 'system',
    schema: v.object({
      scenario: schemaFrom((scenario) => parseStoredScenario(scenario) !== null),
      /** A random id of this saved version. */
      stamp: v.string(),
      savedAtMs: timeSchema,
    }),
    merge: mergeSystem,
  },
  {
    name: /^faultline\.talk\.[\w-]+$/,
    category: 'talk',
    schema: v.intersect([
      v.looseObject({ savedAtMs: timeSchema }),
      schemaFrom((fields) => parseKeptTalk('', fieldsOf(fields)) !== null),
    ]),
    merge: mergeTalk,
  },
  {
    name: /^faultline\.challenge\.[\w-]+$/,
    category: 'challenge',
    schema: v.strictObject({
      design: v.nullish(schemaFrom((design) => checkScenario(design).ok)),
      /** How many hints the user has revealed. */
      hints: optionalCountSchema,
      /** The lowest cost of a design that passed. */
      best: optionalCountSchema,
    }),
    merge: mergeChallenge,
  },
  {
    name: /^faultline\.code\.[\w-]+\.(draft|replaced|draft\.other\.[\w-]+)$/,
    category: 'exercise',
    schema: v.object({
      language: v.picklist(['js', 'ts']),
      source: v.string(),
      savedAtMs: v.optional(timeSchema),
    }),
    merge: mergeCode,
  },
  {
    name: /^faultline\.code\.[\w-]+\.failures$/,
    category: 'exercise',
    schema: v.object({ runs: v.array(v.object({ seed: v.number(), faults: v.array(v.string()) })) }),
    merge: mergeFailures,
  },
  {
    name: /^faultline\.guide-draft\.[\w/-]+(\.other\.[\w-]+)?$/,
    category: 'guide draft',
    schema: schemaFrom((fields) => parseGuideDraft(fields) !== null),
    merge: mergeGuideDraft,
  },
  {
    name: /^faultline\.typed\../,
    category: 'typed text',
    schema: v.object({ fields: v.record(v.string(), v.string()) }),
    merge: mergeTyped,
  },
  {
    name: /^faultline\.guides$/,
    category: 'progress',
    schema: v.strictObject({
      name: v.optional(v.string()),
      walks: v.optional(
        v.array(
          v.object({
            /** The guide's fingerprint. */
            mark: v.string(),
            /** The index of the current slide. */
            stop: v.number(),
            result: schemaFrom((result) => checkResult(result).ok),
          }),
        ),
      ),
    }),
    merge: mergeGuideProgress,
  },
  {
    name: /^faultline\.layout\.[\w/-]+$/,
    category: 'layout',
    schema: v.record(v.string(), v.object({ x: coordinateSchema, y: coordinateSchema })),
    merge: mergeLayout,
  },
  {
    name: /^faultline\.report\.limits$/,
    category: 'progress',
    schema: v.object({
      limits: v.array(v.object({ id: v.string(), ms: v.optional(v.number()), slo: v.optional(sloForm) })),
    }),
    merge: mergeLimits,
  },
];

/** The keys that are left out of the `stored` field of a backup, each with the reason. */
const EXCLUDED_KEYS: readonly [name: RegExp, why: string][] = [
  [/^faultline\.(done$|place$|answers\.|marks\.|round\.)/, 'It is in the field `progress`.'],
  [/^faultline\.draft\./, 'It is in the field `runs`, with the runs of the database.'],
  [/^faultline\.has-runs$/, 'It only says that there are runs.'],
  [/^faultline\.talks$/, 'Which talk is being edited belongs to a browser.'],
  [/^faultline\.prefs$/, 'Theme and open tools belong to a screen, and are no work.'],
  [/^react-resizable-panels:/, 'Sizes of panels belong to a screen.'],
  [/^faultline\.builder\.steps$/, 'The steps of undo lead to a drawing, which is saved itself.'],
  [/^faultline\.hung\./, 'The watchdog stops such code again.'],
];

export const entryKindOf = (name: string): EntryKind | undefined =>
  ENTRY_KINDS.find((kind) => kind.name.test(name));

export const exclusionReason = (name: string): string | undefined =>
  EXCLUDED_KEYS.find(([one]) => one.test(name))?.[1];

export function isValidEntry(name: string, fields: unknown): fields is Fields {
  const kind = entryKindOf(name);
  if (!kind || fields !== fieldsOf(fields)) return false;
  return outlawProblem(fields, 'entry') === null && v.is(kind.schema, fields);
}
