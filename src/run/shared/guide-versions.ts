/**
 * Ties a result to the version of the guide that its student saw: writes what it must carry for that, and finds that
 * version again. The page of a guide, the class page and the command line all use this.
 */
import { FIRST_REVISIONS } from '../../labs/first-revisions';
import { loadGuide, loadReleasedGuides } from '../../labs/guides';
import { loadLab } from '../../labs/index';
import type { Checked } from '../../patterns/reading/checked';
import type { Guide } from '../../scenario/formats/guides/guide';
import type { OwnGuide } from '../../scenario/formats/guides/guide-file';
import type { Rights } from '../../scenario/formats/guides/guide-goal';
import { MAX_LINK_CHARS } from '../../scenario/formats/links/moment-link';
import { migrateGuide } from '../../scenario/formats/migrations/stored-runs';
import { checkCarriedGuide, writeCarriedGuide } from '../../scenario/formats/results/carried-guide';
import {
  markOf,
  migrateResult,
  readWork,
  resultCode,
  verdictsOn,
  type Result,
} from '../../scenario/formats/results/guide-result';
import type { Answers } from '../../scenario/formats/results/questions';
import { ENGINE_REVISION, labRevision } from '../../scenario/formats/revision';
import type { Lab } from '../../scenario/lab/types';

export interface GuideVersion {
  guide: OwnGuide;
  /** The id of a lab's guide; null for a guide that a user has made. */
  id: string | null;
  /** The digits by which results name it. */
  mark: string;
  /** Where its questions come from. `lab` is this release, and `released` an earlier one. */
  origin: 'lab' | 'released' | 'file' | 'link' | 'result';
  /** The path of its link; null when only a file can hold it. */
  path: string | null;
  /** For a released guide, the right answers that its release gave. */
  rights?: Rights;
}

export function versionOfLabGuide(labId: string, lab: Lab, guide: Guide): GuideVersion {
  const { id, title, stops } = guide;
  return {
    guide: { lab: labId, scenario: null, engine: ENGINE_REVISION, revision: labRevision(lab), title, stops },
    id,
    mark: markOf(guide),
    origin: 'lab',
    path: `/${labId}/guide/${id}`,
  };
}

/** Today's version of a lab's guide; null when there is none. */
export async function loadLabGuide(labId: string, id: string): Promise<GuideVersion | null> {
  const guide = await loadGuide(labId, id);
  const lab = guide && (await loadLab(labId));
  return lab && versionOfLabGuide(labId, lab, guide);
}

export function versionOfOwnGuide(guide: OwnGuide, path: string | null): GuideVersion {
  return { guide, id: null, mark: markOf(guide), origin: path === null ? 'file' : 'link', path };
}

/** The room in a link for the address of the site. */
const SITE_CHARS = 100;

/** The path of a result. It has an own system too, if the link stays short enough for mail. */
export async function guideResultPath(
  { guide, id, mark, origin, path }: GuideVersion,
  result: Omit<Result, 'mark' | 'carried'>,
): Promise<string> {
  const write = async (withSystem: boolean): Promise<string> => {
    const carried = origin === 'link' ? undefined : writeCarriedGuide(guide, id, withSystem);
    return `${path ?? `/${guide.lab}`}/r/${await resultCode({ ...result, mark, carried })}`;
  };
  const whole = await write(true);
  return whole.length + SITE_CHARS <= MAX_LINK_CHARS ? whole : write(false);
}

/** A result of any version. Those of version 1 have no date. */
export type SentResult = Omit<Result, 'atSec'> & { atSec: number | null };

/** Reads a result of version 1: the answers, and for a lab's guide its mark, except in the first release. */
export function readFirstResult(code: string, { guide, id, mark }: GuideVersion): SentResult {
  const [, answers = '', named] = /^([\dyn]*)(?:\.([\da-f]{8}))?/.exec(code) as (string | undefined)[];
  const markOfLabGuide = named ?? FIRST_REVISIONS[`${guide.lab}/${id}`];
  return { mark: id === null ? mark : markOfLabGuide, name: '', atSec: null, answers, tries: {} };
}

/** A released guide comes before today's, since its mark covers neither its words nor its lab. */
async function versionWithMark(known: GuideVersion, result: SentResult): Promise<GuideVersion | null> {
  const { lab } = known.guide;
  const key = `${lab}/${known.id}/${result.mark}`;
  const released = known.id === null ? {} : await loadReleasedGuides();
  if (!Object.hasOwn(released, key))
    return migrateResult(result, known.guide).mark === known.mark ? known : null;
  const { rights, ...stored } = released[key];
  const guide = migrateGuide({ ...stored, lab, scenario: null });
  return { ...known, guide, mark: result.mark, origin: 'released', rights };
}

async function findVersion(
  result: SentResult,
  linked: GuideVersion | null,
  others: readonly GuideVersion[],
): Promise<Checked<GuideVersion>> {
  const known = linked ? [linked, ...others] : others;
  const carried =
    result.carried === undefined
      ? null
      : checkCarriedGuide(
          result.carried,
          known.map(({ guide }) => guide),
        );
  if (carried?.ok) {
    const { guide, id } = carried.value;
    const path = id === null ? null : `/${guide.lab}/guide/${id}`;
    return { ok: true, value: { guide, id, mark: result.mark, origin: 'result', path } };
  }
  // If the guide in the link is damaged, another link or a file may have it.
  for (const candidate of known) {
    const version = await versionWithMark(candidate, result);
    if (version) return { ok: true, value: version };
  }
  const problem = linked?.id
    ? `the answers are for an unknown version of this ${linked.id}, so they were not judged.`
    : 'it has no whole guide in its link. Add the file of its guide, or the link to it.';
  return carried ?? { ok: false, problem };
}

/**
 * The version of the guide that a result answers, and its answers. A problem is the end of a sentence.
 * @param linked the guide at whose address the result is
 */
export async function readAnswers(
  result: SentResult,
  linked: GuideVersion | null,
  others: readonly GuideVersion[] = [],
): Promise<Checked<Answers & { version: GuideVersion }>> {
  const found = await findVersion(result, linked, others);
  if (!found.ok) return found;
  const version = found.value;
  const { guide, origin, rights } = version;
  const mark = origin === 'result' ? markOf(guide.stored ?? guide) : result.mark;
  const { tries } = migrateResult({ mark, tries: result.tries }, guide);
  // Text that follows a link of version 1 may look like more answers.
  const code = result.atSec === null ? result.answers.slice(0, 2 * guide.stops.length) : result.answers;
  const work = readWork(guide, code, tries, result.acts);
  if (!work) return { ok: false, problem: 'the answers are cut off, or do not fit their guide.' };
  return {
    ok: true,
    value: { version, work, claims: rights ? verdictsOn(work, rights, {}) : result.claims },
  };
}
