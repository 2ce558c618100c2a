/** The few entries that explain a failure which a promise has traced to earlier events. */
import type { TraceEntry } from '../../kernel/trace';
import { foundIn, isKeyEvent, type FoundFailure } from '../history/found';
import type { PastTrace } from '../history/past';
import { blamedEntry, reasonsOf } from './reasons';

const MOST_FAULTS = 3;

interface Told {
  entry: TraceEntry;
  part: 'next' | 'cause';
  /** What the promise knows better than the entry. */
  said?: { text: string } | { node: string | null };
}

/** What took part, in its order up to the failure, and then the circumstances. Empty for an event without a part in it. */
export function caseStory(past: PastTrace, event: number): Told[] {
  const found = foundIn(past.traced);
  if (!found || found.notes.length === 0 || !isKeyEvent(found, event)) return [];
  const last = past.entriesOf(found.event) ?? [];
  const broken = last.find(({ kind }) => kind === 'invariant');
  if (!broken) return [];
  const next = (entry?: TraceEntry, said?: Told['said']): Told[] =>
    entry ? [{ entry, part: 'next', said }] : [];
  const fates = found.blamed.flatMap((one) =>
    typeof one === 'number' ? [] : (blamedEntry(past, one) ?? []),
  );
  const faults = fates.flatMap((entry) => reasonsOf(past, entry));
  const story = [
    ...found.notes.flatMap((note) => next(blamedEntry(past, note.event), { text: note.says })),
    ...[...faults, ...fates, last[0]].flatMap((entry) => next(entry)),
    ...next(broken, { node: found.nodes.at(0)?.id ?? null }),
  ].sort((a, b) => a.entry.event - b.entry.event);
  if (faults.length > 0) return story;
  const around = [...new Set(circumstances(past, found).map((one) => one.event))]
    .filter((one) => one > 0 && !story.some(({ entry }) => entry.event === one))
    .sort((a, b) => b - a)
    .flatMap(
      (one) => past.entriesOf(one)?.find(({ kind }) => ['input', 'node', 'mode'].includes(kind)) ?? [],
    );
  return [...story, ...around.map((entry): Told => ({ entry, part: 'cause' }))];
}

/** Where no lost message explains it: the last faults, and the last start and change of role of each named node. */
export function circumstances(past: PastTrace, { event, atUs, nodes }: FoundFailure): { event: number }[] {
  const { branch, marks } = past.traced;
  const last = (id: string, kind: string) =>
    marks.findLast((mark) => mark.node === id && mark.kind === kind && mark.event <= event) ?? [];
  const inputs = branch.inputs.filter((input) => input.atUs <= atUs).sort((a, b) => a.atUs - b.atUs);
  return [
    ...inputs.slice(-MOST_FAULTS).flatMap((input) => past.entryOfInput(input) ?? []),
    ...nodes.flatMap(({ id }) => [last(id, 'life'), last(id, 'mode')].flat()),
  ];
}
