/** The part of gifenc that is used. The package has no types. */
declare module 'gifenc' {
  type Colours = number[][];
  interface FrameOptions {
    palette?: Colours;
    delay: number;
    transparent: boolean;
    transparentIndex: number;
    dispose: number;
  }
  export function GIFEncoder(): {
    writeFrame: (pixels: Uint8Array, width: number, height: number, options: FrameOptions) => void;
    finish: () => void;
    bytes: () => Uint8Array<ArrayBuffer>;
  };
  export function applyPalette(rgba: Uint8ClampedArray, palette: Colours): Uint8Array;
  export function quantize(rgba: Uint8ClampedArray, maxColours: number): Colours;
}
