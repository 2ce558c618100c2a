/** A lab with all its parts, for tests. A missing part is empty, so that its own test fails. */
import type { Claims, Lab } from '../../scenario/lab/types';
import { labEntries, loadLab, type LabEntry } from '../index';
import { released } from '../released';

export interface OpenedLab {
  id: string;
  card: LabEntry;
  lab: Lab;
  claims: Claims;
  story: string;
}

/** All labs, or those that `FAULTLINE_LABS=raft,saga` names. */
export const testedLabs = labEntries.filter(
  ({ id }) => process.env.FAULTLINE_LABS?.split(',').includes(id) ?? true,
);

/** The labs that have been in a release. A new lab needs no entry outside its folder until then. */
export const releasedLabIds = labEntries
  .map(({ id }) => id)
  .filter((id) => Object.keys(released).some((path) => path.startsWith(`./${id}/`)));

const stories = import.meta.glob<string>('../*/story.md', { query: '?raw', import: 'default' });
const claims = import.meta.glob<Claims>('../*/claims.ts', { import: 'claims' });

/** Opens a lab. @throws Error when there is no lab with this id, or it has no `lab.ts` */
export async function openLab(id: string): Promise<OpenedLab> {
  const card = labEntries.find((entry) => entry.id === id);
  const lab = await loadLab(id);
  if (!card || lab === null) throw new Error(`There is no lab called ${id}.`);
  const [claimsFile, storyFile] = [`../${id}/claims.ts`, `../${id}/story.md`];
  return {
    id,
    card,
    lab,
    claims: Object.hasOwn(claims, claimsFile) ? await claims[claimsFile]() : {},
    story: Object.hasOwn(stories, storyFile) ? await stories[storyFile]() : '',
  };
}
