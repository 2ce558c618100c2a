/** The picture for previews of a link. It is a PNG, because sites that draw previews take no SVG. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { line, text, type PathSegment, type TextStyle } from '../../../drawing/widgets/marks';
import { drawMarks, type Tokens } from '../../../drawing/widgets/paint';
import type { Still } from '../../../drawing/stills/still';
import { widthOf } from '../../../drawing/text/text-width';
import { GroupPen, tokenOf } from './steps-svg';

const FRAME = { x: 0, y: 0, width: 1200, height: 630 };
const MARGIN = 48;
const HEAD = 158;
const ROOM = { width: FRAME.width - 2 * MARGIN, height: FRAME.height - HEAD - 24 };
const LARGEST_SCALE = 1.6;
/** The line of `public/mark.svg`. */
const BRAND = [
  [3, 20],
  [9, 20],
  [13, 11],
  [18, 25],
  [22, 17],
  [24, 20],
  [29, 20],
];
const NAME: TextStyle = { size: 30, isBold: true, ink: 'ink', align: 'end' };
/** The Latin subset of the font lacks these signs, and resvg would draw a box for each. */
const NOT_IN_FONT = /[^\n -ÿ\u2000-\u206f€−↑↓]/gu;
const STAND_INS: Readonly<Partial<Record<string, string>>> = { '→': '›', '←': '‹' };

const fileOf = (name: string): Buffer => readFileSync(createRequire(import.meta.url).resolve(name));

/** resvg ignores the weight of a variable font, so it gets two static ones. */
async function loadFonts(): Promise<Buffer[]> {
  await initWasm(fileOf('@resvg/resvg-wasm/index_bg.wasm'));
  return [400, 600].map((weight) => fileOf(`@fontsource/inter/files/inter-latin-${weight}-normal.woff2`));
}

let fonts: Promise<Buffer[]> | undefined;

export async function previewOf(title: string, question: string, picture: Still): Promise<Uint8Array> {
  const fontBuffers = await (fonts ??= loadFonts());
  const svg = new Resvg(previewSvg(title, question, picture), {
    font: { fontBuffers, defaultFontFamily: 'Inter' },
  });
  const image = svg.render();
  const png = image.asPng();
  image.free();
  svg.free();
  return png;
}

function previewSvg(title: string, question: string, picture: Still): string {
  const tokens: Tokens = (name) => (name === 'sans' ? 'Inter' : tokenOf(name, 'dark'));
  const pen = new GroupPen();
  pen.fillStyle = tokens('ground');
  pen.fillRect(0, 0, FRAME.width, FRAME.height);
  const right = FRAME.width - MARGIN;
  const brandX = right - widthOf('Faultline', NAME) - 50;
  const fitting = (words: string, room: number, size: number): number =>
    Math.min(size, Math.floor(room / widthOf(words, { size: 1, isBold: true })));
  const heading: TextStyle = { size: fitting(title, brandX - 2 * MARGIN, 52), isBold: true, ink: 'ink' };
  drawMarks(
    pen,
    [
      text(title, { x: MARGIN, y: 60 }, heading),
      text(question, { x: MARGIN, y: 116 }, { size: fitting(question, right - MARGIN, 32), ink: 'acc' }),
      text('Faultline', { x: right, y: 62 }, NAME),
      line(
        BRAND.map(([x, y]): PathSegment => [brandX + 1.5 * x, 35 + 1.5 * y]),
        { stroke: 'acc', thick: 4.5 },
      ),
    ],
    tokens,
  );
  const scale = Math.min(LARGEST_SCALE, ROOM.width / picture.width, ROOM.height / picture.height);
  const at = {
    x: (FRAME.width - scale * picture.width) / 2,
    y: HEAD + (ROOM.height - scale * picture.height) / 2,
  };
  pen.at(
    at,
    () => {
      drawMarks(pen, picture.marks, tokens);
    },
    scale,
  );
  // resvg knows only weights in whole hundreds. It has the font of the page, so no text needs a fixed length.
  return pen
    .file(FRAME, title)
    .replace(
      /font-weight="(\d+)"/g,
      (_, weight: string) => `font-weight="${Number(weight) > 500 ? 600 : 400}"`,
    )
    .replace(/ (textLength|lengthAdjust)="[^"]*"/g, '')
    .replace(NOT_IN_FONT, (sign) => STAND_INS[sign] ?? '');
}
