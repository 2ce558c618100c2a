/**
 * What holds for the details of all labs. `FAULTLINE_LONG=1 PICTURES=FOLDER npx vitest run src/drawing/widgets/laws` also draws their
 * still pictures as SVG, to be looked at.
 */
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { copyWorld } from '../../kernel/world';
import { loadLesson } from '../../labs/lessons';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { everyNth, isInSample } from '../../kernel/testing/effort';
import { SAMPLE } from '../../labs/testing/sample';
import { playLessonRun } from '../../run/lesson/play';
import { viewOfSummary } from '../../run/cards/summaries';
import { Session } from '../../run/session';
import { lessonStepsOf } from '../../scenario/lab/lesson';
import { builtIn } from '../../scenario/model/parts';
import type { Lab } from '../../scenario/lab/types';
import { SPACES } from '../layout/testing/spaces';
import type { LayoutSpace } from '../layout/types';
import { drawDetail, describeDetail } from './card';
import { flawsOfMarks } from './testing/flaws';
import { detailsRequestOf, detailsAt, diagramCheckerOf, roomsOf, saveStill, stillAt } from './testing/look';

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => ({ id, lab: (await openLab(id)).lab, lesson: await loadLesson(id) })),
);

const ROOMS: Readonly<Record<string, LayoutSpace>> = {
  ...SPACES,
  // The stage enlarges this by one half, so that 12 px become 18.
  stage: { width: 780, height: 345, isPhone: false },
};
const PRESS_SEC = 12.3;

/** The run of each lesson step at its end. */
function runsOf({ lab, lesson }: (typeof labs)[number]): [string, Session, Lab][] {
  return (lesson ? lessonStepsOf(lesson) : []).map(({ id, now, words }) => [
    id,
    playLessonRun(builtIn, lab, now, { seed: lab.scenario.seed, atSec: PRESS_SEC }).session,
    { ...lab, ...lesson?.picture, ...words?.picture },
  ]);
}

const pictured = labs.filter(({ id, lesson }) => lesson && isInSample(id, SAMPLE));

describe.each(everyNth(pictured, 3))('the first picture of $id', (entry) => {
  const hasOpened = (entry.lesson?.picture ?? entry.lab).opening?.opened !== undefined;

  it('fits every room at every lesson step, also as a still, and nothing in it collides or is cut off', async () => {
    const flaws: string[] = [];
    const stills: string[] = [];
    for (const [i, [lessonStep, session, lab]] of runsOf(entry).entries()) {
      for (const room of ['wide', 'phone'] as const) {
        const seen = await stillAt(lab, session, room);
        flaws.push(...seen.flaws.map((flaw) => `${lessonStep}, still, ${room}: ${flaw}`));
        stills.push(JSON.stringify(seen.still.marks));
        saveStill(`${entry.id}.${room}.${lessonStep}`, seen.still);
      }
      if (!hasOpened) continue;
      const [endUs, pressUs] = [session.playheadUs, PRESS_SEC * 1e6];
      const moments = {
        end: endUs,
        early: pressUs + Math.round((endUs - pressUs) / 5),
        ...(i === 0 && { calm: pressUs }),
      };
      for (const [moment, us] of Object.entries(moments)) {
        session.seek(us);
        const look = await diagramCheckerOf(lab, session);
        for (const [name, room] of roomsOf(lab, ROOMS))
          flaws.push(...look(room).map((flaw) => `${lessonStep}, ${moment}, ${name}: ${flaw}`));
      }
    }
    expect(flaws).toEqual([]);
    expect(new Set(stills).size, 'each beat has a picture of its own').toBe(stills.length);
  }, 120_000);
});

/** A card of two, a low one in a column, and one on a phone. */
const SIZES = [
  { width: 530, height: 430 },
  { width: 700, height: 96 },
  { width: 343, height: 180 },
];

describe.each(everyNth(labs, 4, 2))('every card of $id', ({ lab, lesson }) => {
  it('can be opened, changes nothing, and looks the same after rewinding', async () => {
    const [trouble] = lesson ? lessonStepsOf(lesson) : [];
    if (!lesson) return;
    const { session } = playLessonRun(builtIn, lab, trouble.now, {
      seed: lab.scenario.seed,
      atSec: PRESS_SEC,
    });
    const opened = lab.opening?.opened ?? [];
    const all = detailsRequestOf(lab, session, [...lab.scenario.nodes.map(({ id }) => ({ id })), ...opened]);
    const cards = [...new Map(all.cards.map((card) => [card.id, card])).values()];
    if (cards.length === 0) return;
    const ask = { ...all, cards };
    const atUs = Math.round((session.playheadUs + PRESS_SEC * 1e6) / 2);
    session.seek(atUs);
    const details = await detailsAt(session, ask);

    const straight = new Session(builtIn, { ...session.spec, log: session.log }, { clockMs: () => 0 });
    straight.advance(atUs);
    const before = copyWorld(straight.sim.world);
    expect(await detailsAt(straight, ask)).toEqual(details);
    expect(isDeepStrictEqual(copyWorld(straight.sim.world), before)).toBe(true);

    const flaws = session.sim.world.nodes.flatMap((node) => {
      const card = { summary: viewOfSummary(session.sim, node, atUs), fault: '', details };
      if (!details.cards[node.id]) return [];
      const words = describeDetail({ ...card, ...SIZES[0] }).flat();
      return [
        ...SIZES.flatMap((size) =>
          flawsOfMarks(drawDetail({ ...card, ...size }), size).map((flaw) => `${size.width} wide: ${flaw}`),
        ),
        ...words.filter((one) => /NaN|undefined|null/.test(one)),
      ].map((flaw) => `${node.id}, ${flaw}`);
    });
    expect(flaws).toEqual([]);
  }, 120_000);
});
