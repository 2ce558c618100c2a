/** Writes the files of `docs/pictures/`. They have a palette, which makes them a third of a screenshot's size. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { crc32, deflateSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import type * as Gifenc from 'gifenc';

export const REDO_PICTURES = process.env.FAULTLINE_PICTURES === '1';
export const FRAME_MS = 100;

const FOLDER = join(import.meta.dirname, '../docs/pictures');
/** The palette index of a pixel that is as in the frame before. */
const UNCHANGED = 255;

// Node does not find the named exports of this CommonJS package.
const load = createRequire(import.meta.url);
const { applyPalette, GIFEncoder, quantize } = load('gifenc') as typeof Gifenc;
let decoderReady: Promise<void> | undefined;

function sizeOf(png: Buffer): [width: number, height: number] {
  return [png.readUInt32BE(16), png.readUInt32BE(20)];
}

/** The RGBA pixels of screenshots of one size, each below the one before. */
async function decode(...pngs: Buffer[]): Promise<Uint8ClampedArray> {
  await (decoderReady ??= initWasm(readFileSync(load.resolve('@resvg/resvg-wasm/index_bg.wasm'))));
  const [width, height] = sizeOf(pngs[0]);
  const images = pngs.map(
    (png, i) =>
      `<image y="${i * height}" width="${width}" height="${height}" image-rendering="optimizeSpeed" href="data:image/png;base64,${png.toString('base64')}"/>`,
  );
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height * pngs.length}">${images.join('')}</svg>`;
  const rendered = new Resvg(svg).render();
  const pixels = new Uint8ClampedArray(rendered.pixels);
  rendered.free();
  return pixels;
}

function pngChunk(type: string, data: Iterable<number>): Buffer {
  const chunk = Buffer.from([0, 0, 0, 0, ...Buffer.from(type), ...data, 0, 0, 0, 0]);
  chunk.writeUInt32BE(chunk.length - 12);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}

export async function savePicture(page: Page, file: string): Promise<void> {
  await page.mouse.move(0, 0);
  // Lets notices and the buttons of the stage fade.
  await page.waitForTimeout(8500);
  await savePng(await page.screenshot(), file);
}

export async function savePng(png: Buffer, file: string): Promise<void> {
  const [width, height] = sizeOf(png);
  const rgba = await decode(png);
  const palette = quantize(rgba, 256);
  const pixels = applyPalette(rgba, palette);
  // Each row begins with its filter, which is 0 for none.
  const rows = Buffer.alloc((width + 1) * height);
  for (let y = 0; y < height; y++) rows.set(pixels.subarray(y * width, (y + 1) * width), y * (width + 1) + 1);
  const chunks = [
    // The size, then 8 bits a pixel and the colour type "indexed".
    pngChunk('IHDR', [...png.subarray(16, 24), 8, 3, 0, 0, 0]),
    pngChunk('PLTE', palette.flat()),
    pngChunk('IDAT', deflateSync(rows, { level: 9 })),
    pngChunk('IEND', []),
  ];
  writeFileSync(join(FOLDER, file), Buffer.concat([png.subarray(0, 8), ...chunks]));
}

export async function saveAnimation(screenshots: Buffer[], file: string): Promise<void> {
  const palette = quantize(await decode(...screenshots.filter((_, i) => i % 15 === 0)), UNCHANGED);
  const gif = GIFEncoder();
  let previous: Uint32Array | undefined;
  for (const png of screenshots) {
    const rgba = await decode(png);
    const current = new Uint32Array(rgba.buffer);
    const pixels = applyPalette(rgba, palette).map((index, i) =>
      current[i] === previous?.[i] ? UNCHANGED : index,
    );
    gif.writeFrame(pixels, ...sizeOf(png), {
      palette: previous ? undefined : palette,
      delay: FRAME_MS,
      transparent: previous !== undefined,
      transparentIndex: UNCHANGED,
      dispose: 1,
    });
    previous = current;
  }
  gif.finish();
  writeFileSync(join(FOLDER, file), gif.bytes());
}
