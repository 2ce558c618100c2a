/** What a card says in the room that it has. Words that do not fit are left out whole, and its tip tells them. Pure. */
import type { SummaryView, Tone } from '../../../protocol/messages';
import { formatRate, formatRatio } from '../../../scenario/signal-format';
import { afterNumber, formatGlance, formatNumber } from '../../../ui/format';
import { widthOf } from '../../../ui/text-width';
import { nameWidth } from '../layout/sizes';
import type { Card } from '../layout/types';
import { downLabel } from '../../state/down-words';
import { inFlightWhileStuck, windowWords } from './client-words';

export type CardRoom = Pick<Card, 'id' | 'level' | 'width'>;

/** Widths in the style sheet of cards. */
const PX = { edges: 28, tileEdges: 6, glyph: 24, gap: 8, signals: 84, places: 62 };
/** Widths of other type beside that of names. */
const TYPE = { number: 1.6, large: 1.85 };
/** A few slow requests are no trouble: overdue ones count from this number on, and from the throughput of so many seconds. */
const MANY = { count: 3, sec: 0.5 };

const smallWidth = (text: string): number => widthOf(text, { size: 12 });
/** Short numbers count as three digits, so that words do not come and go with them. */
const numberWidth = (text: string): number => Math.max(nameWidth(text), nameWidth('000'));

/** A reading with no more digits than can be read while it changes. */
export function readingOf(value: number | string, unit: string): string {
  if (typeof value === 'string') return value;
  if (unit === '% hits') return formatRatio(value / 100).replace(/\s%$/, '');
  return formatGlance(Number(value.toFixed(unit.startsWith('%') ? 0 : 1)));
}

/** The large number of a card with its unit, in full. */
export function headlineWords({ headline: { value, unit } }: SummaryView): string {
  const number = formatNumber(value);
  return `${number} ${afterNumber(number, unit)}`;
}

/** The requests that clients have in flight, when they are many and stuck; else 0. */
export function manyOverdue({ signals }: SummaryView): number {
  const count = inFlightWhileStuck(signals);
  return count >= Math.max(MANY.count, MANY.sec * (signals?.throughput ?? 0)) ? count : 0;
}

/** A fault in words, else the state of the node, else how busy it is. */
export function stateOf(summary: SummaryView, fault: string): [text: string, tone: Tone] {
  if (summary.life === 'down') return [summary.died === '' ? downLabel(summary) : summary.died, 'muted'];
  if (summary.paused) return ['paused', 'chosen'];
  if (summary.isolated) return ['cut off', 'chosen'];
  if (summary.slow > 1) return [`slow ×${formatNumber(summary.slow)}`, 'chosen'];
  if (fault !== '') return [fault, 'chosen'];
  if (manyOverdue(summary) > 0) return [`${formatRate(manyOverdue(summary))} in flight`, 'warn'];
  if (summary.getsOld) return ['old answers', 'warn'];
  if (summary.signals && summary.leads === undefined) return [windowWords(summary.signals), 'muted'];
  if (summary.chip) return [summary.chip.text, summary.chip.tone];
  const [meter] = summary.meters;
  if (!meter) return ['', 'muted'];
  const reading = readingOf(meter.text, meter.unit);
  return [`${reading} ${afterNumber(reading, `${meter.unit} ${meter.label}`.trim())}`.trim(), 'muted'];
}

export function fitsState(
  { level, width }: CardRoom,
  { headline, signals }: SummaryView,
  text: string,
): boolean {
  if (level === 'grid') return false;
  if (level === 'name') return smallWidth(text) <= width - PX.tileEdges;
  // A tile has four lines, and a long unit takes two.
  if (level === 'tile')
    return Math.max(smallWidth(text), signals ? 0 : smallWidth(headline.unit)) <= width - PX.tileEdges;
  if (level !== 'line') return smallWidth(text) <= width - PX.edges;
  const number = numberWidth(readingOf(headline.value, headline.unit)) * TYPE.number;
  const beside = signals ? PX.signals : Math.max(number, smallWidth(headline.unit));
  return smallWidth(text) <= width - PX.edges - PX.gap - beside;
}

/** The width of a large number beside its unit, which may take two lines. */
function headlineWidth(value: string, unit: string): number {
  const lines = Math.max(0.6 * smallWidth(unit), ...unit.split(' ').map(smallWidth));
  return numberWidth(value) * TYPE.large + PX.gap + lines;
}

/** The place of the squares and their label: beside the number, in a line below it, or none. */
export function placeOfSlots(
  { level, width }: CardRoom,
  { headline: { value, unit }, slots }: SummaryView,
): 'beside' | 'below' | null {
  if ((level !== 'full' && level !== 'plain') || !slots) return null;
  const label = smallWidth(slots.label.replaceAll(/\d{1,2}/g, '00'));
  const free = width - PX.edges;
  if (headlineWidth(readingOf(value, unit), unit) + Math.max(PX.places, label) <= free) return 'beside';
  return label + PX.places <= free ? 'below' : null;
}

/** Tells whether a headline, such as the name of a policy, needs smaller type. */
export function isLong({ id, level, width }: CardRoom, value: string, unit: string): boolean {
  const number = nameWidth(value) * TYPE.number;
  if (level === 'tile') return number > width;
  if (level === 'grid') return number > width - PX.gap - nameWidth(id);
  if (level === 'line') return number > width - PX.edges - PX.glyph - PX.gap - nameWidth(id);
  return value.length > 3 && headlineWidth(value, unit) > width - PX.edges;
}

/** The kind of a node, its state, and the meaning of its numbers. */
export function tipOf(title: string, summary: SummaryView, state: string): string {
  if (summary.life === 'down') return `${title}: ${state}.`;
  if (summary.signals) return `${title}. Throughput and error rate of the ${windowWords(summary.signals)}.`;
  return `${title}${state === '' ? '' : `: ${state}`}. Its number: ${summary.headline.help}.`;
}
