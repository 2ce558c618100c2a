/** The words on a link of the builder's canvas, and the room that they take. */
import type { Kinds } from '../../../builder/kinds';
import { callFacts } from '../../../builder/link-settings';
import type { DrawnLink } from '../../../builder/links';
import { routeWords } from '../../../builder/routes';
import type { Scenario } from '../../../scenario/system/types';
import { formatPercent } from '../../../drawing/text/format';
import { widthOf } from '../../../drawing/text/text-width';
import type { Size } from '../../../drawing/geometry';

const [MOST_LINES, MOST_LETTERS] = [3, 14];
/** As in the style of `.handle`. */
const [FONT_SIZE, LINE_HEIGHT, PADDING, DOT_SIZE] = [12, 15, 10, 8];

/** Short labels for the link's non-default settings, the most important first. */
export function labelsOf(kinds: Kinds, scenario: Scenario, link: DrawnLink): string[] {
  const facts = callFacts(kinds, scenario, link);
  const { share, timeoutMs, attempts, connections, optional, sideBySide } = facts?.settings ?? {};
  return [
    routeWords(scenario, link),
    facts?.carries !== 'all' && facts?.carries,
    share !== undefined && formatPercent(share),
    timeoutMs && `timeout ${timeoutMs} ms`,
    attempts && `${attempts} ×`,
    optional && 'optional',
    sideBySide && 'parallel',
    connections && `max ${connections}`,
  ].filter((word) => typeof word === 'string');
}

/** The first label in short lines, since it stands between two lanes. */
export function linesOf(labels: readonly string[]): string[] {
  const lines = labels.at(0)?.split(/(?<=^timeout|% of|,) /) ?? [];
  return lines
    .slice(0, MOST_LINES)
    .map((line, i) =>
      line.length > MOST_LETTERS || (i === MOST_LINES - 1 && lines.length > MOST_LINES)
        ? `${line.slice(0, MOST_LETTERS - 1)}…`
        : line,
    );
}

/** A link without a label has a dot. */
export function labelSize(lines: readonly string[]): Size {
  if (lines.length === 0) return { width: DOT_SIZE, height: DOT_SIZE };
  return {
    width: Math.ceil(Math.max(...lines.map((line) => widthOf(line, { size: FONT_SIZE })))) + PADDING,
    height: lines.length * LINE_HEIGHT + 2,
  };
}
