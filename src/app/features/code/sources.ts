/** Loads what the build has prepared of a lab's source code. */
import type { ShownFunction } from '../../../scenario/lab/shown-code';
import type { CodeFile } from '../../../scenario/lab/story';
import { NONE } from '../../state/run/store';

const files = import.meta.glob<readonly CodeFile[]>('../../../labs/*/lab.ts', {
  query: '?code',
  import: 'default',
});

const functions = import.meta.glob<readonly ShownFunction[]>('../../../labs/*/lab.ts', {
  query: '?functions',
  import: 'default',
});

export async function loadFiles(labId: string): Promise<readonly CodeFile[]> {
  return (await files[`../../../labs/${labId}/lab.ts`]?.()) ?? NONE;
}

export async function loadFunctions(labId: string): Promise<readonly ShownFunction[]> {
  return (await functions[`../../../labs/${labId}/lab.ts`]?.()) ?? NONE;
}
