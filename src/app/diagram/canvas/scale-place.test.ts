import { expect, it } from 'vitest';
import { loadLab } from '../../../labs/index';
import { loadLesson } from '../../../labs/lessons';
import { testedLabs } from '../../../labs/testing/open-lab';
import { sessionOf } from '../../../labs/testing/runs';
import { everyNth } from '../../../labs/testing/sample';
import { describeRun } from '../../../frames/opened';
import { scalableGroups } from '../../state/actions/scaling';
import { useLab } from '../../state/run/store';
import { containsBox } from '../../../drawing/layout/boxes';
import { diagramNodes, layOutDiagram } from '../../../drawing/layout/lay-out-diagram';
import { SPACES } from '../../../drawing/layout/testing/spaces';
import type { Diagram } from '../../../drawing/layout/types';
import { boxesOverlap } from '../../../drawing/geometry';
import { placeScaleButtons } from './scale-place';
import { scalableGroupOf } from './use-scale-places';

it.each(everyNth(testedLabs, 4))(
  '+ and − stay in place and cover no card of the lab $id, at any size of its groups',
  async ({ id }) => {
    const lab = (await loadLab(id)) ?? expect.fail(id);
    const { model, log } = sessionOf(lab, {});
    const opened = describeRun(model, []);
    const spec = { scenario: lab.scenario, invariants: [], knobs: {}, seed: 1, log };
    const state = { ...useLab.getState(), labId: id, spec, opened };
    const overviews = [lab.opening, (await loadLesson(id))?.picture?.opening].flatMap((one) =>
      one && !one.view ? one : [],
    );
    const flaws: string[] = [];
    for (const opening of [null, ...overviews])
      for (const [name, room] of Object.entries(SPACES)) {
        const layOut = (absent: readonly string[]): Diagram => {
          const options = { cards: opening?.cards ?? null, opening, opened: opening?.opened ?? [], absent };
          return layOutDiagram(lab, diagramNodes(lab, opened.nodes, options), opened.links, room, opening);
        };
        const groups = scalableGroups(state).map((group) => scalableGroupOf(state, group, layOut));
        const where = `${opening ? 'overview' : 'topology'}, ${name}`;
        const seen = new Set<string>();
        for (const diagram of groups.flatMap(({ layouts }) => layouts)) {
          const places = placeScaleButtons(diagram, groups, room.isPhone).filter((place) => place !== null);
          const boxes = [...diagram.cards, ...places];
          const bounds = {
            x: 0,
            y: 0,
            width: diagram.width,
            height: room.isPhone ? Infinity : diagram.height,
          };
          const isFree = places.every(
            (place) =>
              containsBox(bounds, place) && !boxes.some((box) => box !== place && boxesOverlap(box, place)),
          );
          if (!isFree) flaws.push(`${where}: they cover one of ${diagram.cards.length} cards`);
          seen.add(JSON.stringify(places));
        }
        // In less height, as on a phone, there may be no place that is free at all sizes.
        if (seen.size > 1 && room.height >= SPACES['1280×590'].height) flaws.push(`${where}: they move`);
      }
    expect(flaws).toEqual([]);
  },
);
