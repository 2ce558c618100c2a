/** Reads the incident log to screen readers: each action and each line once, without the counts that go on growing. */
import type { IncidentLog } from '../../../protocol/messages';
import { textOf } from '../../../run/shared/narration-parts';
import { useHeldNarration } from './held-narration';

const COUNTS =
  /(?<=^|[:;,] |→ )(?:Up to )?\d[\d,]* (?:because )?(?!s\b|ms\b|%)|(?:from [\d.,]+ to [\d.,]+ req\/s)/g;

/** The sentences of a log, by a key that stays while their counts grow. */
export function sentencesOf({ blocks, unattributed }: IncidentLog): Map<string, string> {
  const sentences = new Map<string, string>();
  for (const { atUs, title, lines } of [...blocks, { ...unattributed, atUs: -1, title: [] }]) {
    if (title.length > 0) sentences.set(String(atUs), textOf(title));
    for (const { key, lead, rest } of lines) {
      const text = textOf([...lead, ...rest])
        .replaceAll(COUNTS, '')
        .trim();
      // A chain of reactions grows by steps, each of which is news.
      for (const [i, step] of text.split(' → ').entries()) sentences.set(`${atUs} ${key} ${i}`, step);
    }
  }
  return sentences;
}

/** @returns a function that stops this */
export function announceLog(announce: (text: string) => void): () => void {
  let announced = new Set<string>();
  return useHeldNarration.subscribe(({ held }) => {
    const sentences = held?.narration?.log ? sentencesOf(held.narration.log) : new Map<string, string>();
    const news = [...sentences].filter(([key]) => !announced.has(key));
    announced = new Set(sentences.keys());
    if (news.length > 0) announce(news.map(([, text]) => `${text}.`).join(' '));
  });
}
