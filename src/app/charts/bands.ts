/** Computes the position of fault bands in a chart, and which of their labels have enough space. */
import type { Clip } from '../../protocol/messages';
import type { OpenedNode } from '../../protocol/opened';
import { isMoment } from './slider/range';
import { pixelOf, type Range } from './time-axis';

/** A band in pixels of the plot, from its left edge. */
interface Band {
  id: string;
  x: number;
  width: number;
  /** The meaning of the band. */
  words: string;
  /** The label; null when there is no space for it. */
  label: { text: string; row: number } | null;
}

/** In pixels: the width of a letter, the height of a row, and how far a label may reach beyond the plot. */
export const SMALL_LABELS = { letter: 5.8, row: 12, overhang: 0 };
export const LARGE_LABELS = { letter: 6.8, row: 14, overhang: 40 };
export const LABEL_ROWS = 3;
const LABEL_GAP = 6;
const LEAST_WIDTH = 2;
/** A label is left out when there is space for fewer letters. */
const LEAST_LETTERS = 9;

/**
 * The bands for all inputs of the user within a time range, ordered by their start. An input without a duration, such
 * as a changed knob, is a line. A label begins at the start of its band, in the first row where it overlaps no other
 * label. It stays inside the chart and is shortened if necessary.
 * @param headUs the provisional end of faults that are still open
 * @param rows the number of label rows for which the chart has space
 */
export function layoutBands(
  clips: readonly Clip[],
  range: Range,
  width: number,
  headUs: number,
  rows: number,
  { letter, overhang } = SMALL_LABELS,
): Band[] {
  const taken = Array.from({ length: rows }, () => -Infinity);
  return clips
    .map((clip) => ({
      clip,
      fromUs: Math.max(range.fromUs, clip.input.atUs),
      toUs: Math.min(
        range.toUs,
        isMoment(clip) ? clip.input.atUs : (clip.endsAtUs ?? Math.max(headUs, clip.input.atUs)),
      ),
    }))
    .filter(({ fromUs, toUs }) => fromUs <= range.toUs && toUs >= range.fromUs)
    .sort((a, b) => a.fromUs - b.fromUs)
    .map(({ clip, fromUs, toUs }) => {
      const x = pixelOf(range, width, fromUs);
      const text = shortened(clip.words, Math.floor((width + overhang - x - LABEL_GAP) / letter));
      const row = text === '' ? -1 : taken.findIndex((until) => until <= x);
      if (row >= 0) taken[row] = x + LABEL_GAP + text.length * letter;
      return {
        id: clip.input.id,
        words: clip.words,
        x,
        width: Math.max(LEAST_WIDTH, pixelOf(range, width, toUs) - x),
        label: row < 0 ? null : { text, row },
      };
    });
}

function shortened(words: string, letters: number): string {
  if (words.length <= letters) return words;
  return letters < LEAST_LETTERS ? '' : `${words.slice(0, letters - 1).trimEnd()}…`;
}

/** The clips that get a band: without those that only ended another one, as its own end shows it. */
export function bandsFor(clips: readonly Clip[]): readonly Clip[] {
  const ended = new Set(clips.filter(({ closedEarly }) => closedEarly).map(({ endsAtUs }) => endsAtUs));
  return clips.filter(
    (clip) => !isMoment(clip) || clip.input.action === 'set' || !ended.has(clip.input.atUs),
  );
}

/** The clips, in which an action of a node has the title of its button in place of its name. */
export function titledClips(
  clips: readonly Clip[],
  nodes: readonly Pick<OpenedNode, 'id' | 'actions'>[] = [],
): Clip[] {
  return clips.map((clip) => {
    const { action, target, args } = clip.input;
    const actions = nodes.find(({ id }) => action === 'do' && id === target)?.actions;
    const title = actions?.find(({ name }) => name === args[0])?.title;
    return title ? { ...clip, words: `${target}: ${title}` } : clip;
  });
}

/** Only the clips that have a name, by the id of their input, each with that name. */
export function namedClips(clips: readonly Clip[], names: ReadonlyMap<string, string>): Clip[] {
  return clips.flatMap((clip) => {
    const words = names.get(clip.input.id);
    return words === undefined ? [] : { ...clip, words };
  });
}
