import { readFileSync, statSync } from 'node:fs';
import { sizeProblem } from '../scenario/file';
import { UsageError } from './usage-error';

export function bytesOf(path: string): Uint8Array {
  let problem: string | null;
  try {
    problem = sizeProblem(path, statSync(path).size);
    if (problem === null) return readFileSync(path);
  } catch {
    problem = `The file ${path} cannot be read.`;
  }
  throw new UsageError(problem);
}
