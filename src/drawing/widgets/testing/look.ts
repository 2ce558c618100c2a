/** Test helpers that lay out a run's diagram without a browser, and list the flaws of it and of its still image. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DetailsRequest } from '../../../protocol/messages';
import { drawRun, ROOMS } from '../../../figures/picture';
import { drawMarks } from '../paint';
import type { Still } from '../../stills/still';
import type { ScreenContext } from '../../../run/cards/details';
import { viewOfSummary } from '../../../run/cards/summaries';
import type { Session } from '../../../run/session';
import type { Lab, OpenedCard } from '../../../scenario/lab/types';
import { detailsOf } from '../../../frames/details';
import { describeRun } from '../../../frames/opened';
import { cardSummary } from '../../diagram/group-summary';
import { sceneOf } from '../../diagram/scene';
import { SvgPen } from '../../pens/svg-pen';
import { openedNodes, diagramNodes, layOutDiagram } from '../../layout/lay-out-diagram';
import { loadProgramLayouts } from '../../layout/program-layouts';
import { flawsOf } from '../../layout/testing/flaws';
import type { LayoutSpace } from '../../layout/types';
import { containsPoint } from '../../layout/boxes';
import { boundsOf } from '../../stills/part';
import { drawDetail } from '../card';
import { loadRenderers } from '../renderers';
import { drawWires } from '../wires';
import { nodeLook } from '../../node-look';
import { flawsOfMarks } from './flaws';

await loadProgramLayouts();

const css = readFileSync(join(import.meta.dirname, '../../../ui/theme/tokens.css'), 'utf8');
const tokens = (name: string): string => new RegExp(`--${name}: (.*);`).exec(css)?.[1] ?? '';

export function svgOf({ marks, width, height, alt }: Still): string {
  const pen = new SvgPen();
  pen.fillStyle = tokens('ground');
  pen.fillRect(0, 0, width, height);
  drawMarks(pen, marks, tokens);
  return pen.file({ x: 0, y: 0, width, height }, alt);
}

/** Writes a still into the folder that `PICTURES` names, if any. */
export function saveStill(name: string, still: Still): void {
  const folder = process.env.PICTURES;
  if (folder === undefined) return;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${name}.svg`), svgOf(still));
}

/** A view takes its share of the width and a gap. In the smallest space and on the stage it leaves too little for a test. */
export function roomsOf(
  { opening }: Lab,
  rooms: Readonly<Record<string, LayoutSpace>>,
): [string, LayoutSpace][] {
  const share = opening?.view?.share ?? 0;
  return Object.entries(rooms).flatMap(([name, room]): [string, LayoutSpace][] => {
    if (share === 0 || room.isPhone) return [[name, room]];
    const beside = { width: (room.width - 40) * (1 - share), height: room.height, isPhone: false };
    return name === 'smallest' || name === 'stage' ? [] : [[name, beside]];
  });
}

export function detailsRequestOf(lab: Lab, session: Session, opened: readonly OpenedCard[]): DetailsRequest {
  return { cards: openedNodes(describeRun(session.model, []).nodes, opened), names: lab.names ?? {} };
}

export async function detailsAt(session: Session, request: DetailsRequest, screen?: ScreenContext) {
  const details = await detailsOf(session, request, () => undefined, screen);
  await loadRenderers(details);
  return details;
}

/** Prepares a lab's overview diagram at the playhead. Returns a function that lists its flaws for a viewport. */
export async function diagramCheckerOf(lab: Lab, session: Session) {
  const { sim, playheadUs, model } = session;
  const { opening = {} } = lab;
  const { nodes, links } = describeRun(model, []);
  const details = await detailsAt(session, detailsRequestOf(lab, session, opening.opened ?? []));
  const summaries = sim.world.nodes.map((node) => viewOfSummary(sim, node, playheadUs));
  const options = {
    cards: opening.cards ?? null,
    opening,
    opened: opening.opened ?? [],
    absent: summaries.flatMap(({ id, life }) => (life === 'absent' ? [id] : [])),
  };
  return (room: LayoutSpace) => {
    const diagram = layOutDiagram(lab, diagramNodes(lab, nodes, options), links, room, opening);
    const scene = sceneOf(links, diagram);
    const cardFlaws = diagram.cards.flatMap((card) => {
      const summary = cardSummary(
        card.id,
        summaries.filter(({ id }) => card.nodes.includes(id) && card.level === 'opened'),
      );
      return summary
        ? flawsOfMarks(drawDetail({ ...card, summary, fault: '', details }), card).map(
            (flaw) => `${card.id}: ${flaw}`,
          )
        : [];
    });
    const linkFlaws = flawsOfMarks(drawWires(details, links, scene, diagram), diagram);
    return [
      ...(diagram.pans ? ['it pans'] : []),
      ...flawsOf(diagram, room, new Map()),
      ...cardFlaws,
      ...linkFlaws,
    ];
  };
}

/** The nodes that are down and have their own card, row or column in the overview diagram. */
function visibleDownNodes({ opening = {}, folded = [] }: Lab, { sim, model }: Session): string[] {
  const asOne = (opening.opened ?? []).flatMap((card) => (card.asOne ? card.id : []));
  const collapsedGroups = [...folded, ...(opening.folded ?? []), ...asOne];
  return sim.world.nodes.flatMap(({ id, index, present, up }) => {
    const { group } = model.nodes[index];
    const isShown = opening.cards?.some((one) => one === id || one === group) ?? true;
    return present && !up && isShown && !collapsedGroups.includes(group) ? id : [];
  });
}

/** The still image of a run at the playhead, and its flaws. */
export async function stillAt(lab: Lab, session: Session, room: keyof typeof ROOMS) {
  const still = await drawRun(lab, session, room);
  const { marks, width, alt } = still;
  const { fill, stroke, dash } = nodeLook('down').body ?? {};
  const downBodies = marks
    .filter(
      (mark) => mark.is === 'shape' && mark.fill === fill && mark.stroke === stroke && !mark.dash === !dash,
    )
    .map((mark) => boundsOf([mark]));
  const isDrawnDead = (id: string): boolean =>
    marks.some(
      (mark) =>
        mark.is === 'text' &&
        mark.text.split(' ').at(-1) === id &&
        downBodies.some((body) => containsPoint(body, mark)),
    );
  const hasFault = session.sim.world.nodes.some(
    (node) => (node.present && !node.up) || viewOfSummary(session.sim, node, session.playheadUs).isolated,
  );
  const flaws = [
    ...flawsOfMarks(marks, still),
    ...visibleDownNodes(lab, session).flatMap((id) =>
      isDrawnDead(id) ? [] : `${id} is down, and looks alive`,
    ),
    ...(downBodies.length > 0 && !hasFault ? ['all nodes run, and one looks dead'] : []),
    ...(width > ROOMS[room].width ? [`it is ${width} px wide`] : []),
    ...(alt === '' || /NaN|undefined|null/.test(alt) ? [`its words are “${alt}”`] : []),
  ];
  return { still, flaws };
}
