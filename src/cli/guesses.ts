/** The table of an import as text. */
import type { Imported } from '../builder/mermaid/from-mermaid';
import { HEADS } from '../builder/mermaid/rows';

export function guessesText({ rows, notes }: Imported): string {
  const table = [
    [' ', ...HEADS],
    ...rows.map(({ isDoubtful, yours, becomes, count = '', because }) => [
      isDoubtful ? '?' : ' ',
      yours,
      becomes,
      String(count),
      because,
    ]),
  ];
  const widths = table[0].map((_, i) => Math.max(...table.map((cells) => cells[i].length)));
  const lines = table.map((cells) =>
    cells
      .map((cell, i) => cell.padEnd(widths[i]))
      .join('  ')
      .trimEnd(),
  );
  const hint = 'A ? marks a doubtful row. A comment in the file changes a row: %% faultline: ID is queue x1';
  return [...lines, ...notes, ...(rows.some(({ isDoubtful }) => isDoubtful) ? [hint] : [])].join('\n');
}
