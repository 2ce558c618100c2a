/** The guides of all labs, found by their files. Each is loaded when it is opened. */
import type { Guide } from '../scenario/formats/guides/guide';
import type { OwnGuide } from '../scenario/formats/guides/guide-file';
import type { Rights } from '../scenario/formats/guides/guide-goal';
import type { Talk } from '../scenario/formats/talks/talk';

const files = import.meta.glob<Guide>(['./*/guide.ts', './*/talk.ts', './outages/*/guide.ts'], {
  import: 'guide',
});

/** The file of each guide that a lab may have, by the id of the guide. */
const FILES = new Map([
  ['tour', 'guide.ts'],
  ['talk', 'talk.ts'],
]);

function pathOf(labId: string, id: string): string {
  return `./${labId}/${FILES.get(id) ?? ''}`;
}

/** Ids of the guides of a lab. */
export function guideIds(labId: string): string[] {
  return [...FILES.keys()].filter((id) => Object.hasOwn(files, pathOf(labId, id)));
}

/** Loads a guide; null when the lab has none with this id. */
export function loadGuide(labId: string, id: string): Promise<Guide> | null {
  return guideIds(labId).includes(id) ? files[pathOf(labId, id)]() : null;
}

/**
 * By `<lab>/<guide>/<mark>`: the guides up to release 1.2, with the right answers that those releases gave. It never
 * changes, since later results carry their questions.
 */
type ReleasedGuides = Readonly<Record<string, Omit<OwnGuide, 'lab' | 'scenario'> & { rights: Rights }>>;

export const loadReleasedGuides = import.meta.glob<ReleasedGuides>('./released-guides.json', {
  import: 'default',
})['./released-guides.json'];

const talks = import.meta.glob<Talk>(['./talks/*.ts', '!**/*.test.ts'], { import: 'talk' });

/** Loads a ready-made talk across labs; null when there is none with this id. */
export function loadTalk(id: string): Promise<Talk> | null {
  const path = `./talks/${id}.ts`;
  return Object.hasOwn(talks, path) ? talks[path]() : null;
}
