/** The picture of a run with opened cards, without a page: its flaws, and its drawing as SVG. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { InsidesAsk } from '../../../../protocol/messages';
import { showFace } from '../../../../run/cards/faces';
import type { Session } from '../../../../run/session';
import type { Lab, OpenedCard } from '../../../../scenario/types';
import { packLinks, packMessages } from '../../../../worker/frame';
import { insidesOf } from '../../../../worker/insides';
import { openedOf } from '../../../../worker/opened';
import { drawLinks, drawMessages } from '../../canvas/draw';
import { cardFace } from '../../canvas/group-face';
import { paletteOf } from '../../../../ui/colours';
import { sceneOf } from '../../canvas/scene';
import { drawInsides } from '../../../features/export/cards';
import { drawMarks, type Tokens } from '../paint';
import { SvgPen } from '../../../features/export/svg-pen';
import { openedNodes, pictureNodes, placeWished } from '../../layout/first';
import { loadForPrograms } from '../../../state/programs/load';
import { flawsOf } from '../../layout/testing/flaws';
import type { Room } from '../../layout/types';
import { drawInside } from '../card';
import { loadDrawers } from '../drawers';
import { box, text } from '../marks';
import { drawWires } from '../wires';
import { flawsOfMarks } from './flaws';

await loadForPrograms();

const css = readFileSync(join(import.meta.dirname, '../../../../ui/theme/tokens.css'), 'utf8');
const tokens: Tokens = (name) => new RegExp(`--${name}: (.*);`).exec(css)?.[1] ?? '';

export function askOf(lab: Lab, session: Session, opened: readonly OpenedCard[]): InsidesAsk {
  return { cards: openedNodes(openedOf(session.model, []).nodes, opened), names: lab.names ?? {} };
}

export async function insidesAt(session: Session, ask: InsidesAsk) {
  const insides = await insidesOf(session, ask, () => undefined);
  await loadDrawers(insides);
  return insides;
}

/** The first picture of a lab at the playhead. @returns a function that tells its flaws in a room, and draws it */
export async function lookAt(lab: Lab, session: Session) {
  const { sim, playheadUs, model } = session;
  const { opening = {} } = lab;
  const { nodes, links } = openedOf(model, []);
  const insides = await insidesAt(session, askOf(lab, session, opening.opened ?? []));
  const faces = sim.world.nodes.map((node) => showFace(sim, node, playheadUs));
  const idsOf = (life: string): string[] => faces.filter((face) => face.life === life).map(({ id }) => id);
  const wish = {
    cards: opening.cards ?? null,
    opening,
    opened: opening.opened ?? [],
    absent: idsOf('absent'),
  };
  return (room: Room) => {
    const picture = placeWished(lab, pictureNodes(lab, nodes, wish), links, room, opening);
    const scene = sceneOf(links, picture);
    const inCards = picture.cards.flatMap((card) => {
      const face = cardFace(
        card.id,
        faces.filter(({ id }) => card.nodes.includes(id) && card.level === 'opened'),
      );
      return face
        ? flawsOfMarks(drawInside({ ...card, face, fault: '', insides }), card).map(
            (flaw) => `${card.id}: ${flaw}`,
          )
        : [];
    });
    const onWires = flawsOfMarks(drawWires(insides, links, scene, picture), picture);
    const flaws = [
      ...(picture.pans ? ['it pans'] : []),
      ...flawsOf(picture, room, new Map()),
      ...inCards,
      ...onWires,
    ];
    const svg = (): string => {
      const pen = new SvgPen();
      const frame = { x: -10, y: 0, width: picture.width + 20, height: picture.height };
      const position = { branch: '', us: playheadUs, events: 0 };
      const traffic = { position, links: packLinks(sim), ...packMessages(sim, playheadUs, 0) };
      const down = new Set(idsOf('down'));
      const view = {
        palette: paletteOf(tokens),
        rates: new Float64Array(0),
        paused: false,
        chosen: null,
        down,
        zoom: 1,
        lit: null,
      };
      drawLinks(pen, scene, traffic, view);
      drawMessages(pen, scene, traffic, view);
      // Only a browser lays out the words of a closed card.
      for (const card of picture.cards) {
        const name = card.level === 'opened' ? [] : [text(card.id, { x: card.x + 8, y: card.y + 16 })];
        drawMarks(pen, [box(card, 14, { fill: 'panel', stroke: 'link', thick: 1 }), ...name], tokens);
      }
      drawInsides(pen, { picture, scene, links }, { faces, insides, faultOn: () => '' }, tokens);
      return pen.file(frame, lab.scenario.title);
    };
    return { flaws, svg };
  };
}
