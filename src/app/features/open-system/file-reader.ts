/** Validates files in a worker of their own, since only workers load the node kinds. */
import type { Checked } from '../../../patterns/reading/checked';
import type { FileContent } from '../../../scenario/formats/file';
import { RequestProblem, WorkerClient } from '../../state/run/client';

type ReadFile = (name: string, bytes: Uint8Array) => Promise<Checked<FileContent>>;

export async function withFileReader<T>(readAll: (readFile: ReadFile) => Promise<T>): Promise<T> {
  const client = new WorkerClient({ onFrame: () => undefined, onBroken: () => undefined });
  const readFile: ReadFile = async (name, bytes) => {
    try {
      return await client.request('readFile', 0, { name, bytes });
    } catch (error) {
      if (!(error instanceof RequestProblem)) throw error;
      return { ok: false, problem: `${name} was not opened: ${error.message}` };
    }
  };
  try {
    return await readAll(readFile);
  } finally {
    client.close();
  }
}
