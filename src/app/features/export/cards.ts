/** Draws what is in the opened cards of a picture into a file, and what is on their wires. */
import type { Opened, ShownFace, ShownInsides } from '../../../protocol/messages';
import { cardFace } from '../../diagram/canvas/group-face';
import type { Scene } from '../../diagram/canvas/scene';
import { drawInside } from '../../diagram/instruments/card';
import { drawWires } from '../../diagram/instruments/wires';
import type { Picture } from '../../diagram/layout/types';
import { drawMarks, type Tokens } from '../../diagram/instruments/paint';
import type { Pen } from '../../../ui/pen';

export interface Placed {
  picture: Picture;
  scene: Scene;
  links: Opened['links'];
}

interface Shows {
  faces: readonly ShownFace[];
  insides: ShownInsides;
  /** The user's fault on a card, in words; empty for none. */
  faultOn: (id: string) => string;
}

export function drawInsides(
  pen: Pen,
  { picture, scene, links }: Placed,
  { faces, insides, faultOn }: Shows,
  tokens: Tokens,
): void {
  for (const card of picture.cards.filter(({ level }) => level === 'opened')) {
    const face = cardFace(
      card.id,
      faces.filter(({ id }) => card.nodes.includes(id)),
    );
    if (face) drawMarks(pen, drawInside({ ...card, face, fault: faultOn(card.id), insides }), tokens, card);
  }
  drawMarks(pen, drawWires(insides, links, scene, picture), tokens);
}
