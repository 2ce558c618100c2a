/** Encodes and decodes links to user-made guides: `#/raft/g/1.<packed>.e`. */
import type { Checked } from '../../../patterns/reading/checked';
import { checkGuide, GUIDE_VERSION, writeGuide, type OwnGuide } from '../../../scenario/guide-file';
import { END } from '../../../scenario/moment-link';
import { pack } from '../../../scenario/pack';
import { unpackCode } from '../share/read-link';

/** The path of a guide; null when it has a scenario of its own, which only files carry. */
export async function ownGuidePath(own: OwnGuide): Promise<string | null> {
  if (own.scenario) return null;
  return `/${own.lab}/g/${GUIDE_VERSION}.${await pack(JSON.stringify(writeGuide(own)))}${END}`;
}

export function linkTo(path: string): string {
  return `${location.href.replace(/#.*$/s, '')}#${path}`;
}

/** Reads what follows `/g/`. The result is the guide, or one sentence about the problem. */
export async function readGuideLink(lab: string, code: string): Promise<Checked<OwnGuide>> {
  const rejected = (why: string): Checked<never> => ({
    ok: false,
    problem: `The link was not opened: ${why}`,
  });
  const { version, content } = await unpackCode(code);
  if (version > GUIDE_VERSION) return rejected('a newer version of Faultline has made it.');
  const checked = content.ok ? checkGuide(content.value) : content;
  if (!checked.ok) return rejected(checked.problem);
  if (checked.value.lab !== lab) return rejected(`its guide belongs to the lab ${checked.value.lab}.`);
  return checked.value.scenario ? rejected('only a file can bring a scenario of its own.') : checked;
}
