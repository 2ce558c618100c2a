/**
 * Collects students' results from pasted texts and files, and groups them by guide. A result is a link
 * that encodes the student's answers. Anything that looks like a result is either parsed or reported as unreadable.
 */
import { labEntries } from '../../labs/index';
import type { Checked } from '../../patterns/reading/checked';
import { isChallenge, readFile } from '../../scenario/formats/file';
import { checkGuide } from '../../scenario/formats/guides/guide-file';
import { oneLine, readResult, workCode } from '../../scenario/formats/results/guide-result';
import { unpack } from '../../scenario/formats/unpack';
import { findLinks, type FoundLink, type Packed } from '../../scenario/formats/results/result-links';
import { readText } from '../../patterns/reading/text';
import { CODE_LAB, OUTAGE_LAB } from '../../scenario/system/types';
import { counted } from '../../scenario/text/wording';
import { SubmissionGrouper, type GuideSubmissions, type SuppliedGuide } from './class-submissions';
import {
  loadLabGuide,
  readAnswers,
  readFirstResult,
  versionOfOwnGuide,
  type GuideVersion,
} from './guide-versions';

export const CLASS_LIMITS = { bytes: 20_000_000, links: 3_000 };

/** A pasted text, the bytes of a file, or the reason why a file could not be read. */
export type ResultSource = { name: string } & (
  | { text: string }
  | { bytes: Uint8Array }
  | { problem: string }
);

export interface CollectedResults {
  /** The submissions, grouped by guide. */
  piles: GuideSubmissions[];
  /** Links and files for challenges. They are only collected here, and graded elsewhere. */
  challenges: { links: (FoundLink & { place: string })[]; files: { name: string; bytes: Uint8Array }[] };
  /** Links for exercises, which are also graded elsewhere. */
  exercises: (FoundLink & { place: string })[];
  /** One sentence for each thing that could not be read: where it is, and why. */
  unread: string[];
  notes: string[];
}

/** A link with the place where it was found, and its guide (`known`) if it names one. */
interface LocatedLink extends FoundLink {
  source: ResultSource;
  /** Where the link was found, in words: the file and the line. */
  place: string;
  known: Checked<GuideVersion> | null;
}

const failure = (problem: string): Checked<never> => ({ ok: false, problem });

export async function collectResults(sources: readonly ResultSource[]): Promise<CollectedResults> {
  const all: CollectedResults = {
    piles: [],
    challenges: { links: [], files: [] },
    exercises: [],
    unread: [],
    notes: [],
  };
  const fileGuides: SuppliedGuide[] = [];
  let found: LocatedLink[] = [];
  for (const source of sources) found = found.concat(await linksIn(source, fileGuides, all));
  if (found.length > CLASS_LIMITS.links) {
    const [first, ...rest] = found.splice(CLASS_LIMITS.links);
    all.unread.push(
      `${first.place}: this link and ${counted(rest.length, 'more', 'more')} are too many. Read them apart.`,
    );
  }
  all.challenges.links = found.filter(({ lab }) => lab === 'challenges');
  all.exercises = found.filter(({ lab }) => lab.startsWith(CODE_LAB));
  const links = found.filter(({ lab }) => lab !== 'challenges' && !lab.startsWith(CODE_LAB));
  const guides = new Map<string, Checked<GuideVersion> | null>();
  for (const link of links) {
    const key = JSON.stringify([link.guide, typeof link.guide === 'string' && link.lab]);
    if (!guides.has(key)) guides.set(key, await guideOf(link));
    link.known = guides.get(key) ?? null;
  }
  const versions = [
    ...[...guides.values()].flatMap((one) => (one?.ok ? [one.value] : [])),
    ...fileGuides.map(({ version }) => version),
  ];
  const linkedGuides = links.flatMap(({ known, place, ...link }) =>
    known?.ok && isBareGuide({ ...link, known }) && !link.isQuoted
      ? [{ version: known.value, source: `the link in ${place}` }]
      : [],
  );
  const grouper = new SubmissionGrouper(fileGuides, linkedGuides, all.notes);
  const problems: [LocatedLink, string | null][] = [];
  for (const link of links) problems.push([link, await addResult(link, versions, grouper)]);
  all.piles = grouper.piles();
  const names = all.piles.flatMap(({ handed }) => handed.map(({ name }) => name)).filter(Boolean);
  for (const [link, problem] of problems)
    if (problem !== null) all.unread.push(describeUnreadLink(link, problem, names));
  const quotedCount = links.filter((link) => isBareGuide(link) && link.isQuoted).length;
  if (quotedCount > 0)
    all.notes.push(`The link to the guide itself is quoted ${counted(quotedCount, 'time')}.`);
  return all;
}

const ASK_AGAIN = 'Ask for it again.';

/**
 * Explains why a link was not read, and points out if the same student seems to have sent an intact one too.
 * @param names the names in the results that were read
 */
function describeUnreadLink({ place, near }: LocatedLink, problem: string, names: readonly string[]): string {
  const normalise = (text: string): string =>
    ` ${text
      .toLowerCase()
      .split(/[^\p{L}\p{N}]+/u)
      .join(' ')
      .trim()} `;
  const name = near === '' ? undefined : names.find((one) => normalise(near).includes(normalise(one)));
  const advice = name === undefined ? ASK_AGAIN : `Another result of ${name} was read.`;
  return `${place}: ${oneLine(problem).replace(ASK_AGAIN, () => advice)}`;
}

function describeLocation({ name }: ResultSource, { line, near }: Pick<FoundLink, 'line' | 'near'>): string {
  return `${oneLine(name)}, line ${line}${near === '' ? '' : `, at “${near}”`}`;
}

function textOf(source: ResultSource): Checked<string> {
  if ('problem' in source) return failure(source.problem);
  if (('text' in source ? source.text : source.bytes).length > CLASS_LIMITS.bytes) return failure(TOO_LARGE);
  return 'text' in source ? { ok: true, value: source.text } : readText(source.bytes);
}

export const TOO_LARGE = `it has more than ${CLASS_LIMITS.bytes / 1e6} MB`;

async function linksIn(
  source: ResultSource,
  fileGuides: SuppliedGuide[],
  { unread, challenges }: CollectedResults,
): Promise<LocatedLink[]> {
  const name = oneLine(source.name);
  const text = textOf(source);
  if (!text.ok) {
    unread.push(`${name}: ${text.problem}.`);
    return [];
  }
  if ('bytes' in source && /^\s*\{/.test(text.value) && /"faultline"\s*:\s*"guide"/.test(text.value)) {
    const read = readFile(name, source.bytes);
    if (!read.ok) unread.push(read.problem);
    else if ('guide' in read.value)
      fileGuides.push({ version: versionOfOwnGuide(read.value.guide, null), source: name });
    return [];
  }
  if ('bytes' in source && isChallenge(source.bytes)) {
    challenges.files.push({ name, bytes: source.bytes });
    return [];
  }
  const found = await findLinks(text.value);
  // Other sites have URLs of the same form, so keep only those that are recognisably ours.
  const links = found.links
    .map(withOutageGuide)
    .filter(
      ({ lab, guide, result }) =>
        (guide ?? result) !== null ||
        lab === 'challenges' ||
        lab.startsWith(CODE_LAB) ||
        labEntries.some(({ id }) => lab.startsWith(id)),
    );
  for (const one of found.worded)
    unread.push(`${describeLocation(source, one)}: a result in words, without its link. Ask for the link.`);
  if (links.length + found.worded.length === 0 && text.value.trim() !== '')
    unread.push(`${name}: there is no link to a result in it.`);
  return links.map((link) => ({ ...link, source, place: describeLocation(source, link), known: null }));
}

/** A link to an outage with neither guide nor result refers to the outage's guide. */
function withOutageGuide(link: FoundLink): FoundLink {
  const isBare = link.lab.startsWith(OUTAGE_LAB) && (link.guide ?? link.result) === null;
  return isBare ? { ...link, guide: 'tour' } : link;
}

async function guideOf({ lab, guide }: FoundLink): Promise<Checked<GuideVersion> | null> {
  if (guide === null) return null;
  if (typeof guide !== 'string') return ownGuideOf(guide);
  const loaded = await loadLabGuide(lab, guide);
  return loaded ? { ok: true, value: loaded } : failure(`there is no ${guide} of a lab called ${lab}.`);
}

async function ownGuideOf({ version, packed }: Packed): Promise<Checked<GuideVersion>> {
  const text = await unpack(packed);
  try {
    const own = text.ok ? checkGuide(JSON.parse(text.value)) : null;
    if (own?.ok === false) return failure(`its guide cannot be read. ${own.problem}`);
    if (own)
      return { ok: true, value: versionOfOwnGuide(own.value, `/${own.value.lab}/g/${version}.${packed}.e`) };
  } catch {
    // Invalid JSON is reported below as a damaged link.
  }
  return failure(`the link is cut off or damaged. ${ASK_AGAIN}`);
}

function isBareGuide({ known, result, answers }: Pick<LocatedLink, 'known' | 'result' | 'answers'>): boolean {
  return known?.ok === true && result === null && answers === null;
}

/** Adds the result that a link carries. @returns why the link is unusable, or null */
async function addResult(
  link: LocatedLink,
  versions: readonly GuideVersion[],
  grouper: SubmissionGrouper,
): Promise<string | null> {
  const { known, result, answers } = link;
  if (result) {
    const read = await readResult(result);
    if (!read.ok) return `the result was not read: ${read.problem}`;
    const answered = await readAnswers(read.value, known?.ok ? known.value : null, versions);
    if (!answered.ok) return `the result of “${read.value.name}”: ${answered.problem}`;
    return grouper.add(link, read.value, answered.value, `${result.version}.${result.packed}.e`);
  }
  if (!known) return 'a link to a lab, without a result. Ask for the link under “Your result”.';
  if (!known.ok) return known.problem;
  if (answers === null)
    return link.isQuoted
      ? null
      : 'the link to the guide itself, without answers. If a student has sent it, ask for the link under “Your result”.';
  const sent = readFirstResult(answers, known.value);
  const answered = await readAnswers(sent, known.value);
  if (!answered.ok) return answered.problem;
  const { version, work } = answered.value;
  const code = workCode(version.guide, work);
  return grouper.add(link, sent, answered.value, version.id === null ? code : `${code}.${sent.mark}`);
}
