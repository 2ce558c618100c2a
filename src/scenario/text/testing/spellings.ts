/** How people write a known value. It shares no code with the reader, and computes with integers. */
import * as fc from 'fast-check';

/** A unit as it is typed, and the fraction of the quantity's unit that it is. */
type Spelling = readonly [text: string, times: bigint, over: bigint];

const same = (...texts: string[]): Spelling[] => texts.map((text) => [text, 1n, 1n]);

export interface Measure {
  unit: string;
  max?: number;
  right: readonly Spelling[];
  wrong: readonly string[];
}

export const MEASURES: readonly Measure[] = [
  {
    unit: '/s',
    right: [
      ...same('', '/s', '/ s', '/sec', 'req/s', 'requests per second', 'a second', 'rps', 'QPS'),
      ['k', 1000n, 1n],
      ['k/s', 1000n, 1n],
      ['K req/s', 1000n, 1n],
      ['M/s', 1_000_000n, 1n],
      ['krps', 1000n, 1n],
      ['/min', 1n, 60n],
      ['rpm', 1n, 60n],
      ['k per minute', 1000n, 60n],
      ['req/h', 1n, 3600n],
    ],
    wrong: [
      'ms',
      's',
      'ms/s',
      'kb/s',
      'MB/s',
      'm/s',
      '%',
      '%/s',
      'thousand/s',
      'kk/s',
      '/s/s',
      '/day',
      'x',
      '/',
    ],
  },
  {
    unit: 'ms',
    right: [
      ...same('', 'ms', 'MS', 'msec', 'milliseconds'),
      ['s', 1000n, 1n],
      ['Seconds', 1000n, 1n],
      ['min', 60_000n, 1n],
      ['m', 60_000n, 1n],
      ['h', 3_600_000n, 1n],
      ['µs', 1n, 1000n],
      ['us', 1n, 1000n],
      ['k', 1000n, 1n],
      ['k ms', 1000n, 1n],
    ],
    wrong: ['/s', 'ms/s', '%', 'M', 'kB', 'days', 'x', 'sms', 'm s'],
  },
  {
    unit: '',
    max: 1,
    right: [...same(''), ['%', 1n, 100n]],
    wrong: ['%%', '‰', 'ms', '/s', '%/s', 'x', 'm'],
  },
  {
    unit: 'entries',
    right: [
      ...same('', 'entries', 'entry'),
      ['k', 1000n, 1n],
      ['k entries', 1000n, 1n],
      ['M', 1_000_000n, 1n],
    ],
    wrong: ['m', 'ms', 'Ms', '%', 'kB', 'keys', 'entries/s', 'million'],
  },
  {
    unit: 'kB',
    right: [...same('', 'kB', 'KB'), ['MB', 1000n, 1n], ['bytes', 1n, 1000n], ['KiB', 1024n, 1000n]],
    wrong: ['k', 'M', 'kB/s', 'ms', '%'],
  },
  { unit: '×', right: same('', 'x', 'X', '×'), wrong: ['xx', '%', 's', '/s'] },
];

const STYLES = [
  { decimal: '.', groups: ['', ',', ' ', '\u00a0', '\u2009', "'", '’', '_'] },
  { decimal: ',', groups: ['', '.', ' ', '\u202f'] },
] as const;

export interface Numeral {
  text: string;
  /** The language in which it is written. */
  decimal: '.' | ',';
  /** Its value is `times / over`. */
  times: bigint;
  over: bigint;
}

export const numerals: fc.Arbitrary<Numeral> = fc
  .record({
    whole: fc.oneof(fc.nat(20), fc.nat(2000), fc.nat(20_000_000)),
    fraction: fc.stringMatching(/^\d{0,4}$/),
    style: fc.constantFrom(...STYLES),
    group: fc.nat(),
    sign: fc.constantFrom('', '', '', '+', '-', '−', '–'),
    power: fc.option(fc.integer({ min: -4, max: 4 }), { freq: 2 }),
    letter: fc.constantFrom('e', 'E'),
  })
  .map(({ whole, fraction, style: { decimal, groups }, group, sign, power, letter }) => {
    const grouped = whole.toLocaleString('en').replaceAll(',', groups[group % groups.length]);
    const size = BigInt(`${whole}${fraction}`) * 10n ** BigInt(Math.max(0, power ?? 0));
    return {
      text: sign + grouped + (fraction && decimal + fraction) + (power === null ? '' : `${letter}${power}`),
      decimal,
      times: sign === '' || sign === '+' ? size : -size,
      over: 10n ** BigInt(fraction.length + Math.max(0, -(power ?? 0))),
    };
  });

export const spaces = fc.constantFrom('', ' ', '  ', '\u00a0', '\u202f', '\t');

export interface Spelt {
  measure: Measure;
  text: string;
  decimal: '.' | ',';
  value: number;
}

export const spelt: fc.Arbitrary<Spelt> = fc.constantFrom(...MEASURES).chain((measure) =>
  fc
    .tuple(numerals, fc.constantFrom(...measure.right), spaces, spaces)
    .map(([numeral, unit, gap, margin]) => ({
      measure,
      text: margin + numeral.text + gap + unit[0] + margin,
      decimal: numeral.decimal,
      value: Number(numeral.times * unit[1]) / Number(numeral.over * unit[2]),
    })),
);
