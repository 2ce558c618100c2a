/**
 * Collects students' results from pasted texts and files, and groups them by guide. A result is a link
 * that encodes the student's answers. Anything that looks like a result is either parsed or reported as unreadable.
 */
import { FIRST_REVISIONS } from '../../labs/first-revisions';
import { loadGuide } from '../../labs/guides';
import { labEntries, loadLab } from '../../labs/index';
import type { Checked } from '../../patterns/reading/checked';
import type { Handed } from '../../scenario/formats/results/class-table';
import { isChallenge, readFile } from '../../scenario/formats/file';
import type { Guide } from '../../scenario/formats/guides/guide';
import { checkGuide, type OwnGuide } from '../../scenario/formats/guides/guide-file';
import type { GuideLab } from '../../scenario/formats/guides/guide-goal';
import {
  markOf,
  migrateResult,
  oneLine,
  readResult,
  readWork,
  type Result,
} from '../../scenario/formats/results/guide-result';
import { unpack } from '../../scenario/formats/pack';
import { findLinks, type FoundLink, type Packed } from '../../scenario/formats/results/result-links';
import { readText } from '../../patterns/reading/text';
import { CODE_LAB, OUTAGE_LAB } from '../../scenario/system/types';
import { counted } from '../../scenario/text/wording';
import { loadReleasedGuide } from './released-guide';
import { isOfOtherEngine, labNamedIn, labAtRevision, OTHER_VERSION } from './saved-moment';

export const CLASS_LIMITS = { bytes: 20_000_000, links: 3_000 };

/** A pasted text, the bytes of a file, or the reason why a file could not be read. */
export type ResultSource = { name: string } & (
  | { text: string }
  | { bytes: Uint8Array }
  | { problem: string }
);

/** All results for one guide, not yet graded. `handed` has the submissions. */
export interface GuideSubmissions {
  lab: GuideLab;
  guide: Guide;
  /** The students' submissions, without duplicates. */
  handed: Handed[];
  /** The student's name from each duplicate submission. */
  copies: string[];
}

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

/** A guide that a link or file has supplied. `mark` is the fingerprint by which results refer to it. */
interface ResolvedGuide {
  labId: string;
  guide: Guide | OwnGuide;
  mark: string;
  /** The path of its link; null for a guide from a file. */
  path: string | null;
}

/** A link with the place where it was found, and its guide (`known`) if it names one. */
interface LocatedLink extends FoundLink {
  source: ResultSource;
  /** Where the link was found, in words: the file and the line. */
  place: string;
  known: Checked<ResolvedGuide> | null;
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
  const fileGuides: ResolvedGuide[] = [];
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
  const guides = new Map<string, Checked<ResolvedGuide> | null>();
  for (const link of links) {
    const key = JSON.stringify([link.guide, typeof link.guide === 'string' && link.lab]);
    if (!guides.has(key)) guides.set(key, await guideOf(link));
    link.known = guides.get(key) ?? null;
  }
  const resolvedGuides = [
    ...[...guides.values()].flatMap((one) => (one?.ok ? [one.value] : [])),
    ...fileGuides,
  ];
  const grouper = new SubmissionGrouper(all, resolvedGuides);
  const problems: [LocatedLink, string | null][] = [];
  for (const link of links) problems.push([link, await grouper.add(link)]);
  const names = all.piles.flatMap(({ handed }) => handed.map(({ name }) => name)).filter(Boolean);
  for (const [link, problem] of problems)
    if (problem !== null) all.unread.push(describeUnreadLink(link, problem, names));
  const quotedCount = links.filter((link) => isBareGuide(link) && link.isQuoted).length;
  if (quotedCount > 0)
    all.notes.push(`The link to the guide itself is quoted ${counted(quotedCount, 'time')}.`);
  all.piles.sort((a, b) => b.handed.length - a.handed.length);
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
  fileGuides: ResolvedGuide[],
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
    else if ('guide' in read.value) fileGuides.push(resolveOwnGuide(read.value.guide, null));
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

function resolveOwnGuide(guide: OwnGuide, path: string | null): ResolvedGuide {
  return { labId: guide.lab, guide, mark: markOf(guide), path };
}

async function guideOf({ lab, guide }: FoundLink): Promise<Checked<ResolvedGuide> | null> {
  if (guide === null) return null;
  if (typeof guide !== 'string') return ownGuideOf(guide);
  const loaded = await loadGuide(lab, guide);
  if (!loaded) return failure(`there is no ${guide} of a lab called ${lab}.`);
  return {
    ok: true,
    value: { labId: lab, guide: loaded, mark: markOf(loaded), path: `/${lab}/guide/${guide}` },
  };
}

async function ownGuideOf({ version, packed }: Packed): Promise<Checked<ResolvedGuide>> {
  const text = await unpack(packed);
  try {
    const own = text.ok ? checkGuide(JSON.parse(text.value)) : null;
    if (own?.ok === false) return failure(`its guide cannot be read. ${own.problem}`);
    if (own)
      return { ok: true, value: resolveOwnGuide(own.value, `/${own.value.lab}/g/${version}.${packed}.e`) };
  } catch {
    // Invalid JSON is reported below as a damaged link.
  }
  return failure(`the link is cut off or damaged. ${ASK_AGAIN}`);
}

function isBareGuide({ known, result, answers }: LocatedLink): boolean {
  return known?.ok === true && result === null && answers === null;
}

/** The version of a guide that has a mark: today's, or for a lab's guide a released one. */
async function guideWithMark(known: ResolvedGuide, mark: string): Promise<ResolvedGuide | null> {
  if (mark === known.mark) return known;
  const guide = 'id' in known.guide && (await loadReleasedGuide(known.labId, known.guide.id, mark));
  return guide ? { ...known, guide, mark } : null;
}

const UNKNOWN_VERSION =
  'the answers are for an unknown version of this lab’s guide, so they were not judged.';
const ANSWERS_MISMATCH = 'the answers are cut off, or do not fit their guide.';

/** Groups results by guide, and detects duplicates. */
class SubmissionGrouper {
  private readonly all: CollectedResults;
  private readonly known: readonly ResolvedGuide[];
  private readonly byGuide = new Map<string, GuideSubmissions>();
  /** The most recent link for each distinct result. */
  private readonly seen = new Map<string, LocatedLink>();

  constructor(all: CollectedResults, known: readonly ResolvedGuide[]) {
    this.all = all;
    this.known = known;
  }

  /** Adds the result that a link carries. @returns why the link is unusable, or null */
  async add(link: LocatedLink): Promise<string | null> {
    const { known, result, answers } = link;
    if (result) return this.addNamedResult(link, result);
    if (!known) return 'a link to a lab, without a result. Ask for the link under “Your result”.';
    if (!known.ok) return known.problem;
    if (answers === null)
      return link.isQuoted
        ? null
        : 'the link to the guide itself, without answers. If a student has sent it, ask for the link under “Your result”.';
    const { labId, guide } = known.value;
    const [, code, revision] = /^([\dyn]*)(?:\.(.*))?/.exec(answers) as (string | undefined)[];
    const mark = 'id' in guide ? (revision ?? FIRST_REVISIONS[`${labId}/${guide.id}`]) : known.value.mark;
    const answered = await guideWithMark(known.value, mark);
    if (!answered) return UNKNOWN_VERSION;
    // Text that follows the link may look like more answers, so cut the code to the guide's length.
    const answerCode = (code ?? '').slice(0, 2 * answered.guide.stops.length);
    const path = 'id' in guide ? `${answerCode}.${mark}` : answerCode;
    return this.addSubmission(
      link,
      answered,
      { name: '', atSec: null, answers: answerCode, tries: {} },
      path,
    );
  }

  private async addNamedResult(link: LocatedLink, { version, packed }: Packed): Promise<string | null> {
    const read = await readResult(version, packed);
    if (!read.ok) return `the result was not read: ${read.problem} ${ASK_AGAIN}`;
    const { known } = link;
    const hasSameFingerprint = ({ guide, mark }: ResolvedGuide): boolean =>
      mark === migrateResult(read.value, guide).mark;
    // If the guide in this link is damaged, look for it among the guides from other links and files.
    const guide =
      known?.ok && hasSameFingerprint(known.value) ? known.value : this.known.find(hasSameFingerprint);
    if (guide)
      return this.addSubmission(
        link,
        guide,
        migrateResult(read.value, guide.guide),
        `${version}.${packed}.e`,
      );
    const released = known?.ok && (await guideWithMark(known.value, read.value.mark));
    if (released) return this.addSubmission(link, released, read.value, `${version}.${packed}.e`);
    const who = `the result of “${read.value.name}”`;
    if (known?.ok && 'id' in known.value.guide) return `${who}: ${UNKNOWN_VERSION}`;
    return `${who} has no whole guide in its link. Add the file of its guide, or the link to it.`;
  }

  private async addSubmission(
    link: LocatedLink,
    known: ResolvedGuide,
    { name, atSec, answers, tries, acts }: Omit<Result, 'mark' | 'atSec'> & { atSec: number | null },
    code: string,
  ): Promise<string | null> {
    const work = readWork(known.guide, answers, tries, acts);
    if (!work) return ANSWERS_MISMATCH;
    const submissions = await this.submissionsFor(known);
    if (!submissions) return `there is no lab called ${known.labId}.`;
    const key = `${known.labId} ${known.mark} ${code}`;
    const before = this.seen.get(key);
    this.seen.set(key, link);
    // Anonymous results with the same answers have the same link, so a repeat is not always a duplicate.
    const isAdjacent = before?.source === link.source && link.line <= before.lastLine;
    if (before && (atSec !== null || link.isQuoted || before.isQuoted || isAdjacent))
      submissions.copies.push(name);
    else
      submissions.handed.push({
        name,
        atSec,
        work,
        place: link.place,
        path: known.path && `${known.path}/r/${code}`,
      });
    return null;
  }

  private async submissionsFor({ labId, guide, mark }: ResolvedGuide): Promise<GuideSubmissions | null> {
    const key = `${labId} ${mark}`;
    const currentLab = await ('id' in guide ? loadLab(labId) : labNamedIn(guide));
    if (!currentLab || this.byGuide.has(key)) return this.byGuide.get(key) ?? null;
    const originalLab = 'id' in guide ? currentLab : await labAtRevision(guide, currentLab);
    if (!originalLab || ('engine' in guide && isOfOtherEngine(guide)))
      this.all.notes.push(`“${oneLine(guide.title)}”: ${OTHER_VERSION}`);
    const { scenario, invariants, knobs } = originalLab ?? currentLab;
    const { title, stops } = guide;
    const submissions = {
      lab: { scenario, invariants, knobs },
      guide: { id: key, title, stops },
      handed: [],
      copies: [],
    };
    this.byGuide.set(key, submissions);
    this.all.piles.push(submissions);
    return submissions;
  }
}
