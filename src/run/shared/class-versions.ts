/**
 * Tells a teacher which version of an assignment each table answers. A student can edit the questions in a link, so a
 * table either has the questions of a source that the teacher knows, or says how they differ.
 */
import { describeChanges, describeQuestionChanges } from '../../scenario/formats/results/questions';
import { counted } from '../../scenario/text/wording';
import type { GuideVersion } from './guide-versions';

export interface Assignment {
  version: GuideVersion;
  /** Shared by all versions of an assignment: its title, which for a lab's guide is that of today. */
  family: string;
  /** See `questionsKey`. */
  key: string;
}

/** A version that does not come from a result: a lab's guide, or a file or link that the teacher has added. */
export interface Original extends Assignment {
  /** `homework.guide.json` */
  source: string;
}

export interface Answered extends Assignment {
  /** The name or place of each of its results. */
  senders: readonly string[];
}

export const CHECK_VERSION = 'Check that you have set this version, since a student can edit a link.';
export const UNCHECKED =
  'The assignment is taken from the students’ links, which they can edit. To check it, add your own file or link of it.';

/**
 * The title of a table, and the sentences that say which questions it answers.
 * @param all the versions that have results, the most answered first
 */
export function describeVersion(
  answered: Answered,
  all: readonly Answered[],
  originals: readonly Original[],
): { title: string; remarks: string[] } {
  const { guide, origin } = answered.version;
  const relatives = all.filter(({ family }) => family === answered.family);
  const original = originals.find(({ family }) => family === answered.family);
  const reference = original ?? relatives[0];
  const others = relatives.filter(({ key }) => key !== reference.key);
  const source = original?.source ?? `the table “${reference.version.guide.title}”`;
  if (answered.key === reference.key) {
    const senders = others.flatMap((other) => other.senders);
    const elsewhere = `${counted(senders.length, 'result answers', 'results answer')} another version than ${original?.source ?? 'this'}, in another table: ${senders.join(', ')}.`;
    const remarks = [!original && UNCHECKED, senders.length > 0 && elsewhere];
    return { title: guide.title, remarks: remarks.filter((remark) => remark !== false) };
  }
  const isOnlyRelease = origin === 'released' && relatives.length === 1;
  const changes = (isOnlyRelease ? describeQuestionChanges : describeChanges)(guide, reference.version.guide);
  const own =
    origin === 'released' ? 'an earlier release' : originals.find(({ key }) => key === answered.key)?.source;
  const remarks = [
    `These results answer another version than ${source}: ${changes.join('; ')}.`,
    own === undefined ? CHECK_VERSION : `It is that of ${own}.`,
  ];
  if (isOnlyRelease) return { title: guide.title, remarks: changes.length > 0 ? remarks : [] };
  const number = others.length > 1 ? ` ${others.indexOf(answered) + 1}` : '';
  return { title: `${reference.version.guide.title} (other version${number})`, remarks };
}
