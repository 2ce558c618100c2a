/** The mistakes of a scenario, and the text that tells them all. */
import type { Path } from '../../patterns/reading/json';
import { withPlace, type Whereabouts } from '../formats/checking';

export interface Mistake {
  says: string;
  path: Path;
  /** A sentence on what would be right. It is made only for the mistakes that are reported. */
  right?: () => string;
}

const MOST_LISTED = 50;

/** The scenario's own fields come first, then node by node, then link by link. */
function rankOf({ path: [list, index] }: Mistake): number {
  return typeof index === 'number' ? index + (list === 'links' ? 1e6 : 0) : -1;
}

/** One mistake is one line. Several have a line that counts them, and a line each. */
export function mistakesText(mistakes: readonly Mistake[], whereabouts: Whereabouts): string {
  const lines = mistakes
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, MOST_LISTED)
    .map(({ says, path, right }) => {
      const dotted = path.join('.');
      const place = whereabouts(path) || (says.includes(dotted.slice(0, 60)) ? '' : ` (${dotted})`);
      return `${withPlace(says, place)} ${right?.() ?? ''}`.trim().replace(/\p{Cc}/gu, ' ');
    });
  if (lines.length === 1) return lines[0];
  const first = mistakes.length > MOST_LISTED ? ` These are the first ${MOST_LISTED}.` : '';
  return [`The scenario has ${mistakes.length} mistakes.${first}`, ...lines].join('\n- ');
}
