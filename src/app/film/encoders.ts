/** The file formats of a film. An encoder takes each picture from the canvas of the camera. */
import { applyPalette, GIFEncoder } from 'gifenc';
import { FILM, type Camera } from './camera';
import { FRAME_MS } from './stretch';

export interface Encoder {
  ending: string;
  take: () => Promise<void> | undefined;
  finish: () => Promise<Blob>;
}

/** Shades between each ground and each ink, for smooth edges. */
const SHADES = 14;
/** The place after all colours: the pixel is that of the picture before. */
const UNCHANGED = 255;
const KEEPS_PICTURE = 1;

function coloursOf({ pen, palette }: Camera): number[][] {
  const rgb = (colour: string): number[] => {
    pen.fillStyle = colour;
    pen.fillRect(0, 0, 1, 1);
    return [...pen.getImageData(0, 0, 1, 1).data.slice(0, 3)];
  };
  const { ground, raised, line, link, ink, ink2, acc, warn, bad, you } = palette;
  const inks = [line, link, ink, ink2, acc, warn, bad, you].map(rgb);
  const shades = (from: number[], to: number[]): number[][] =>
    Array.from({ length: SHADES + 1 }, (_, step) =>
      from.map((part, i) => Math.round(part + (((to[i] ?? 0) - part) * step) / SHADES)),
    );
  return [ground, raised].map(rgb).flatMap((from) => inks.flatMap((to) => shades(from, to)));
}

export function gifEncoder(camera: Camera): Encoder {
  const { width, height } = FILM;
  const gif = GIFEncoder();
  const colours = coloursOf(camera);
  let before: Uint32Array | null = null;
  return {
    ending: 'gif',
    take: () => {
      const { data } = camera.pen.getImageData(0, 0, width, height);
      const [now, pixels] = [new Uint32Array(data.buffer), applyPalette(data, colours)];
      if (before) for (let i = 0; i < now.length; i++) if (now[i] === before[i]) pixels[i] = UNCHANGED;
      gif.writeFrame(pixels, width, height, {
        palette: before ? undefined : colours,
        delay: FRAME_MS,
        transparent: before !== null,
        transparentIndex: UNCHANGED,
        dispose: KEEPS_PICTURE,
      });
      before = now;
      return undefined;
    },
    finish: () => {
      gif.finish();
      return Promise.resolve(new Blob([gif.bytes()], { type: 'image/gif' }));
    },
  };
}

/** The type of video that this browser records; undefined for none. */
export function videoType(): string | undefined {
  if (typeof MediaRecorder === 'undefined') return undefined;
  return ['video/webm', 'video/mp4'].find((type) => MediaRecorder.isTypeSupported(type));
}

/** Browsers record in real time, so each picture waits for its turn. */
export function videoEncoder({ pen }: Camera): Encoder {
  const type = videoType() ?? '';
  const recorder = new MediaRecorder(pen.canvas.captureStream(), { mimeType: type });
  let dueMs = 0;
  return {
    ending: type.slice('video/'.length),
    take: async () => {
      if (recorder.state === 'inactive') recorder.start();
      dueMs = Math.max(dueMs + FRAME_MS, performance.now());
      await new Promise((done) => setTimeout(done, dueMs - performance.now()));
    },
    finish: () =>
      new Promise((done) => {
        if (recorder.state === 'inactive') done(new Blob());
        recorder.addEventListener('dataavailable', ({ data }) => {
          done(data);
        });
        recorder.stop();
      }),
  };
}
