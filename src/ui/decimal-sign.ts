import type { DecimalSign } from '../scenario/text/number';

/** The decimal sign of the browser's language. It decides how `1.000` and `1,000` are read. */
export function decimalSign(): DecimalSign {
  return (0.5).toLocaleString().includes(',') ? ',' : '.';
}
