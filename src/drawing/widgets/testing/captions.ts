/** Test helpers that find captions which change too often to be read. */
import { throughputUnit } from '../../../scenario/text/signal-format';
import { formatHeadline, statusOf } from '../../diagram/card-text';
import { errorRateLabel } from '../../diagram/client-labels';
import { flattenMarks, type Mark } from '../marks';
import { SNAPSHOTS_PER_SEC, type Snapshot } from './playback';

/** A real event takes a caption through a few states in quick succession, such as sent, waiting and failed. */
const BURST = 2;

/** A text without what may change freely: numbers, units of time and plurals. */
function wordsOf(text: string): string {
  return text
    .replaceAll(/\d[\d.,]*( m?s\b)?/g, '#')
    .replaceAll(/\b(is|are|was|were)\b|s\b/g, '')
    .trim();
}

function placed(owner: string, marks: readonly Mark[]): [string, string][] {
  return flattenMarks(marks).flatMap((mark): [string, string][] =>
    mark.is === 'text' ? [[`${owner} at ${Math.round(mark.x)},${Math.round(mark.y)}`, mark.text]] : [],
  );
}

/** The worded texts of cards and links, by their place. */
function captionsOf({ cards, links }: Snapshot): Map<string, string> {
  const ofCards = cards.flatMap(({ card: { id, level }, summary, marks }): [string, string][] => {
    if (level === 'opened') return placed(id, marks);
    const { signals, slots } = summary;
    return [
      [`${id} status`, statusOf(summary, '')[0]],
      [`${id} unit`, signals ? throughputUnit(signals) : formatHeadline(summary)],
      [`${id} note`, signals ? errorRateLabel(signals) : (slots?.label ?? '')],
    ];
  });
  return new Map([...ofCards, ...placed('a link', links)].filter(([, text]) => /[a-z]{3}/i.test(text)));
}

/** Describes each place whose words change, in some span of time, more than once a second and `BURST` times. */
export function flickerIn(snapshots: readonly Snapshot[]): string[] {
  const changes = new Map<string, { sec: number; text: string }[]>();
  for (const [i, snapshot] of snapshots.entries()) {
    for (const [place, text] of captionsOf(snapshot)) {
      const earlier = changes.get(place) ?? [];
      if (wordsOf(earlier.at(-1)?.text ?? '') !== wordsOf(text))
        changes.set(place, [...earlier, { sec: i / SNAPSHOTS_PER_SEC, text }]);
    }
  }
  return [...changes].flatMap(([place, [, ...flips]]) => {
    const spans = flips.flatMap((_, from) => flips.map((_one, to) => flips.slice(from, to + 1)));
    const found = spans.find((span) => span.length > BURST + Math.floor(secondsOf(span)) + 1);
    return found ? `${place}: ${found.map(({ sec, text }) => `“${text}” at ${sec} s`).join(', ')}` : [];
  });
}

function secondsOf(span: readonly { sec: number }[]): number {
  return (span.at(-1)?.sec ?? 0) - (span.at(0)?.sec ?? 0);
}
