import { isForMaelstrom } from '../../../exercises/shared/fitting';
import { limitsNamesOf, limitsText } from '../../../exercises/shared/glomers';
import type { Exercise } from '../../../exercises/shared/list';
import type { Program } from '../../../scenario/system/types';
import type { Finding } from '../../state/exercise';

/** At a failure: the limits that were used if they are not ours, or how a program for Maelstrom gets its own. */
export function LimitsNote(props: { exercise: Exercise; program: Program; failure: Finding }) {
  const { exercise, program, failure } = props;
  const used = limitsText(exercise, program);
  if (used) return <small>{used}</small>;
  if (failure.kind !== 'limit' || !isForMaelstrom(program) || limitsNamesOf(exercise).length === 0)
    return null;
  return (
    <small>
      To be judged by the limits of Gossip Glomers, without a tick, end the code with the line{' '}
      <code>{'// faultline test --limits glomers'}</code>
    </small>
  );
}
