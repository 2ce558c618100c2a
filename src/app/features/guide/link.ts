/** Encodes and decodes links to user-made guides: `#/raft/g/1.<packed>.e`. */
import type { Checked } from '../../../patterns/reading/checked';
import {
  checkGuide,
  GUIDE_VERSION,
  writeGuide,
  type OwnGuide,
} from '../../../scenario/formats/guides/guide-file';
import { END } from '../../../scenario/formats/links/moment-link';
import { pack } from '../../../scenario/formats/pack';
import { unpackCode } from '../share/read-link';

/** The path of a guide; null when it has a scenario of its own, which only files carry. */
export async function ownGuidePath(guide: OwnGuide): Promise<string | null> {
  if (guide.scenario) return null;
  return `/${guide.lab}/g/${GUIDE_VERSION}.${await pack(JSON.stringify(writeGuide(guide)))}${END}`;
}

export function linkTo(path: string): string {
  return `${location.href.replace(/#.*$/s, '')}#${path}`;
}

/** Reads what follows `/g/`. The result is the guide, or one sentence about the problem. */
export async function readGuideLink(lab: string, encoded: string): Promise<Checked<OwnGuide>> {
  const reject = (why: string): Checked<never> => ({
    ok: false,
    problem: `The link was not opened: ${why}`,
  });
  const { version, content } = await unpackCode(encoded);
  if (version > GUIDE_VERSION) return reject('a newer version of Faultline has made it.');
  const checked = content.ok ? checkGuide(content.value) : content;
  if (!checked.ok) return reject(checked.problem);
  if (checked.value.lab !== lab) return reject(`its guide belongs to the lab ${checked.value.lab}.`);
  return checked.value.scenario ? reject('only a file can bring a scenario of its own.') : checked;
}
