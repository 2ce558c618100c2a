/** The manual's headings as results of the command palette. */
import headings from 'virtual:manual-headings';
import type { Command } from '../../state/actions/action';
import { findHeadings } from './find-headings';
import { openManual } from './open-manual';

const MAX_RESULTS = 8;

export function manualCommands(query: string): Command[] {
  return findHeadings(headings, query)
    .slice(0, MAX_RESULTS)
    .map(({ title, page, path }) => ({
      id: path,
      group: 'Manual',
      title,
      context: page === title ? undefined : page,
      run: () => {
        openManual(path);
      },
    }));
}
