/** Imports and exports user-built systems as Mermaid flowcharts. */
import { createRoot } from 'react-dom/client';
import { fromMermaid } from '../../../builder/mermaid/from-mermaid';
import { toMermaid } from '../../../builder/mermaid/to-mermaid';
import type { Scenario } from '../../../scenario/system/types';
import { kinds } from '../../state/kinds';
import { saveBlob } from '../../../ui/save-file';
import { notify } from '../../state/run/store';
import { afterRunCloses } from '../../state/run/after-run';
import { Guesses } from './guesses';
import { createSystem } from '../../state/own-system';
import { fileStem } from '../../../scenario/formats/file-names';
import { OWN_LAB } from '../../../scenario/system/types';

let closeGuesses: (() => void) | undefined;

/**
 * Opens a dropped or pasted flowchart. If anything had to be guessed, the user reviews the guesses first.
 * @returns why it was not opened, or null
 */
export function openMermaid(text: string): string | null {
  const read = fromMermaid(kinds, text);
  if (!read.ok) return read.problem;
  closeGuesses?.();
  const { scenario, notes, hasGuesses } = read.value;
  if (hasGuesses) {
    // A file can be dropped on any page, so the dialog gets its own React root.
    const root = createRoot(document.createElement('div'));
    const close = (): void => {
      closeGuesses = undefined;
      root.unmount();
    };
    closeGuesses = close;
    root.render(<Guesses text={text} guessed={read.value} onBack={close} onDrawn={close} />);
  } else {
    createSystem(scenario);
    afterRunCloses(() =>
      notify(['Each box names its component. Guessed numbers are marked.', ...notes].join(' ')),
    );
  }
  return null;
}

export function saveMermaid(scenario: Scenario): void {
  const name = `${fileStem(OWN_LAB, scenario)}.mmd`;
  saveBlob(new Blob([toMermaid(kinds, scenario)], { type: 'text/plain' }), name);
  notify(`Saved ${name}. It has the components and links, and no settings.`);
}
