/** After faults that no lab invites, every card and arrow of every lab still shows the present. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isInSample, isLong } from '../../kernel/testing/effort';
import { US_PER_S } from '../../kernel/shared/time';
import type { SimNode } from '../../kernel/world';
import { loadLesson } from '../../labs/lessons';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import { sessionOf } from '../../labs/testing/runs';
import { nodeKinds } from '../../nodes/index';
import type { DetailsView } from '../../protocol/messages';
import { viewOfSummary } from '../../run/cards/summaries';
import type { Session } from '../../run/session';
import type { Lab, OpenedCard } from '../../scenario/lab/types';
import { cardSummary } from '../diagram/group-summary';
import { drawDetail } from './card';
import { flattenMarks } from './marks';
import { flawsOfMarks } from './testing/flaws';
import { detailsAt, detailsRequestOf } from './testing/look';

/** Together these have phones, borrowed details, groups as one card, and arrows through hidden nodes. */
const SAMPLE = ['service-mesh', 'web-attacks', 'cache-eviction', 'api-design', 'consistency-models', 'saga'];
const PLAYS = isLong ? 12 : 3;
/** In wall-clock seconds: when the faults come, and when the cards are looked at. */
const [FIRST_FAULT_SEC, LAST_FAULT_SEC, LOOKS_SEC] = [4, 6, [6.5, 10]];
const CARD = { width: 530, height: 430 };

const labs = await Promise.all(
  testedLabs
    .filter(({ id }) => isInSample(id, SAMPLE))
    .map(async ({ id }) => ({ id, lab: (await openLab(id)).lab, lesson: await loadLesson(id) })),
);

/** Each play takes down one node, cuts off another, and has a spike. The nodes are those in `shown`. */
function playsOf({ scenario }: Lab, shown: readonly string[]): Promise<string[][]> {
  const present = scenario.nodes.filter((node) => node.present !== false);
  const ids = present.filter(({ id, group }) => shown.includes(id) || shown.includes(group ?? id));
  const clients = present.filter(({ kind }) => nodeKinds.get(kind)?.isSource);
  const timed = (actions: string[]) =>
    fc
      .tuple(
        fc.integer({ min: FIRST_FAULT_SEC * 1000, max: LAST_FAULT_SEC * 1000 }),
        fc.constantFrom(...actions),
      )
      .map(([ms, action]) => `${Math.round(ms * scenario.pace)}ms ${action}`);
  const play = fc.tuple(
    timed(ids.flatMap(({ id }) => [`crash ${id}`, `kill ${id}`])),
    timed(ids.map(({ id }) => `isolate ${id}`)),
    ...(clients.length > 0 ? [timed(clients.map(({ id }) => `spike ${id} 3x 1s`))] : []),
  );
  return fc.sample(fc.noBias(play), { seed: 58, numRuns: PLAYS });
}

function nodesOf({ model, sim }: Session, name: string): SimNode[] {
  return (model.groups.get(name) ?? []).map((i) => sim.world.nodes[i]).filter(({ present }) => present);
}

function isDead(session: Session, name: string): boolean {
  const nodes = nodesOf(session, name);
  return nodes.length > 0 && nodes.every(({ up }) => !up);
}

/** Whether every link that leaves the sender is cut, or every link that reaches the receiver. */
function isCut(session: Session, from: string, to: string): boolean {
  return [['from', from] as const, ['to', to] as const].some(([end, name]) => {
    const indexes = nodesOf(session, name).map(({ index }) => index);
    const links = session.sim.world.links.filter((link) => indexes.includes(link[end]));
    return links.length > 0 && links.every(({ rules }) => rules.some(({ kind }) => kind === 'cut'));
  });
}

function flawsOfLinks(session: Session, { arrows, wires }: DetailsView): string[] {
  const hasDeadEnd = (from: string, to: string): boolean => isDead(session, from) || isDead(session, to);
  return [
    ...arrows.flatMap(({ from, to, text, fate }) => {
      const name = `“${text}” from ${from} to ${to}`;
      if (fate === 'lost') return [];
      if (hasDeadEnd(from, to)) return fate && !isDead(session, from) ? [] : `${name} has a dead end`;
      return from !== to && isCut(session, from, to) ? `${name} crosses a cut` : [];
    }),
    ...wires.flatMap(({ from, to }) =>
      hasDeadEnd(from, to) || isCut(session, from, to) ? `messages pass from ${from} to ${to}` : [],
    ),
  ];
}

function flawsOfCards(session: Session, details: DetailsView, lookSec: number): string[] {
  return Object.entries(details.cards).flatMap(([id, card]) => {
    const summaries = nodesOf(session, id).map((one) => viewOfSummary(session.sim, one, session.playheadUs));
    const summary = cardSummary(id, summaries);
    if (!card || !summary) return [];
    const drawn = drawDetail({ ...CARD, summary: { ...summary, id }, fault: '', details });
    const marks = flattenMarks(drawn);
    const inks = marks.flatMap((mark) =>
      mark.is === 'text' ? mark.ink : [mark.fill, mark.is === 'shape' ? mark.stroke : undefined],
    );
    const isLit = !card.strip && inks.some((ink) => ink === 'acc' || ink === 'ok');
    const showsSuccess = card.widgets.some(
      (one) => one.is === 'screen' && one.verdict?.stress === 'calm' && one.items.length > 0,
    );
    const hasPlaceholder = card.widgets.some(
      (one) => one.is === 'log' && (one.form === 'row' ? one.rows : [one]).some(({ off }) => off),
    );
    const isLongAfter = lookSec > LAST_FAULT_SEC + 3;
    return [
      ...flawsOfMarks(drawn, CARD).map((flaw) => `${id}: ${flaw}`),
      ...(isDead(session, id) && (isLit || hasPlaceholder) ? [`${id} is down, and looks active`] : []),
      ...((isDead(session, id) || isCut(session, id, id)) && isLongAfter && showsSuccess
        ? [`${id} gets nothing, and shows success`]
        : []),
    ];
  });
}

/** Members whose cards are equal, although they tell what one of them has done. */
function flawsOfMembers({ model }: Session, { cards }: DetailsView): string[] {
  const drawingOf = (id: string): string => JSON.stringify(cards[id]?.widgets ?? []);
  return model.nodes.flatMap(({ id, group }) => {
    const names = (one: string): boolean => new RegExp(`\\b${one}\\b`).test(drawingOf(id));
    const others = model.nodes.filter((one) => one.group === group && one.id !== id);
    const owner = others.find((one) => names(one.id) && drawingOf(one.id) === drawingOf(id));
    return owner && !names(id) ? `${id} shows the card of ${owner.id}` : [];
  });
}

describe.each(labs)('the cards of the lab $id', ({ lab, lesson }) => {
  it('show no activity of a dead node, nothing across a cut, no work of another member, and no clipped text', async () => {
    const { opening } = { ...lab, ...lesson?.picture };
    const everyNode = lab.scenario.nodes.map(({ id }): OpenedCard => ({ id }));
    const opened = opening?.opened ?? everyNode;
    const flaws = new Set<string>();
    for (const inputs of await playsOf(lab, opening?.cards ?? everyNode.map(({ id }) => id))) {
      const session = sessionOf(lab, { inputs, knobs: lesson?.opening });
      for (const sec of LOOKS_SEC) {
        session.advance(Math.round(sec * lab.scenario.pace * US_PER_S));
        for (const cards of [opened, everyNode]) {
          const details = await detailsAt(session, detailsRequestOf(lab, session, cards), {
            isFreePlay: true,
          });
          for (const flaw of [
            ...flawsOfLinks(session, details),
            ...flawsOfCards(session, details, sec),
            ...flawsOfMembers(session, details),
          ])
            flaws.add(`${inputs.join('; ')}: ${flaw}`);
        }
      }
    }
    expect([...flaws]).toEqual([]);
  }, 120_000);
});
