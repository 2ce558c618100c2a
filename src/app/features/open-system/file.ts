/** Opens a file with a user-built system. A worker validates it first, so an invalid file leaves the page unchanged. */
import type { Checked } from '../../../patterns/reading/checked';
import type { FileContent } from '../../../scenario/formats/file';
import { notify, useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { withFileReader } from './file-reader';
import { openOwnMoment, withCopyOf } from './open';
import { importSystem } from '../../state/own-system';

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
  importSystem(await withCopyOf(scenario, labId), { onOpen });
}

export function readInWorker(name: string, bytes: Uint8Array): Promise<Checked<FileContent>> {
  return withFileReader((readFile) => readFile(name, bytes));
}
