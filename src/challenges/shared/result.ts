/** Links to challenges, and results. A result holds the design and no verdict: whoever reads it runs it again. */
import * as v from 'valibot';
import type { Checked } from '../../patterns/reading/checked';
import { textOf, wholeBetween } from '../../scenario/formats/checking';
import { NAME_LENGTH, oneLine, RESULT_VERSION, sorted } from '../../scenario/formats/results/guide-result';
import type { Packed } from '../../scenario/formats/results/result-links';
import { digitsOf, ENGINE_REVISION } from '../../scenario/formats/revision';
import { checkScenario } from '../../scenario/formats/scenarios/schema';
import { DAMAGED, seal, unseal } from '../../scenario/formats/seal';
import type { Scenario } from '../../scenario/system/types';
import { checkChallenge, digitsOfChallenge, writeChallenge } from './file';
import { CHALLENGES } from './list/index';
import { CHALLENGE_VERSION, type Challenge } from './types';

export interface DesignResult {
  /** See `markOf`. */
  mark: string;
  name: string;
  atSec: number;
  design: Scenario;
  /** See `termsOf`. Version 2 has none. */
  terms?: string;
}

/** The name of a challenge in results and in the browser: the id of one of ours, or digits that any change alters. */
export const markOf = (challenge: Challenge): string =>
  CHALLENGES.includes(challenge) ? challenge.id : digitsOfChallenge(challenge);

/** Digits that change with the engine revision, and with all of a challenge that decides a verdict. */
export function termsOf({
  given,
  offers,
  rules,
  zones,
  trials,
  targets,
  budget,
  untilSec,
}: Challenge): string {
  const runs = trials.map(({ inputs, jitterMs }) => [inputs, jitterMs]);
  const bounds = targets.map((target) => ({ ...target, says: undefined }));
  return digitsOf(sorted([ENGINE_REVISION, given, offers, rules, zones, runs, bounds, budget, untilSec]));
}

export async function challengePath(challenge: Challenge): Promise<string> {
  return `/challenges/${CHALLENGES.includes(challenge) ? challenge.id : `g/${await seal(CHALLENGE_VERSION, writeChallenge(challenge))}`}`;
}

export async function readChallengeLink(code: Packed): Promise<Checked<Challenge>> {
  const content = await unseal(code, CHALLENGE_VERSION);
  return content.ok ? checkChallenge(content.value) : content;
}

export async function resultPath(
  challenge: Challenge,
  { name, atSec, design }: Omit<DesignResult, 'mark' | 'terms'>,
): Promise<string> {
  const start = CHALLENGES.includes(challenge)
    ? '/challenges'
    : await challengePath({ ...challenge, reference: undefined });
  // The verdict lays the links itself.
  const content = {
    c: markOf(challenge),
    n: name,
    t: atSec,
    e: termsOf(challenge),
    d: { ...design, links: [] },
  };
  return `${start}/r/${await seal(RESULT_VERSION, content)}`;
}

const written = v.strictObject({
  c: textOf(40),
  n: textOf(NAME_LENGTH),
  t: wholeBetween(0, 1e11),
  e: v.optional(textOf(8)),
  d: v.unknown(),
});

export async function readDesignResult(code: Packed): Promise<Checked<DesignResult>> {
  const content = await unseal(code, RESULT_VERSION);
  if (!content.ok) return content;
  if (!v.is(written, content.value)) return DAMAGED;
  const { c: mark, n, t: atSec, e: terms, d } = content.value;
  const design = checkScenario(d);
  return design.ok
    ? { ok: true, value: { mark, name: oneLine(n), atSec, design: design.value, terms } }
    : design;
}
