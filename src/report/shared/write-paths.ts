/** Tells from the structure of a system which calls deliver writes that must not vanish. */
import type { Kinds } from '../../builder/kinds';
import { callFacts } from '../../builder/link-settings';
import { drawnLinks, reached, type DrawnLink } from '../../builder/links';
import { cardOf } from '../../scenario/cards/cards';
import type { Part } from '../../scenario/cards/palette';
import type { Scenario } from '../../scenario/system/types';

/** The calls that a write takes from this one on, and the palette entries of the components that it reaches. */
function writePathOf(kinds: Kinds, scenario: Scenario, link: DrawnLink) {
  const carries = (one: DrawnLink) => callFacts(kinds, scenario, one)?.carries;
  if (carries(link) === 'reads') return { parts: [], hasWriteOnlyCall: false };
  const writePaths = drawnLinks(kinds, scenario).filter(
    (one) => one.type !== 'members' && carries(one) !== 'reads',
  );
  const behind = reached(writePaths, [link.to]);
  const calls = [link, ...writePaths.filter(({ from }) => behind.has(from))];
  return {
    parts: [...behind].map((name) => cardOf(scenario, name)?.part),
    hasWriteOnlyCall: calls.some((one) => carries(one) === 'writes'),
  };
}

/** Nothing is known about a kind outside the palette, so it may keep writes. */
const keepsWrites = (part: Part | undefined): boolean =>
  !part || part.family === 'Data' || part.family === 'Messages';

/**
 * Whether a write is lost when this call is skipped: the call leads it to a store, a queue or a topic, directly or
 * behind other services.
 */
export const storesWrites = (kinds: Kinds, scenario: Scenario, link: DrawnLink): boolean =>
  writePathOf(kinds, scenario, link).parts.some(keepsWrites);

/**
 * Whether a write may need this call, so that no fix may skip it: it stores the write, is made only for writes, or
 * leads to an external service. Only the user can say that one of the last two is optional.
 */
export function deliversWrites(kinds: Kinds, scenario: Scenario, link: DrawnLink): boolean {
  const { parts, hasWriteOnlyCall } = writePathOf(kinds, scenario, link);
  return hasWriteOnlyCall || parts.some((part) => keepsWrites(part) || part?.id === 'partner');
}
