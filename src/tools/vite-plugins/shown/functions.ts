/** The shown functions of a lab, with colours and probes, for the Code panel and the story pages. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { functionKey, type ShownFunction } from '../../../scenario/lab/shown-code.ts';
import type { Lab } from '../../../scenario/lab/types';
import { coloured } from '../coloured.ts';
import { taggedFunctions } from './parse.ts';
import { withProbes } from './probes.ts';

async function functionsIn(path: string, file: string, names: readonly string[]): Promise<ShownFunction[]> {
  const source = await readFile(path, 'utf8');
  const all = taggedFunctions(file, source);
  const lines = await coloured(source.trimEnd());
  const lineAt = (offset: number): number => source.slice(0, offset).split('\n').length;
  return names.map((name) => {
    const tagged = all.find((one) => one.name === name);
    if (!tagged) throw new Error(`${file} has no function ${name} that is tagged @shown.`);
    const firstLine = lineAt(tagged.start);
    return {
      key: functionKey(file, name),
      name,
      file,
      summary: tagged.summary,
      firstLine,
      lines: lines.slice(firstLine - 1, lineAt(tagged.node.end)),
      probes: withProbes(source, tagged).probes,
    };
  });
}

/** @param watch is called for each file that is read */
export async function functionsOf(lab: Lab, watch?: (path: string) => void): Promise<ShownFunction[]> {
  const lists = lab.code.flatMap(({ file, functions }) => {
    if (!functions) return [];
    const path = join(import.meta.dirname, '../../..', file);
    watch?.(path);
    return functionsIn(path, file, functions);
  });
  return (await Promise.all(lists)).flat();
}
