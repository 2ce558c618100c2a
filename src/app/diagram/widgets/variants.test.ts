/**
 * What holds for the diagrams of all variants. `PICTURES=FOLDER FAULTLINE_LABS=saga npx vitest run widgets/variants`
 * also draws them as SVG.
 */
import { describe, expect, it } from 'vitest';
import type { Message } from '../../../kernel/message';
import { ENTRY } from '../../../kernel/trace';
import { sessionOf } from '../../../labs/testing/runs';
import { takesAll } from '../../../labs/testing/sample';
import { knobReaderOf, labsWithVariants, playVariant } from '../../../labs/testing/variants';
import { Session } from '../../../run/session';
import { lessonStepsOf } from '../../../scenario/lesson';
import { builtIn } from '../../../scenario/parts';
import { scopeOf } from '../../../scenario/signals';
import type { Lab } from '../../../scenario/types';
import {
  changesToVariant,
  diagramOf,
  faultOf,
  knobsOfVariant,
  labFigureOf,
  variantOf,
} from '../../../scenario/variants';
import { describeRun } from '../../../worker/opened';
import { lessonLayout } from '../../state/lesson/layout';
import type { Mark } from './marks';
import { diagramCheckerOf, roomsOf, saveStill, stillAt } from './testing/look';
import { SPACES } from '../layout/testing/spaces';

/** The nodes and links that charted requests have used, and that the lab's overview leaves out. */
function undrawnPath(lab: Lab, { model, recorder }: Session, metric: string): string[] {
  const { cards, unused = [] } = lab.opening ?? {};
  const { nodes } = describeRun(model, []);
  const isAmong = (names: readonly string[] | undefined, id: string) =>
    names?.some((name) => name === id || name === nodes.find((node) => node.id === id)?.group) ?? true;
  const charted = scopeOf(lab, cards, metric).victims ?? cards;
  const clients = nodes.flatMap(({ id, isSource }) => (isSource && isAmong(charted, id) ? id : []));
  const sent = (recorder?.subjects ?? []).filter((_, i) => recorder?.kinds[i] === ENTRY.send) as Message[];
  const requests = new Set(
    sent.flatMap(({ from, request }) => (request > 0 && clients.includes(from) ? request : [])),
  );
  if (requests.size === 0) return ['no request is charted'];
  const missing = sent
    .filter(({ request }) => requests.has(request))
    .flatMap(({ from, to }) => [
      ...[from, to].filter((id) => !isAmong(cards, id)),
      ...unused.filter((ends) => ends.includes(from) && ends.includes(to)).map((ends) => ends.join('–')),
    ]);
  return [...new Set(missing)];
}

describe.each(await labsWithVariants())('the variants of $id', ({ id: labId, lab, lesson, variants }) => {
  const spaces = takesAll ? SPACES : { '1280×590': SPACES['1280×590'], phone: SPACES.phone };
  const readerAt = (knobs = {}) => knobReaderOf(sessionOf(lab, { knobs }));

  it('draw the whole path of their requests, and fit their space', async () => {
    const flaws: string[] = [];
    for (const variant of variants) {
      const { atUs, refusals, session: played } = playVariant(lab, lesson, variant.id);
      const session = new Session(builtIn, { ...played.spec, log: played.log }, { clockMs: () => 0 });
      const { metric } = variant.figure ?? labFigureOf(lesson, variant);
      for (const [moment, us] of Object.entries({
        healthy: atUs,
        early: atUs + 1e6,
        end: played.playheadUs,
      })) {
        session.advance(us);
        const valueOf = knobReaderOf(session);
        const drawn = { ...lab, opening: diagramOf(lab, lesson, valueOf, variant.id) };
        const check = await diagramCheckerOf(drawn, session);
        const { still, flaws: ofStill } = await stillAt(drawn, session, 'wide');
        saveStill(`${labId}.${variant.id}.${moment}`, still);
        flaws.push(
          ...[
            ...refusals,
            ...(variantOf(lesson, valueOf, variant.id) === variant ? [] : ['its settings do not select it']),
            ...(moment === 'end'
              ? undrawnPath(drawn, session, metric).map((one) => `not drawn: ${one}`)
              : []),
            ...ofStill.map((flaw) => `still: ${flaw}`),
            ...roomsOf(drawn, spaces).flatMap(([name, room]) =>
              check(room).map((flaw) => `${name}: ${flaw}`),
            ),
          ].map((flaw) => `${variant.id}, ${moment}, ${flaw}`),
        );
      }
    }
    expect(flaws).toEqual([]);
  }, 120_000);

  it('differ under the same fault in their run, or in their diagram without its words', async () => {
    const seen = new Map<string, string>();
    for (const { id } of variants) {
      const { session: played } = playVariant(lab, lesson, id, { fault: faultOf(lesson) });
      const drawn = { ...lab, opening: diagramOf(lab, lesson, knobReaderOf(played), id) };
      const { still } = await stillAt(drawn, played, 'wide');
      const shapes = JSON.stringify(still.marks, (_, mark: Partial<Mark> | null) =>
        mark?.is === 'text' ? null : mark,
      );
      const key = played.sim.hashHex() + shapes;
      expect(seen.get(key), `the twin of ${id}`).toBeUndefined();
      seen.set(key, id);
    }
  }, 120_000);

  it('have the same settings and diagram from the menu, after any other, as at their address', () => {
    const initialOf = readerAt(lesson.opening);
    const targets = variants.flatMap(({ knobs }) => Object.keys(knobs));
    for (const [from, to] of variants.flatMap((a) => variants.map((b) => [a, b]))) {
      const knobs = knobsOfVariant(lesson, from);
      const session = sessionOf(lab, { knobs });
      const changes = changesToVariant(lesson, to, knobReaderOf(session), initialOf);
      const [byMenu, byAddress] = [readerAt({ ...knobs, ...changes }), readerAt(knobsOfVariant(lesson, to))];
      expect(targets.map(byMenu), `${from.id} to ${to.id}`).toEqual(targets.map(byAddress));
      expect(diagramOf(lab, lesson, byMenu, to.id)).toBe(diagramOf(lab, lesson, byAddress, to.id));
    }
  });

  it('begin with the lesson’s opening and its fix, which have the same diagrams there', () => {
    for (const [index, variant] of variants.slice(0, 2).entries()) {
      const { knobs } = lessonStepsOf(lesson)[index].now;
      expect(knobsOfVariant(lesson, variant)).toEqual(knobs);
      expect(diagramOf(lab, lesson, readerAt(knobs), variant.id)).toEqual(
        lessonLayout(lesson, index + 1) ?? lab.opening,
      );
    }
  });
});
