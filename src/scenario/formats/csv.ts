/** Writes comma-separated values. Texts are quoted; numbers are not, so a negative number stays a number. */

export type CsvField = string | number;

/** Where a spreadsheet would begin a formula: at the start, or after what it may take for a separator. */
const FORMULA = /(^|[;\t\r\n])(?=[ "]*[=+@-])/g;

export function csvText(rows: readonly (readonly CsvField[])[]): string {
  return rows.map((row) => `${row.map(escapeField).join(',')}\r\n`).join('');
}

function escapeField(value: CsvField): string {
  if (typeof value === 'number' || value === '') return String(value);
  return `"${value.replace(FORMULA, "$1'").replaceAll('"', '""')}"`;
}
