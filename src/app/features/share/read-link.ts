/** Decodes and validates links to a moment. Loaded only when the page opens such a link. */
import type { Checked } from '../../../patterns/reading/checked';
import type { Moment } from '../../../scenario/formats/links/moment';
import { END } from '../../../scenario/formats/links/moment-link';
import { unpack } from '../../../scenario/formats/unpack';
import { readShortMoment } from '../../../scenario/formats/links/read-moment-link';

/** Programs add or strip underscores at the end of a link, because Markdown uses them for emphasis. */
const UNDERSCORE = '_';
const MAX_UNDERSCORES = 3;

/** Decodes the moment in a link, or returns an error message. */
export async function readLink(lab: string, code: string): Promise<Checked<Moment>> {
  const { version, content } = await unpackCode(code);
  const checked = content.ok ? readShortMoment(lab, version, content.value) : content;
  return checked.ok ? checked : failure(`The link was not opened: ${checked.problem}`);
}

/** The version and the unchecked content of `1.<packed>.e`. */
export async function unpackCode(code: string): Promise<{ version: number; content: Checked<unknown> }> {
  const [, version = '', rest = ''] = /^(\d{1,9})\.(.*)$/s.exec(code) ?? [];
  const content =
    version === '' ? failure('its version is missing.') : await decodeFirstValid(packedCandidates(rest));
  return { version: Number(version), content };
}

/** The content of the first candidate that decodes; otherwise the error of the first candidate. */
async function decodeFirstValid([packed = '', ...others]: readonly string[]): Promise<Checked<unknown>> {
  const unpacked = await unpack(packed);
  const content = unpacked.ok ? parse(unpacked.value) : unpacked;
  if (content.ok || others.length === 0) return content;
  const other = await decodeFirstValid(others);
  return other.ok ? other : content;
}

function parse(text: string): Checked<unknown> {
  try {
    return { ok: true, value: JSON.parse(text) };
  } catch {
    return failure('its content is not JSON, so it is damaged.');
  }
}

/** Candidates for the packed text of a link that other programs may have mangled, the most probable first. */
function packedCandidates(rest: string): string[] {
  const end = rest.indexOf(END);
  // Before the end marker, any character outside the packed alphabet was inserted by another program.
  const upToMarker = end < 0 ? [] : [rest.slice(0, end).replace(/[^\w-]/g, '')];
  const unmarked = /^[\w-]*/.exec(rest)?.[0] ?? '';
  const suffixes = Array.from({ length: MAX_UNDERSCORES }, (_, i) => UNDERSCORE.repeat(i + 1));
  const longer = suffixes.map((suffix) => unmarked + suffix);
  const shorter = suffixes
    .filter((suffix) => unmarked.endsWith(suffix))
    .map((suffix) => unmarked.slice(0, -suffix.length));
  return [...upToMarker, unmarked, ...longer, ...shorter];
}

function failure(errorMessage: string): Checked<never> {
  return { ok: false, problem: errorMessage };
}
