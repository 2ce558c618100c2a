/** Draws the pictures of a film. Nothing here depends on the window, the selection or the real time. */
import type { Opened, Still } from '../../protocol/messages';
import type { Lab } from '../../scenario/types';
import { drawLinks, drawMessages } from '../canvas/draw';
import { measureLinks, sentOn, type LinkRates } from '../canvas/link-rates';
import { readPalette, readTokens } from '../canvas/palette';
import { sceneOf, type Scene } from '../canvas/scene';
import { drawCards } from '../export/cards';
import { widthOf, write, type Word } from '../export/words';
import { formatSince } from '../format';
import { pictureNodes, placeWished, type Wish } from '../picture/first';
import type { Picture } from '../picture/types';

export const FILM = { width: 960, height: 540 };
const MARGIN = 32;
const ROOM = { width: FILM.width - 2 * MARGIN, height: 424, isPhone: false };
const LINE = { top: 448, height: 25, size: 18, width: ROOM.width - 80 };

export class Camera {
  readonly pen: CanvasRenderingContext2D;
  readonly palette = readPalette();
  private readonly lab: Lab;
  private readonly opened: Opened;
  private readonly wish: Omit<Wish, 'absent'>;
  private traffic: LinkRates | null = null;
  private placed: { absent: string; picture: Picture; scene: Scene } | null = null;

  /** @throws Error when the browser gives no canvas */
  constructor(lab: Lab, opened: Opened, wish: Omit<Wish, 'absent'>) {
    const pen = Object.assign(document.createElement('canvas'), FILM).getContext('2d', {
      willReadFrequently: true,
    });
    if (!pen) throw new Error('The browser gives no canvas.');
    this.pen = pen;
    this.lab = lab;
    this.opened = opened;
    this.wish = wish;
  }

  draw(still: Still): void {
    const { pen, palette } = this;
    const { picture, scene } = this.place(still);
    this.traffic = measureLinks(this.traffic, still.position.us, sentOn(still.links));
    pen.fillStyle = palette.ground;
    pen.fillRect(0, 0, FILM.width, FILM.height);
    pen.save();
    const zoom = Math.min(1, ROOM.width / picture.width, ROOM.height / picture.height);
    pen.setTransform(zoom, 0, 0, zoom, MARGIN, 12);
    const down = new Set(still.faces.filter(({ life }) => life === 'down').map(({ id }) => id));
    const view = { palette, rates: this.traffic.rates, paused: false, chosen: null, down, zoom, lit: null };
    drawLinks(pen, scene, still, view);
    drawMessages(pen, scene, still, view);
    drawCards(pen, { picture, scene, links: this.opened.links }, still, readTokens());
    pen.restore();
    this.drawLine(still);
  }

  /** The cards are placed anew only when a node joins or leaves. */
  private place({ faces }: Still): { picture: Picture; scene: Scene } {
    const { lab, opened, wish } = this;
    const gone = faces.filter(({ life }) => life === 'absent').map(({ id }) => id);
    const absent = gone.join(' ');
    if (this.placed?.absent === absent) return this.placed;
    const nodes = pictureNodes(lab, opened.nodes, { ...wish, absent: gone });
    const picture = placeWished(lab, nodes, opened.links, ROOM, wish.opening);
    this.placed = { absent, picture, scene: sceneOf(opened.links, picture) };
    return this.placed;
  }

  private drawLine({ told, position }: Still): void {
    const { pen, palette, lab } = this;
    pen.fillStyle = palette.raised;
    pen.fillRect(0, LINE.top, FILM.width, FILM.height - LINE.top);
    const parts = told?.parts ?? [{ text: lab.invitation?.is ?? lab.scenario.title }];
    const rows: Word[][] = [];
    for (const { text: all, link } of parts) {
      const colour = link && 'asked' in link ? palette.bad : palette.ink;
      for (const text of all.split(/(?<= )/)) {
        const word = { text, size: LINE.size, colour, isBold: link !== undefined };
        const row = rows.at(-1);
        if (row && (/^[ .,:]/.test(text) || widthOf(pen, [...row, word], palette) < LINE.width))
          row.push(word);
        else rows.push([word]);
      }
    }
    const middle = (LINE.top + FILM.height) / 2;
    for (const [i, row] of rows.entries())
      write(pen, row, { x: MARGIN, y: middle + (i - (rows.length - 1) / 2) * LINE.height }, palette);
    const clock = [{ text: formatSince(position.us), size: LINE.size, colour: palette.ink2 }];
    write(pen, clock, { x: FILM.width - MARGIN - widthOf(pen, clock, palette), y: middle }, palette);
  }
}
