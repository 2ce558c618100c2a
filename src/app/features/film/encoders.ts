/** The GIF and video encoders of an exported film. An encoder reads each frame from a canvas. */
import { applyPalette, GIFEncoder } from 'gifenc';
import { readTokens } from '../../../drawing/pens/colours';
import { FILM_SIZE, FRAME_MS } from './frame-times';

export interface Encoder {
  extension: string;
  addFrame: () => Promise<void> | undefined;
  /** @param shouldContinue cancels the encoding by returning false */
  finish: (shouldContinue: () => boolean) => Promise<Blob>;
}

/** The transparent palette index, after all colours. Such a pixel shows the previous frame. */
const TRANSPARENT_INDEX = 255;
const DO_NOT_DISPOSE = 1;

const BACKGROUNDS = ['ground', 'panel', 'raised', 'hover', 'line', 'line2', 'acc2', 'on-acc'];
const FOREGROUNDS = ['ink', 'ink2', 'link', 'acc', 'ok', 'warn', 'bad', 'you'];
const SERIES = ['r1', 'r2', 'r3', 'r4', 'r5', 'r6', 'r7', 'r8'];

/** The theme's colours, plus shades between backgrounds and foregrounds for anti-aliased edges and tints. */
function buildPalette(pen: CanvasRenderingContext2D): number[][] {
  const token = readTokens();
  const rgb = (name: string): number[] => {
    pen.fillStyle = token(name);
    pen.fillRect(0, 0, 1, 1);
    return [...pen.getImageData(0, 0, 1, 1).data.slice(0, 3)];
  };
  const shades = (background: string, foregrounds: string[], count: number): number[][] =>
    foregrounds
      .map(rgb)
      .flatMap((to) =>
        Array.from({ length: count }, (_, step) =>
          rgb(background).map((channel, i) =>
            Math.round(channel + (((to[i] ?? 0) - channel) * (step + 1)) / count),
          ),
        ),
      );
  return [
    ...BACKGROUNDS.map(rgb),
    ...shades('ground', FOREGROUNDS, 13),
    ...shades('raised', FOREGROUNDS, 8),
    ...shades('ground', SERIES, 9),
  ];
}

export function gifEncoder(pen: CanvasRenderingContext2D): Encoder {
  const { width, height } = FILM_SIZE;
  const gif = GIFEncoder();
  const colours = buildPalette(pen);
  let previousFrame: Uint32Array | null = null;
  return {
    extension: 'gif',
    addFrame: () => {
      const { data } = pen.getImageData(0, 0, width, height);
      const [frame, pixels] = [new Uint32Array(data.buffer), applyPalette(data, colours)];
      if (previousFrame)
        for (let i = 0; i < frame.length; i++)
          if (frame[i] === previousFrame[i]) pixels[i] = TRANSPARENT_INDEX;
      gif.writeFrame(pixels, width, height, {
        palette: previousFrame ? undefined : colours,
        delay: FRAME_MS,
        transparent: previousFrame !== null,
        transparentIndex: TRANSPARENT_INDEX,
        dispose: DO_NOT_DISPOSE,
      });
      previousFrame = frame;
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

/** `MediaRecorder` records in real time, but a frame may take longer to draw. So all are drawn first, then replayed. */
export function videoEncoder(pen: CanvasRenderingContext2D): Encoder {
  const type = videoType() ?? '';
  const frames: Blob[] = [];
  return {
    extension: type.slice('video/'.length),
    addFrame: async () => {
      const frame = await new Promise<Blob | null>((done) => {
        pen.canvas.toBlob(done);
      });
      if (!frame) throw new Error('The browser returns no image.');
      frames.push(frame);
    },
    finish: async (shouldContinue) => {
      const recorder = new MediaRecorder(pen.canvas.captureStream(), { mimeType: type });
      let dueMs = 0;
      for (const frame of frames) {
        const image = await createImageBitmap(frame);
        await new Promise((done) => setTimeout(done, dueMs - performance.now()));
        dueMs = Math.max(dueMs + FRAME_MS, performance.now() + FRAME_MS / 2);
        pen.drawImage(image, 0, 0);
        image.close();
        if (recorder.state === 'inactive') recorder.start();
        if (!shouldContinue()) break;
      }
      await new Promise((done) => setTimeout(done, FRAME_MS));
      return new Promise((done) => {
        recorder.addEventListener('dataavailable', ({ data }) => {
          done(data);
        });
        recorder.stop();
      });
    },
  };
}
