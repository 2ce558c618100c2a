import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { A_BACKUP, isBackup, MARK_BYTES } from '../scenario/formats/backup-mark';
import { sizeProblem } from '../scenario/formats/file';
import { UsageError } from './usage-error';

export function bytesOf(path: string): Uint8Array {
  let problem: string | null;
  try {
    problem = sizeProblem(path, statSync(path).size);
    const bytes = problem === null ? readFileSync(path) : startOf(path);
    if (isBackup(bytes)) problem = `${path} is ${A_BACKUP}.`;
    if (problem === null) return bytes;
  } catch {
    problem = `The file ${path} cannot be read.`;
  }
  throw new UsageError(problem);
}

function startOf(path: string): Uint8Array {
  const [file, bytes] = [openSync(path, 'r'), new Uint8Array(MARK_BYTES)];
  try {
    return bytes.subarray(0, readSync(file, bytes));
  } finally {
    closeSync(file);
  }
}
