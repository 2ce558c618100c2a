/** Draws all cards of a picture into a file or a film, the opened ones with their insides and wires. */
import type { Opened, ShownFace, ShownInsides } from '../../protocol/messages';
import { cardFace } from '../canvas/group-face';
import { paletteOf } from '../canvas/palette';
import type { Scene } from '../canvas/scene';
import { drawInside, drawPhone, PHONE_CORNER } from '../instruments/card';
import { box } from '../instruments/marks';
import { drawWires } from '../instruments/wires';
import type { Picture } from '../picture/types';
import { drawMarks, type Tokens } from './marks';
import type { Pen } from './pen';
import { drawCard } from './topology';

export interface Placed {
  picture: Picture;
  scene: Scene;
  links: Opened['links'];
}

export function drawCards(
  pen: Pen,
  { picture, scene, links }: Placed,
  { faces, insides }: { faces: readonly ShownFace[]; insides?: ShownInsides | null },
  tokens: Tokens,
): void {
  for (const card of picture.cards) {
    const face = cardFace(
      card.id,
      faces.filter(({ id }) => card.nodes.includes(id)),
    );
    if (!face) continue;
    if (card.level === 'opened' && insides) {
      const dash = face.life === 'down' ? ([5, 5] as const) : undefined;
      const ask = { ...card, face, fault: '', insides };
      drawMarks(
        pen,
        [box(card, drawPhone(ask) ? PHONE_CORNER : 14, { fill: 'panel', stroke: 'link', thick: 1, dash })],
        tokens,
      );
      drawMarks(pen, drawInside(ask), tokens, card);
    } else drawCard(pen, card, face, paletteOf(tokens));
  }
  drawMarks(pen, drawWires(insides?.wires ?? [], links, scene, picture), tokens);
}
