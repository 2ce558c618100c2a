/** Colours of the theme for the canvas layer, which cannot use CSS variables. */
import type { Ink } from '../instruments/marks';

export interface Palette {
  ground: string;
  raised: string;
  line: string;
  link: string;
  ink: string;
  ink2: string;
  ink3: string;
  acc: string;
  warn: string;
  bad: string;
  you: string;
  sans: string;
}

/** The tokens of the current theme. */
export function readTokens(): (name: string) => string {
  const style = getComputedStyle(document.documentElement);
  return (name) => style.getPropertyValue(`--${name}`).trim();
}

/** Reads the current colours. This must be repeated when the theme changes. */
export function readPalette(): Palette {
  return paletteOf(readTokens());
}

export function paletteOf(token: (name: Ink | 'sans') => string): Palette {
  return {
    ground: token('ground'),
    raised: token('raised'),
    line: token('line2'),
    link: token('link'),
    ink: token('ink'),
    ink2: token('ink2'),
    ink3: token('ink3'),
    acc: token('acc'),
    warn: token('warn'),
    bad: token('bad'),
    you: token('you'),
    sans: token('sans'),
  };
}
