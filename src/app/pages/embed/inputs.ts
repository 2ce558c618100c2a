/** Applies an input, such as "crash s1", that the host page has sent to an embedded lab as text. */
import { firstBreak } from '../../../scenario/first-break';
import type { Lab } from '../../../scenario/types';
import { runUntilFaultCondition } from '../../features/narration/breaks';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { formatFault } from '../../features/share/embed-actions';

/** An input that names a role, such as the leader, waits until a node has it: at most `times` steps of `us` each. */
const ROLE_WAIT = { times: 100, us: 100_000 };

/** @returns why the input was rejected, or null if it was applied */
export async function applyTextInput(does: string): Promise<string | null> {
  await controller.leaveReplay?.();
  const { lab } = useLab.getState();
  const text = lab && does.trim().toLowerCase() === 'break' ? await awaitFirstBreak(lab) : does;
  if (text === null) return 'This lab has no first break: name an input, such as "crash s1".';
  const [before, wasPlaying] = [controller.resumePoint(), controller.playing];
  let read = await controller.request('typedAct', { text });
  let waits = 0;
  for (; waits < ROLE_WAIT.times && read?.ok === false && read.isVacant && hasLeaderRole(); waits++) {
    await controller.runUntil((controller.resumePoint()?.position.us ?? 0) + ROLE_WAIT.us);
    read = await controller.request('typedAct', { text });
  }
  if (read?.ok) await controller.act(read.value);
  else if (before && waits > 0) await controller.seek(before.position.us, before.position.events);
  if (wasPlaying && waits > 0) controller.play();
  if (!read) return 'The simulator did not take the input. Send it again.';
  return read.ok ? null : read.problem;
}

function hasLeaderRole(): boolean {
  return Object.values(useLab.getState().summaries).some(({ leads }) => leads !== undefined);
}

async function awaitFirstBreak(lab: Lab): Promise<string | null> {
  const first = firstBreak(lab);
  await runUntilFaultCondition(lab.firstBreakWhen);
  return first && formatFault(lab, first);
}
