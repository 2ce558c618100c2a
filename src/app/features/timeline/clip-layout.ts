/** Gives each clip of the timeline a row, and places its label so that nothing covers or crosses it. Pure. */
import type { Clip } from '../../../protocol/messages';
import { widthOf } from '../../../drawing/text/text-width';
import { briefLabelOf, type ClipGroup } from '../../../drawing/charts/bands';
import { isMoment } from '../../../drawing/charts/slider-range';

/** The most rows of clips. If more clips overlap in time, newer ones cover older ones. */
export const MAX_ROWS = 2;

/** Sizes in pixels, as in `clips.module.css`. */
const PX = { font: 12, ringRadius: 6, minBar: 8, gap: 4, padding: 6 };
/** A label that would be shortened to fewer pixels says nothing. */
const MIN_LABEL_PX = 48;
/** With this much room, a label is shortened rather than moved off its bar. */
const READABLE_LABEL_PX = 96;

interface Extent {
  left: number;
  right: number;
}

export interface ClipLabel extends Extent {
  side: 'inside' | 'after' | 'before';
}

export interface PlacedGroup extends ClipGroup {
  row: number;
  /** The bar or ring. */
  mark: Extent;
  /** Null when there is no room. The tooltip still names the clip. */
  place: ClipLabel | null;
}

interface Scale {
  widthPx: number;
  rangeUs: number;
  /** The provisional end of open clips. */
  headUs: number;
}

/**
 * A label starts on its bar and may run over the bar's end, or it follows its ring. Only near the end of the timeline
 * does it stand before them.
 */
function placeLabel(text: string, mark: Extent, widthPx: number, isRing: boolean): ClipLabel | null {
  const width = Math.ceil(widthOf(text, { size: PX.font }));
  const [start, end] = [isRing ? mark.right + PX.gap : mark.left + PX.padding, mark.left - PX.gap];
  const usual: ClipLabel = {
    side: isRing ? 'after' : 'inside',
    left: start,
    right: Math.min(start + width, widthPx),
  };
  const before: ClipLabel = { side: 'before', left: Math.max(0, end - width), right: end };
  const roomOf = ({ left, right }: Extent): number => Math.round(right - left);
  const isReadableOnBar = !isRing && roomOf(usual) >= READABLE_LABEL_PX;
  const best = isReadableOnBar || roomOf(usual) >= roomOf(before) ? usual : before;
  return roomOf(best) >= Math.min(width, MIN_LABEL_PX) ? best : null;
}

/** A label that would be cut off gives way to its first words, which name the fault without its targets. */
function fitLabel(
  label: string,
  clip: Clip,
  placeOf: (text: string) => ClipLabel | null,
): Pick<PlacedGroup, 'label' | 'place'> {
  const place = placeOf(label);
  const isWhole = place !== null && place.right - place.left >= widthOf(label, { size: PX.font }) - 0.5;
  const brief = briefLabelOf(clip);
  return !isWhole && brief !== undefined && label.startsWith(brief)
    ? { label: brief, place: placeOf(brief) }
    : { label, place };
}

function overlap(a: Extent | null, b: Extent | null): boolean {
  return a !== null && b !== null && a.left < b.right && b.left < a.right;
}

/**
 * A clip takes the first row that has room for it and its label. Without one it covers the row whose last clip is the
 * oldest, so the newest clips always keep their labels.
 * @param groups in the order in which they begin and are drawn
 */
export function layoutClips(
  groups: readonly ClipGroup[],
  { widthPx, rangeUs, headUs }: Scale,
): PlacedGroup[] {
  const xOf = (us: number): number => (widthPx * Math.min(us, rangeUs)) / rangeUs;
  const barOf = ({ input, endsAtUs }: Clip): Extent => ({
    left: xOf(input.atUs),
    right: Math.max(xOf(input.atUs) + PX.minBar, xOf(endsAtUs ?? headUs)),
  });
  const placed: PlacedGroup[] = [];
  const rows = Array.from({ length: MAX_ROWS }, (_, row) => ({ row, right: -Infinity, lastUse: -1 }));
  for (const group of groups) {
    const [clip] = group.clips;
    if (!clip) continue;
    const [x, isRing] = [xOf(clip.input.atUs), isMoment(clip)];
    const mark = isRing ? { left: x - PX.ringRadius, right: x + PX.ringRadius } : barOf(clip);
    const { label, place } = fitLabel(group.label, clip, (text) => placeLabel(text, mark, widthPx, isRing));
    // A ring may sit on the end of a bar, as a restart does on its crash.
    const left = Math.min(x, place?.left ?? x);
    const free =
      rows.find(({ right }) => right <= left) ?? rows.reduce((a, b) => (b.lastUse < a.lastUse ? b : a));
    for (const older of placed)
      if (older.row === free.row && (overlap(older.place, mark) || overlap(older.place, place)))
        older.place = null;
    // An open bar keeps its row to itself, so that later clips do not change rows while it grows.
    const barEnd = !isRing && clip.endsAtUs === null ? Infinity : mark.right;
    free.right = Math.max(
      free.right,
      barEnd,
      place && place.side !== 'before' ? place.right + PX.padding : 0,
    );
    free.lastUse = placed.length;
    placed.push({ ...group, label, row: free.row, mark, place });
  }
  return placed;
}
