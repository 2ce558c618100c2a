/** Parses a file that the user has opened. This needs the node kinds, which only the worker loads. */
import type { ResponseOf, Requests } from '../protocol/messages';
import { builtIn, loadParts } from '../scenario/model/parts';
import { readWithKinds } from '../scenario/written/file';

export function read(file: Requests['readFile']['ask']): Promise<ResponseOf<'readFile'>> {
  return readWithKinds(builtIn, loadParts, file);
}
