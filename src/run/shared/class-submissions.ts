/** Groups the results of guides by the questions that they answer, and detects duplicates. */
import { guideIds } from '../../labs/guides';
import type { Guide } from '../../scenario/formats/guides/guide';
import type { GuideLab } from '../../scenario/formats/guides/guide-goal';
import type { Handed } from '../../scenario/formats/results/class-table';
import { oneLine } from '../../scenario/formats/results/guide-result';
import { moveAnswers, questionsKey, type Answers } from '../../scenario/formats/results/questions';
import type { FoundLink } from '../../scenario/formats/results/result-links';
import { describeVersion, type Assignment, type Original } from './class-versions';
import { loadLabGuide, type GuideVersion, type SentResult } from './guide-versions';
import { isOfOtherEngine, labAtRevision, labNamedIn, OTHER_VERSION } from './saved-moment';

/** All results for one version of a guide, not yet graded. */
export interface GuideSubmissions {
  lab: GuideLab;
  guide: Guide;
  /** The students' submissions, without duplicates. */
  handed: Handed[];
  /** The student's name from each duplicate submission. */
  copies: string[];
  /** Which questions these results answer, if that is in doubt. */
  remarks: string[];
}

/** A guide in a file, or in a link without a result. */
export type SuppliedGuide = Pick<Original, 'version' | 'source'>;

type Group = Assignment & Pick<GuideSubmissions, 'lab' | 'handed' | 'copies'>;
type PlacedLink = FoundLink & { source: unknown; place: string };

function assignmentOf(version: GuideVersion, title = version.guide.title): Assignment {
  const family = oneLine(title).normalize('NFKC').toLowerCase();
  return { version, family, key: `${family}\n${questionsKey(version.guide)}` };
}

const originalOf = ({ version, source }: SuppliedGuide): Original => ({ ...assignmentOf(version), source });

export class SubmissionGrouper {
  private readonly files: readonly Original[];
  private readonly links: readonly Original[];
  private readonly notes: string[];
  /** Today's guides of the labs that results name. */
  private readonly labGuides = new Map<string, Original[]>();
  private readonly groups = new Map<string, Group>();
  /** The most recent link for each distinct result. */
  private readonly latestLinks = new Map<string, PlacedLink>();

  /** @param notes gets a sentence for each guide whose runs may differ */
  constructor(files: readonly SuppliedGuide[], links: readonly SuppliedGuide[], notes: string[]) {
    this.files = files.map(originalOf);
    this.links = links.map(originalOf);
    this.notes = notes;
  }

  /**
   * @param code what follows `/r/` in its link
   * @returns why the result is unusable, or null
   */
  async add(
    link: PlacedLink,
    { name, atSec }: SentResult,
    { version, ...answers }: Answers & { version: GuideVersion },
    code: string,
  ): Promise<string | null> {
    const group = await this.groupOf(version);
    if (!group) return `there is no lab called ${version.guide.lab}.`;
    const key = `${version.guide.lab} ${version.mark} ${code}`;
    const before = this.latestLinks.get(key);
    this.latestLinks.set(key, link);
    // Anonymous results with the same answers have the same link, so a repeat is not always a duplicate.
    const isAdjacent = before !== undefined && before.source === link.source && link.line <= before.lastLine;
    if (before && (atSec !== null || link.isQuoted || before.isQuoted || isAdjacent)) group.copies.push(name);
    else
      group.handed.push({
        name,
        atSec,
        ...moveAnswers(answers, version.guide, group.version.guide),
        mayDiffer: !answers.claims && isOfOtherEngine(version.guide),
        place: link.place,
        path: version.path && `${version.path}/r/${code}`,
      });
    return null;
  }

  /** The most answered first. */
  piles(): GuideSubmissions[] {
    const all = [...this.groups.values()]
      .map((group) => ({ ...group, senders: group.handed.map(({ name, place }) => name || place) }))
      .toSorted((a, b) => b.handed.length - a.handed.length);
    return all.map((group) => {
      const { version, lab, handed, copies } = group;
      const { title, remarks } = describeVersion(group, all, this.originals());
      const guide = { id: version.mark, title, stops: version.guide.stops };
      return { lab, guide, handed, copies, remarks: remarks.map(oneLine) };
    });
  }

  /** The most trusted first: a student can also send a link without a result. */
  private originals(): Original[] {
    return [...this.files, ...[...this.labGuides.values()].flat(), ...this.links];
  }

  private async guidesOfLab(labId: string): Promise<Original[]> {
    const known = this.labGuides.get(labId);
    if (known) return known;
    const versions = await Promise.all(guideIds(labId).map((id) => loadLabGuide(labId, id)));
    const originals = versions.flatMap((version) =>
      version ? [originalOf({ version, source: `this lab’s ${version.id} of today` })] : [],
    );
    this.labGuides.set(labId, originals);
    return originals;
  }

  private async groupOf(answered: GuideVersion): Promise<Group | null> {
    const today = (await this.guidesOfLab(answered.guide.lab)).find(
      ({ version }) => version.id === answered.id,
    );
    const assignment = assignmentOf(answered, today?.version.guide.title);
    const known = this.groups.get(assignment.key);
    if (known) return known;
    const version = this.originals().find(({ key }) => key === assignment.key)?.version ?? answered;
    const { guide } = version;
    const currentLab = await labNamedIn(guide);
    if (!currentLab) return null;
    const originalLab = await labAtRevision(guide, currentLab);
    if (!originalLab || (answered.id === null && isOfOtherEngine(answered.guide)))
      this.notes.push(`“${oneLine(guide.title)}”: ${OTHER_VERSION}`);
    const { scenario, invariants, knobs } = originalLab ?? currentLab;
    const group = { ...assignment, version, lab: { scenario, invariants, knobs }, handed: [], copies: [] };
    this.groups.set(assignment.key, group);
    return group;
  }
}
