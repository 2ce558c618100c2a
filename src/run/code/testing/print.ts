/** A lit function as plain text, for the messages of tests and for a look without a browser. */
import type { ListedLine } from '../../shared/listing';

function valuesRow({ operands }: ListedLine): string {
  return operands.reduce((row, { from, values }) => `${row.padEnd(from - 1)} ${values.at(-1) ?? ''}`, '');
}

/** `>` marks a line that ran, and `!` the one that decided. */
export function printListing(lines: readonly ListedLine[]): string {
  return lines
    .flatMap((line) => {
      const mark = line.decided ? '!' : line.ran ? '>' : ' ';
      const result = line.result
        ? `  ${/^\s*(\} )?(else )?if /.test(line.text) ? 'if:' : '=>'} ${line.result.join(', ')}`
        : '';
      const under = [valuesRow(line), ...line.changes.map((change) => `    [${change}]`)].filter(Boolean);
      return [`${mark} ${line.text}${result}`, ...under.map((row) => `  ${row}`)];
    })
    .join('\n');
}
