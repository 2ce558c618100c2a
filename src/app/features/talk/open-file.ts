/** Opens a talk from a file. */
import { navigate } from 'wouter/use-hash-location';
import type { Talk } from '../../../scenario/formats/talks/talk';
import { notify } from '../../state/run/store';
import { TALKS_PATH } from '../../state/talks';
import { keepTalk } from './store';

/** Keeps the talk beside the user's others, and shows its slides. */
export function openTalkFile(name: string, talk: Talk): void {
  const problem = keepTalk(talk);
  if (problem === null) navigate(TALKS_PATH);
  else notify(`${name} was not opened: ${problem}`, 'bad');
}
