/** Opens and saves own systems as Mermaid flowcharts. */
import { fromMermaid } from '../../drawing/mermaid/from-mermaid';
import { toMermaid } from '../../drawing/mermaid/to-mermaid';
import type { Scenario } from '../../scenario/types';
import { kinds } from '../builder/kinds';
import { saveBlob } from '../export/save';
import { notify } from '../run/store';
import { afterRun } from './after-run';
import { openSystem } from './store';
import { fileStem } from '../../scenario/file-names';
import { OWN_LAB } from '../../scenario/types';

/** @returns why it was not opened, or null */
export function openMermaid(text: string): string | null {
  const read = fromMermaid(kinds, text);
  if (!read.ok) return read.problem;
  const { scenario, notes } = read.value;
  openSystem(scenario, { isEditing: true });
  if (notes.length > 0) afterRun(() => notify(notes.join('\n'), 'warn'));
  return null;
}

export function saveMermaid(scenario: Scenario): void {
  const name = `${fileStem(OWN_LAB, scenario)}.mmd`;
  saveBlob(new Blob([toMermaid(kinds, scenario)], { type: 'text/plain' }), name);
  notify(`Saved ${name}. It has the parts and links, and no settings.`);
}
