/** Recognises a backup: the file in which the page saves all work. Pure. */
import { readText } from '../../patterns/reading/text';

/** So much of the beginning of a file is searched. A backup can be much larger than other files. */
export const MARK_BYTES = 1_000_000;

/** For programs that cannot open it. */
export const A_BACKUP = 'a backup of the work in a browser: drop it on the page to bring that work back';

/** Tells whether a file calls itself a backup, even if it is damaged further on. */
export function isBackup(bytes: Uint8Array): boolean {
  const read = readText(bytes.subarray(0, MARK_BYTES), { stream: true });
  return read.ok && /^\s*[{/#`]/.test(read.value) && /(?<!\\)"faultline"\s*:\s*"backup"/.test(read.value);
}
