/** Pink means a fault. A mechanism that is missing is grey, and takes little space. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { sessionOf } from '../../labs/testing/runs';
import { everyNth } from '../../kernel/testing/effort';
import { knobReaderOf, labsWithChoices } from '../../labs/testing/variants';
import { diagramOf, knobsOfVariant } from '../../scenario/lab/variants';
import { statusOf } from '../diagram/card-text';
import { containsPoint } from '../layout/boxes';
import { SPACES } from '../layout/testing/spaces';
import { boundsOf } from '../stills/part';
import { flattenMarks, type FlatMark, type Mark } from './marks';
import { MISSING_PAINT } from './missing';
import { stillAt } from './testing/look';
import { snapshotsOf } from './testing/playback';

/** In wall-clock seconds. */
const LOOKS_SEC = [0, 1, 2.5, 4];
const MAX_EMPTY_HEIGHT = 96;

function isPink(mark: FlatMark): boolean {
  const inks = mark.is === 'text' ? [mark.ink] : [mark.fill, mark.is === 'shape' ? mark.stroke : undefined];
  return inks.includes('you') || inks.includes('youbg');
}

/** A placeholder is empty unless it frames other closed shapes, such as the workers of a pool without a bulkhead. */
function isLargeAndEmpty(mark: FlatMark, all: readonly FlatMark[]): boolean {
  if (mark.is !== 'shape' || mark.stroke !== MISSING_PAINT.stroke || !mark.dash || !mark.isClosed)
    return false;
  const bounds = boundsOf([mark]);
  const isInside = (one: FlatMark): boolean =>
    one !== mark && one.is === 'shape' && one.isClosed && containsPoint(bounds, boundsOf([one]));
  return Math.round(bounds.height) > MAX_EMPTY_HEIGHT && !all.some(isInside);
}

function flawsOf(owner: string, marks: readonly Mark[]): string[] {
  const all = flattenMarks(marks);
  return all.flatMap((mark) => [
    ...(isPink(mark) ? [`${owner}: ${mark.is === 'text' ? `“${mark.text}”` : 'a shape'} is pink`] : []),
    ...(isLargeAndEmpty(mark, all) ? [`${owner}: an empty placeholder is too high`] : []),
  ]);
}

describe.each(everyNth(await labsWithChoices(), 4))('the lab $id', ({ lab, lesson, variants }) => {
  it('has nothing pink and no large placeholder before the first fault, in any variant', async () => {
    const flaws = new Set<string>();
    for (const variant of variants) {
      const session = sessionOf(lab, { knobs: knobsOfVariant(lesson, variant) });
      const drawn = { ...lab, opening: diagramOf(lab, lesson, knobReaderOf(session), variant.id) };
      const times = LOOKS_SEC.map((sec) => Math.round(sec * lab.scenario.pace * US_PER_S));
      const playback = { name: variant.id, lab: drawn, session, times };
      const snapshots = await snapshotsOf(playback, [SPACES['1366×650'], SPACES['1280×590'], SPACES.phone]);
      const { still } = await stillAt(drawn, session, 'wide');
      const found = snapshots.flat().flatMap(({ cards, links }) => [
        ...flawsOf('links', links),
        ...cards.flatMap(({ card, summary, marks }) => {
          const [status, tone] = statusOf(summary, '');
          return [
            ...flawsOf(card.id, marks),
            ...(tone === 'chosen' ? [`${card.id}: “${status}” is pink`] : []),
          ];
        }),
      ]);
      for (const flaw of [...found, ...flawsOf('still', still.marks)]) flaws.add(`${variant.id}, ${flaw}`);
    }
    expect([...flaws]).toEqual([]);
  }, 120_000);
});
