/** Opens a file with a user-built system. A worker validates it first, so an invalid file leaves the page unchanged. */
import type { Checked } from '../../../patterns/reading/checked';
import type { FileContent } from '../../../scenario/file';
import { RequestProblem, WorkerClient } from '../../state/run/client';
import { notify, useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { openOwnMoment, withCopyOf } from './open';
import { openSystem } from '../../state/own-system';

export async function openOwnFile(name: string, bytes: Uint8Array): Promise<void> {
  const read = await readInWorker(name, bytes);
  if (!read.ok) {
    notify(read.problem, 'bad', undefined, name);
    return;
  }
  const { scenario, moment } = read.value;
  if (moment) await openOwnMoment(moment, name);
  if (!scenario) return;
  const labId = useShare.getState().hasArrived ? useLab.getState().labId : '';
  const onOpen = (): void => {
    notify(`Opened ${name}: ${scenario.title}.`);
  };
  openSystem(await withCopyOf(scenario, labId), { from: { onOpen } });
}

export async function readInWorker(name: string, bytes: Uint8Array): Promise<Checked<FileContent>> {
  const client = new WorkerClient({ onFrame: () => undefined, onBroken: () => undefined });
  try {
    return await client.request('readFile', 0, { name, bytes });
  } catch (error) {
    if (!(error instanceof RequestProblem)) throw error;
    return { ok: false, problem: `${name} was not opened: ${error.message}` };
  } finally {
    client.close();
  }
}
