import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodeStyle } from '../../drawing/node-look';

/** The minimum contrasts of WCAG 2.2, rules 1.4.3 and 1.4.11, for text and for shapes with a meaning. */
const WORDS = 4.5;
const SHAPES = 3;

type Colour = [red: number, green: number, blue: number, alpha: number];

/** The colours of a theme, by the names of their CSS variables. */
function colours(selector: string): Map<string, Colour> {
  const css = readFileSync(join(import.meta.dirname, 'tokens.css'), 'utf8');
  const from = css.indexOf(`${selector} {`);
  const block = from < 0 ? '' : css.slice(from, css.indexOf('}', from));
  const found = [...block.matchAll(/--([\w-]+):\s*#([0-9a-f]{6})([0-9a-f]{2})?;/g)];
  return new Map(
    found.map(([, name, rgb, alpha = 'ff']) => {
      const [red, green, blue] = [0, 2, 4].map((i) => parseInt(rgb.slice(i, i + 2), 16));
      return [name, [red, green, blue, parseInt(alpha, 16) / 255]];
    }),
  );
}

/** The result of a transparent colour on an opaque background. */
function over([red, green, blue, alpha]: Colour, ground: Colour): Colour {
  const mix = (a: number, b: number): number => a * alpha + b * (1 - alpha);
  return [mix(red, ground[0]), mix(green, ground[1]), mix(blue, ground[2]), 1];
}

function luminance([red, green, blue]: Colour): number {
  const linear = [red, green, blue].map((value) => {
    const share = value / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2];
}

function contrast(a: Colour, b: Colour): number {
  const [light, dark] = [luminance(a), luminance(b)].sort((x, y) => y - x);
  return (light + 0.05) / (dark + 0.05);
}

const PLAIN = ['ground', 'panel', 'raised', 'hover'];
const INKS = ['ink', 'ink2', 'ink3', 'acc', 'ok', 'warn', 'bad', 'you'];
const LINES = ['r1', 'r2', 'r3', 'r4', 'r5', 'r6', 'r7', 'r8'];

/** Colours of texts and drawings, with their backgrounds. A transparent background shows the next one below it. */
const PAIRS: readonly { what: readonly string[]; on: readonly string[]; least: number }[] = [
  { what: INKS, on: PLAIN, least: WORDS },
  { what: ['ink', 'ink2'], on: ['acc2'], least: WORDS },
  { what: ['on-warn'], on: ['warn-bright'], least: WORDS },
  { what: ['on-acc'], on: ['acc'], least: WORDS },
  { what: ['ink', 'ink2'], on: ['youbg panel', 'youbg raised', 'youbg ground'], least: WORDS },
  { what: ['ink', 'ink2'], on: ['warn2 ground'], least: WORDS },
  { what: ['bad'], on: ['bad2 panel'], least: WORDS },
  { what: LINES, on: ['ground', 'panel', 'raised'], least: SHAPES },
  { what: ['warn-fill'], on: ['panel'], least: SHAPES },
  { what: ['link'], on: ['ground', 'panel', 'raised'], least: SHAPES },
  { what: ['acc', 'ok', 'warn', 'bad', 'you'], on: ['acc2', 'youbg panel'], least: SHAPES },
];

/** Variables that views set to one of these colours. */
const ALIASES: Partial<Record<string, readonly string[]>> = {
  term: LINES,
  'consumer-colour': LINES,
  paper: ['ground', 'panel'],
  mark: ['warn', 'acc', 'ink2'],
};

interface Written {
  where: string;
  ink: string;
  grounds: string[];
}

/** A style sheet twice: as for a healthy node, and as for one that is down. */
function withNodeLooks(css: string): string {
  const variable = /var\((--node-\w+)(?:, ([^;]+))?\)/g;
  return [nodeStyle(), nodeStyle('down')]
    .map((style) =>
      css.replace(variable, (_, name: string, fallback?: string) => style[name] ?? fallback ?? ''),
    )
    .join('');
}

/** Every style rule of the page that sets both a text colour and a background. */
function written(): Written[] {
  const app = join(import.meta.dirname, '../../app');
  const files = readdirSync(app, { recursive: true, encoding: 'utf8' });
  return files
    .filter((file) => file.endsWith('.css'))
    .flatMap((file) =>
      [...withNodeLooks(readFileSync(join(app, file), 'utf8')).matchAll(/([^{}]+)\{([^{}]*)\}/g)].flatMap(
        ([, selector, rule]) => {
          const ink = /(?:^|[;\s])color:\s*var\(--([\w-]+)\)/.exec(rule)?.[1];
          const ground = /(?:^|[;\s])background(?:-color)?:([^;]+)/.exec(rule)?.[1] ?? '';
          // Only the page can compute a mixed colour.
          const plain = ground.includes('color-mix') ? '' : ground;
          const grounds = [...plain.matchAll(/var\(--([\w-]+)\)/g)].map(([, name]) => name);
          const where = `${file}, ${selector.trim()}`;
          return ink && grounds.length ? [{ where, ink, grounds }] : [];
        },
      ),
    );
}

it('is computed as WCAG has it', () => {
  const [black, white, grey]: Colour[] = [
    [0, 0, 0, 1],
    [255, 255, 255, 1],
    [0x76, 0x76, 0x76, 1],
  ];
  expect(contrast(black, white)).toBeCloseTo(21, 10);
  // The lightest grey that is allowed for text on white.
  expect(contrast(grey, white)).toBeCloseTo(4.54, 2);
  expect(over([255, 255, 255, 0.5], black)).toEqual([127.5, 127.5, 127.5, 1]);
});

describe.each([
  ['dark', ':root'],
  ['light', ":root[data-theme='light']"],
])('the %s theme', (_name, selector) => {
  const theme = colours(selector);
  const colour = (name: string): Colour => {
    const found = theme.get(name);
    if (!found) throw new Error(`The theme has no colour --${name}.`);
    return found;
  };
  const ground = (names: string): Colour => {
    const [upper, ...below] = names.split(' ').map(colour);
    return below.reduce((seen, lower) => over(seen, lower), upper);
  };

  it('has a colour for each token of the other', () => {
    expect([...theme.keys()]).toEqual([...colours(':root').keys()]);
    expect(theme.size).toBeGreaterThan(25);
  });

  it.each(PAIRS)('can be read: $what on $on, at least $least', ({ what, on, least }) => {
    const weak = what.flatMap((name) =>
      on
        .map((names): [string, number] => [names, contrast(colour(name), ground(names))])
        .filter(([, ratio]) => ratio < least)
        .map(([names, ratio]) => `${name} on ${names}: ${ratio.toFixed(2)}`),
    );
    expect(weak).toEqual([]);
  });

  it('can be read wherever a rule chooses ink and ground', () => {
    const rules = written();
    expect(rules.length).toBeGreaterThan(60);
    const chosen = (name: string) => ALIASES[name] ?? [name];
    const inked = rules.flatMap((rule) => chosen(rule.ink).map((ink) => ({ ...rule, ink })));
    const weak = inked.flatMap(({ where, ink, grounds }) =>
      grounds
        .flatMap(chosen)
        .flatMap((name) => (colour(name)[3] < 1 ? PLAIN.map((below) => `${name} ${below}`) : [name]))
        .map((names): [string, number] => [names, contrast(colour(ink), ground(names))])
        .filter(([, ratio]) => ratio < WORDS)
        .map(([names, ratio]) => `${where}: ${ink} on ${names}: ${ratio.toFixed(2)}`),
    );
    expect(weak).toEqual([]);
  });
});
