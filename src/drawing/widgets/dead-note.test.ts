/** The opened card of a dead node is never a large empty box. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { sessionOf } from '../../labs/testing/runs';
import { everyNth } from '../../kernel/testing/effort';
import { knobReaderOf, labsWithChoices } from '../../labs/testing/variants';
import { diagramOf, knobsOfVariant } from '../../scenario/lab/variants';
import type { Size } from '../geometry';
import { SPACES } from '../layout/testing/spaces';
import { highestFreeBand } from './dead-note';
import { flattenMarks, ORIGIN, type Mark } from './marks';
import { flawsOfMarks } from './testing/flaws';
import { snapshotsOf } from './testing/playback';

/** In wall-clock seconds. */
const [CRASH_SEC, LOOK_SEC] = [3, 4];
/** The height of a band across the card that may be without any mark. */
const MAX_EMPTY_HEIGHT = 180;

function flawsOfDeadCard(marks: readonly Mark[], size: Size): string[] {
  const hasBody = marks.some((mark) => mark.is === 'group' && flattenMarks([mark]).length > 0);
  return [
    ...flawsOfMarks(marks, size),
    ...(hasBody ? [] : ['it has only its header']),
    ...(highestFreeBand({ ...size, ...ORIGIN }, marks).height > MAX_EMPTY_HEIGHT
      ? ['much of it is empty']
      : []),
  ];
}

describe.each(everyNth(await labsWithChoices(), 6, 1))('the lab $id', ({ lab, lesson, variants }) => {
  it('shows what each opened card has kept or was for, when all nodes have crashed', async () => {
    const flaws: string[] = [];
    const { nodes, pace } = lab.scenario;
    const inputs = nodes.flatMap((node) =>
      node.present === false ? [] : `${Math.round(CRASH_SEC * pace * 1000)}ms crash ${node.id}`,
    );
    for (const variant of variants) {
      const session = sessionOf(lab, { knobs: knobsOfVariant(lesson, variant), inputs });
      const drawn = { ...lab, opening: diagramOf(lab, lesson, knobReaderOf(session), variant.id) };
      const playback = {
        name: variant.id,
        lab: drawn,
        session,
        times: [Math.round(LOOK_SEC * pace * US_PER_S)],
      };
      const snapshots = await snapshotsOf(playback, [SPACES['1366×650'], SPACES['1280×590'], SPACES.phone]);
      for (const { card, summary, marks } of snapshots.flat().flatMap(({ cards }) => cards)) {
        if (card.level !== 'opened' || summary.life !== 'down') continue;
        const name = `${variant.id}, ${card.id} at ${Math.round(card.width)}×${Math.round(card.height)}`;
        flaws.push(...flawsOfDeadCard(marks, card).map((flaw) => `${name}: ${flaw}`));
      }
    }
    expect(flaws).toEqual([]);
  }, 120_000);
});
