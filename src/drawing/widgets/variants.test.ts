/**
 * What holds for the diagrams of all variants. `PICTURES=FOLDER FAULTLINE_LABS=saga npx vitest run widgets/variants`
 * also draws them as SVG.
 */
import { describe, expect, it } from 'vitest';
import type { Message } from '../../kernel/network/message';
import { ENTRY } from '../../kernel/trace/trace';
import { sessionOf } from '../../labs/testing/runs';
import { isLong } from '../../kernel/testing/effort';
import { knobReaderOf, labsWithChoices, playVariant } from '../../labs/testing/variants';
import { metricsMatching } from '../../run/metrics/metrics-of';
import { signalSourcesOf } from '../../run/metrics/scope';
import { Session } from '../../run/session';
import { countedOf, lessonStepsOf } from '../../scenario/lab/lesson';
import { builtIn } from '../../scenario/model/parts';
import { scopeOf } from '../../scenario/lab/signals';
import type { Lab, Opening } from '../../scenario/lab/types';
import {
  changesToVariant,
  faultOf,
  diagramOf,
  knobsOfVariant,
  labFigureOf,
  switchOf,
  variantFigure,
  variantOf,
} from '../../scenario/lab/variants';
import { describeRun } from '../../frames/opened';
import { lessonLayout } from '../../app/state/lesson/layout';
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

/** The nodes whose requests, waits or metric the charts count beside a diagram, and that it leaves out. */
function undrawnSources(lab: Lab, { model }: Session, diagram: Opening = {}, metric?: string): string[] {
  const { cards } = diagram;
  const scope = scopeOf(lab, cards, metric);
  const named = [
    ...(scope.waits?.of ?? []),
    ...(metric ? metricsMatching(model, metric) : []).map((name) => name.split('.')[0]),
  ];
  const { nodes } = signalSourcesOf(model, scope);
  return model.nodes
    .filter(({ id, group }, index) => nodes.includes(index) || named.includes(id) || named.includes(group))
    .flatMap(({ id, group, present }) =>
      !present || !cards || cards.includes(id) || cards.includes(group) ? [] : id,
    );
}

describe.each(await labsWithChoices())('the variants of $id', ({ id: labId, lab, lesson, variants }) => {
  const spaces = isLong ? SPACES : { '1280×590': SPACES['1280×590'], phone: SPACES.phone };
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
        const hasCards = drawn.opening?.view?.share !== 1 && drawn.opening?.beside === undefined;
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
            ...roomsOf(drawn, hasCards ? spaces : {}).flatMap(([name, room]) =>
              check(room).map((flaw) => `${name}: ${flaw}`),
            ),
          ].map((flaw) => `${variant.id}, ${moment}, ${flaw}`),
        );
      }
    }
    expect(flaws).toEqual([]);
  }, 120_000);

  it.runIf(lesson.diagrams)(
    'have diagrams for other settings that draw what is charted, and fit their space',
    async () => {
      const flaws: string[] = [];
      for (const { when, diagram, figure } of lesson.diagrams ?? []) {
        const knobs = { ...lesson.opening };
        for (const [target, one] of Object.entries(when))
          knobs[target] = typeof one !== 'object' ? one : 'above' in one ? one.above + 1 : one[0];
        const [session, drawn] = [sessionOf(lab, { knobs }), { ...lab, opening: diagram }];
        session.advance(3e6);
        const check = await diagramCheckerOf(drawn, session);
        const found = [
          ...undrawnSources(lab, session, diagram, figure?.metric),
          ...roomsOf(drawn, spaces).flatMap(([name, room]) => check(room).map((flaw) => `${name}: ${flaw}`)),
        ];
        flaws.push(...found.map((flaw) => `${JSON.stringify(when)}, ${flaw}`));
      }
      expect(flaws).toEqual([]);
    },
  );

  it('differ under the same fault in their run, or in their diagram without its words', async () => {
    const seen = new Map<string, string[]>();
    // A missing rule changes nothing until the fault for which it is there.
    const fault = 'rule' in lesson ? lesson.rule : faultOf(lesson);
    const runs = variants.map(({ id }) => ({ id, played: playVariant(lab, lesson, id, { fault }).session }));
    const hashes = runs.map(({ played }) => played.sim.hashHex());
    for (const { id, played } of runs) {
      if (hashes.filter((hash) => hash === played.sim.hashHex()).length === 1) continue;
      const drawn = { ...lab, opening: diagramOf(lab, lesson, knobReaderOf(played), id) };
      const { still } = await stillAt(drawn, played, 'wide');
      const shapes = JSON.stringify(still.marks, (_, mark: Partial<Mark> | null) =>
        mark?.is === 'text' ? null : mark,
      );
      const key = played.sim.hashHex() + shapes;
      seen.set(key, [...(seen.get(key) ?? []), id]);
    }
    expect([...seen.values()].filter((ids) => ids.length > 1)).toEqual([]);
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

  it('draw whatever the charts count, also in the lesson’s steps', () => {
    const screens = [
      ...variants.map((variant) => {
        const knobs = knobsOfVariant(lesson, variant);
        const diagram = diagramOf(lab, lesson, readerAt(knobs), variant.id);
        return { id: variant.id, knobs, diagram, figure: variantFigure(lesson, variant) };
      }),
      ...lessonStepsOf(lesson).map(({ id, now: { knobs, figure } }, index) => {
        const diagram = lessonLayout(lesson, index + 1) ?? lab.opening;
        return { id, knobs, diagram, figure: countedOf(lesson, id, figure) };
      }),
    ];
    const undrawn = screens.flatMap(({ id, knobs, diagram, figure }) =>
      undrawnSources(lab, sessionOf(lab, { knobs }), diagram, figure?.metric).map((node) => `${id}: ${node}`),
    );
    expect(undrawn).toEqual([]);
  });

  it('begin with the lesson’s opening and its fix or broken rule, which have the same diagrams there', () => {
    const steps = switchOf(lesson) ? [0] : [0, 'rule' in lesson ? 2 : 1];
    for (const [index, step] of steps.entries()) {
      const [variant, { now }] = [variants[index], lessonStepsOf(lesson)[step]];
      const knobs = { ...now.knobs, ...now.turned };
      // Both runs of a protocol's last step have this traffic, which is no part of the variant.
      const traffic = 'rule' in lesson && step > 0 ? lesson.rule.setting : {};
      expect({ ...knobsOfVariant(lesson, variant), ...traffic }).toEqual(knobs);
      expect(diagramOf(lab, lesson, readerAt(knobs), variant.id)).toEqual(
        lessonLayout(lesson, step + 1) ?? lab.opening,
      );
    }
  });
});
