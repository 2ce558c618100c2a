/** Parses a URL below `#/challenges` into the challenge and the design to show. */
import { CHALLENGES } from '../../../challenges/shared/list/index';
import {
  challengePath,
  markOf,
  readChallengeLink,
  readDesignResult,
  type DesignResult,
} from '../../../challenges/shared/result';
import type { Challenge } from '../../../challenges/shared/types';
import type { Checked } from '../../../patterns/reading/checked';
import { findLinks } from '../../../scenario/formats/results/result-links';

export interface ChallengeRoute {
  challenge: Challenge;
  /** The URL path of this challenge with the user's own design. */
  home: string;
  /** A design to show instead of the user's: a submitted one, or the reference solution. */
  guest: DesignResult | 'reference' | null;
}

export async function parseChallengeRoute(path: string): Promise<Checked<ChallengeRoute>> {
  const reject = (reason: string): Checked<never> => ({
    ok: false,
    problem: `The link was not opened: ${reason}`,
  });
  const { guide, result } = (await findLinks(`#${path}`)).links[0] ?? {};
  const linkedChallenge = guide && typeof guide === 'object' ? await readChallengeLink(guide) : null;
  const submitted = result ? await readDesignResult(result) : null;
  if (linkedChallenge?.ok === false) return reject(linkedChallenge.problem);
  if (submitted?.ok === false) return reject(submitted.problem);
  const challengeId = submitted?.value.mark ?? /^\/challenges\/([\w-]*)/.exec(path)?.[1] ?? '';
  const challenge =
    linkedChallenge?.value ??
    CHALLENGES.find(({ id }, i) => id === challengeId || String(i + 1) === challengeId);
  if (!challenge)
    return reject(`there is no challenge called “${challengeId.slice(0, 40)}”. Pick one from the list.`);
  if (submitted && ![markOf(challenge), challenge.formerMark].includes(challengeId))
    return reject('its design belongs to another challenge.');
  const guest = submitted?.value ?? (path.endsWith('/reference') && challenge.reference ? 'reference' : null);
  return { ok: true, value: { challenge, home: await challengePath(challenge), guest } };
}
