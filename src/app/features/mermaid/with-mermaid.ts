/** Loads the code for Mermaid flowcharts on first use. */
import type { Scenario } from '../../../scenario/system/types';
import { loadAndRun } from '../../state/loading/on-demand';
import { notify } from '../../state/run/store';

const LOADING_LABEL = 'The code for Mermaid';
const load = () => import('./mermaid-files');

export function openFlowchart(name: string, text: string): Promise<void> {
  return loadAndRun(
    LOADING_LABEL,
    load,
    ({ openMermaid }) => {
      const problem = openMermaid(text);
      if (problem !== null) notify(`${name} was not opened: ${problem}`, 'bad');
    },
    `${name} was not opened.`,
  );
}

export function saveFlowchart(scenario: Scenario): Promise<void> {
  return loadAndRun(
    LOADING_LABEL,
    load,
    ({ saveMermaid }) => {
      saveMermaid(scenario);
    },
    'The flowchart was not saved.',
  );
}
