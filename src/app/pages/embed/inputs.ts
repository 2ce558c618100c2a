/** Applies an input, such as "crash s1", that the host page has sent to an embedded lab as text. */
import { firstBreak } from '../../../scenario/first-break';
import type { Lab } from '../../../scenario/types';
import { awaitMoment } from '../../features/narration/breaks';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { wordsOfBreak } from '../../features/share/embed-offers';

/** An input that names a role, such as the leader, waits until a node has it: at most `times` steps of `us` each. */
const WAITS = { times: 100, us: 100_000 };

/** @returns why the input was rejected, or null if it was applied */
export async function giveInput(does: string): Promise<string | null> {
  await controller.leaveReplay?.();
  const { lab } = useLab.getState();
  const text = lab && does.trim().toLowerCase() === 'break' ? await awaitFirstBreak(lab) : does;
  if (text === null) return 'This lab has no first break: name an input, such as "crash s1".';
  const [before, wasPlaying] = [controller.resumePoint(), controller.playing];
  let read = await controller.request('typedAct', { text });
  let waits = 0;
  for (; waits < WAITS.times && read?.ok === false && read.isVacant && canLead(); waits++) {
    await controller.runUntil((controller.resumePoint()?.position.us ?? 0) + WAITS.us);
    read = await controller.request('typedAct', { text });
  }
  if (read?.ok) await controller.act(read.value);
  else if (before && waits > 0) await controller.seek(before.position.us, before.position.events);
  if (wasPlaying && waits > 0) controller.play();
  if (!read) return 'The simulator did not take the input. Send it again.';
  return read.ok ? null : read.problem;
}

function canLead(): boolean {
  return Object.values(useLab.getState().summaries).some(({ leads }) => leads !== undefined);
}

async function awaitFirstBreak(lab: Lab): Promise<string | null> {
  const first = firstBreak(lab);
  await awaitMoment(lab.firstBreakWhen);
  return first && wordsOfBreak(lab, first);
}
