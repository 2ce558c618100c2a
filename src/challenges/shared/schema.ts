/** The form of a challenge in a file. */
import * as v from 'valibot';
import { PALETTE } from '../../scenario/cards/palette';
import { between, idText, listOf, paramValue, textOf, wholeBetween } from '../../scenario/formats/checking';
import { oneLine } from '../../scenario/formats/results/guide-result';
import { serviceTables } from '../../scenario/formats/scenarios/operations-schema';
import { LIMITS, nodeForm } from '../../scenario/formats/scenarios/schema';
import type { Scenario } from '../../scenario/system/types';
import {
  CHALLENGE_VERSION,
  RULES,
  UNITS,
  WARM_UP_SEC,
  type Challenge,
  type Rule,
  type Target,
} from './types';

export const MOST = { sec: 300, trials: 10, inputs: 100, targets: 10, hints: 10, zones: 10, words: 500 };

const oneOf = <T extends string>(names: readonly T[]) =>
  v.picklist(names, `must be one of ${names.join(', ')}`);
const line = (length: number) => v.pipe(textOf(length), v.transform(oneLine));
const title = v.pipe(line(LIMITS.titleLength), v.minLength(1, 'must not be empty'));
const words = line(MOST.words);
const part = oneOf(PALETTE.map(({ id }) => id));
const second = wholeBetween(0, MOST.sec);
const limit = v.optional(between(0, 1e9));

const piece = {
  part: v.optional(part),
  count: v.optional(wholeBetween(1, LIMITS.nodes)),
  spare: v.optional(wholeBetween(0, LIMITS.nodes)),
  params: v.optional(v.record(idText, paramValue)),
  callSettings: serviceTables.callSettings,
  nodes: v.optional(listOf(nodeForm, LIMITS.nodes, 'nodes')),
};

const target = v.strictObject({
  says: title,
  of: oneOf(Object.keys(UNITS) as Target['of'][]),
  at: v.optional(idText),
  metric: v.optional(line(100)),
  over: v.optional(line(100)),
  beforeAnswer: v.optional(v.boolean('must be true or false')),
  trial: v.optional(wholeBetween(0, MOST.trials - 1)),
  between: v.optional(v.strictTuple([second, second], 'must be two times in whole seconds')),
  atLeast: limit,
  atMost: limit,
});

const trial = v.strictObject({
  title,
  inputs: v.optional(listOf(words, MOST.inputs, 'inputs'), []),
  jitterMs: v.optional(wholeBetween(0, 10_000)),
});

interface Written extends Challenge {
  faultline?: string;
  version?: number;
  designs?: { is: string; scenario: Pick<Scenario, 'nodes'> }[];
}

export const challengeForm: v.GenericSchema<unknown, Written> = v.strictObject({
  faultline: v.optional(v.literal('challenge', 'must be "challenge"')),
  version: v.optional(
    v.picklist(
      [1, CHALLENGE_VERSION],
      `must be 1 or ${CHALLENGE_VERSION}, the versions that this Faultline reads`,
    ),
  ),
  id: v.optional(idText, 'own'),
  title,
  brief: v.optional(words, ''),
  task: v.optional(words),
  given: v.record(idText, v.strictObject({ ...piece, free: v.optional(listOf(line(40), 200, 'names')) })),
  offers: v.optional(listOf(part, 100, 'components'), []),
  rules: v.optional(listOf(oneOf(Object.keys(RULES) as Rule[]), 3, 'rules'), []),
  zones: v.optional(listOf(idText, MOST.zones, 'zones')),
  trials: v.optional(listOf(trial, MOST.trials, 'trials'), [{ title: 'An ordinary day' }]),
  targets: listOf(target, MOST.targets, 'targets'),
  budget: between(0, 1_000_000),
  untilSec: wholeBetween(WARM_UP_SEC + 1, MOST.sec),
  hints: v.optional(listOf(words, MOST.hints, 'hints'), []),
  reference: v.optional(v.record(idText, v.strictObject(piece))),
  /** Whole scenarios that the author keeps beside the challenge. Only the reference among them is used. */
  designs: v.optional(
    listOf(
      v.object({ is: textOf(40), scenario: v.object({ nodes: listOf(nodeForm, LIMITS.nodes, 'nodes') }) }),
      50,
      'designs',
    ),
  ),
  lesson: v.optional(words),
  next: v.optional(words),
});
