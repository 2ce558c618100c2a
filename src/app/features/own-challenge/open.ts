/** Opens a challenge file. */
import { navigate } from 'wouter/use-hash-location';
import { readChallenge } from '../../../challenges/shared/file';
import { challengePath } from '../../../challenges/shared/result';
import { notify } from '../../state/run/store';

/** The URL encodes the whole challenge, so it survives a reload. */
export async function openChallengeFile(name: string, bytes: Uint8Array): Promise<void> {
  const read = readChallenge(name, bytes);
  if (read.ok) navigate(await challengePath(read.value));
  else notify(read.problem, 'bad');
}
