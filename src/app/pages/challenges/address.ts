/** Parses a URL below `#/challenges` into the challenge and the design to show. */
import { CHALLENGES } from '../../../challenges/list/index';
import {
  challengePath,
  markOf,
  readChallengeLink,
  readDesignResult,
  type DesignResult,
} from '../../../challenges/result';
import type { Challenge } from '../../../challenges/types';
import type { Checked } from '../../../patterns/reading/checked';
import { findLinks } from '../../../scenario/result-links';

export interface Asked {
  challenge: Challenge;
  /** The URL path of this challenge with the user's own design. */
  home: string;
  /** A design to show instead of the user's: a submitted one, or the reference solution. */
  guest: DesignResult | 'reference' | null;
}

export async function askedBy(path: string): Promise<Checked<Asked>> {
  const refused = (why: string): Checked<never> => ({
    ok: false,
    problem: `The link was not opened: ${why}`,
  });
  const { guide, result } = findLinks(`#${path}`).links[0] ?? {};
  const own = guide && typeof guide === 'object' ? await readChallengeLink(guide) : null;
  const handed = result ? await readDesignResult(result) : null;
  if (own?.ok === false) return refused(own.problem);
  if (handed?.ok === false) return refused(handed.problem);
  const name = handed?.value.mark ?? /^\/challenges\/([\w-]*)/.exec(path)?.[1] ?? '';
  const challenge = own?.value ?? CHALLENGES.find(({ id }, i) => id === name || String(i + 1) === name);
  if (!challenge)
    return refused(`there is no challenge called “${name.slice(0, 40)}”. Pick one from the list.`);
  if (handed && name !== markOf(challenge)) return refused('its design belongs to another challenge.');
  const guest = handed?.value ?? (path.endsWith('/reference') && challenge.reference ? 'reference' : null);
  return { ok: true, value: { challenge, home: await challengePath(challenge), guest } };
}
