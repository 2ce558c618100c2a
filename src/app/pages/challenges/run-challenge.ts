/** Ties the run of a design to its challenge. All follows from the address, so it also works after a reload. */
import { designOf } from '../../../challenges/shared/design';
import { markOf } from '../../../challenges/shared/result';
import type { Challenge } from '../../../challenges/shared/types';
import type { Scenario } from '../../../scenario/system/types';
import { kinds } from '../../state/kinds';
import type { RunChallenge } from '../../state/own-system';
import { requestPersistence } from '../../state/storage/persistence';
import { recordExternalEdit } from '../../state/undo';
import { parseChallengeRoute } from './address';
import { loadChallengeProgress, saveChallengeProgress } from './kept';

/** Names the undo history of the user's design. */
export const designIdOf = (challenge: Challenge): string => `challenge ${markOf(challenge)}`;

/** Undefined if the path names no challenge. */
export async function challengeOfRun(path: string): Promise<RunChallenge | undefined> {
  const route = await parseChallengeRoute(path);
  if (!route.ok) return undefined;
  const { challenge, guest } = route.value;
  const take = (fixed: Scenario): void => {
    // A submitted or reference design is not saved, so it accepts no fixes.
    if (guest) return;
    const start = designOf(kinds, challenge);
    const before = loadChallengeProgress(challenge).design ?? (start.ok ? start.value : fixed);
    recordExternalEdit(designIdOf(challenge), before, fixed);
    saveChallengeProgress(challenge, { design: fixed });
    requestPersistence();
  };
  const isHinted = !guest && loadChallengeProgress(challenge).hints >= challenge.hints.length;
  return { limits: challenge, isHinted, take };
}
