/** Links to a moment: `#/raft/m/1.<packed>.e`. */
import type { Checked } from '../../../patterns/reading/checked';
import type { Moment } from '../../../scenario/moment';
import { addressOf, END, readShortMoment, shortMoment } from '../../../scenario/moment-link';
import { pack, unpack } from '../../../scenario/pack';
import { pathOf } from '../../state/address';

/** Many programs cut longer links. */
export const LINK_CHARS = 2_000;

/**
 * A mark that protects the end of a link. Programs remove some characters there or add others: Markdown uses such lines
 * for emphasis.
 */
const EDGE = '_';
const EDGES = 3;

/** The link to a moment of a lab, for this address of the page. */
export async function linkOf(moment: Moment, page: string): Promise<string> {
  return addressOf(page, moment.lab, await pack(shortMoment(moment)));
}

/** The packed moment in the fragment of an address; null when there is none for this lab. */
export function codeOf(fragment: string, lab: string): string | null {
  const [path, start] = [pathOf(fragment), `/${lab}/m/`];
  return path.startsWith(start) ? path.slice(start.length) : null;
}

/** Reads the moment of a link. The result is the moment, or one sentence about the error and its position. */
export async function readLink(lab: string, code: string): Promise<Checked<Moment>> {
  const { version, content } = await unpackCode(code);
  const checked = content.ok ? readShortMoment(lab, version, content.value) : content;
  return checked.ok ? checked : problem(`The link was not opened: ${checked.problem}`);
}

/** The version and the unchecked content of `1.<packed>.e`. */
export async function unpackCode(code: string): Promise<{ version: number; content: Checked<unknown> }> {
  const [, version = '', rest = ''] = /^(\d{1,9})\.(.*)$/s.exec(code) ?? [];
  const content = version === '' ? problem('its version is missing.') : await contentOf(packings(rest));
  return { version: Number(version), content };
}

/** The content of the first valid text among some packed ones; otherwise the problem with the first. */
async function contentOf([packed = '', ...others]: readonly string[]): Promise<Checked<unknown>> {
  const unpacked = await unpack(packed);
  const content = unpacked.ok ? parse(unpacked.value) : unpacked;
  if (content.ok || others.length === 0) return content;
  const other = await contentOf(others);
  return other.ok ? other : content;
}

function parse(text: string): Checked<unknown> {
  try {
    return { ok: true, value: JSON.parse(text) };
  } catch {
    return problem('its content is not JSON, so it is damaged.');
  }
}

/** The possible packed texts of a link, the most probable first. */
function packings(rest: string): string[] {
  const end = rest.indexOf(END);
  // Characters between the two marks that cannot be part of the packed text were added by other programs.
  const marked = end < 0 ? [] : [rest.slice(0, end).replace(/[^\w-]/g, '')];
  const bare = /^[\w-]*/.exec(rest)?.[0] ?? '';
  const edges = Array.from({ length: EDGES }, (_, i) => EDGE.repeat(i + 1));
  const longer = edges.map((edge) => bare + edge);
  const shorter = edges.filter((edge) => bare.endsWith(edge)).map((edge) => bare.slice(0, -edge.length));
  return [...marked, bare, ...longer, ...shorter];
}

function problem(what: string): Checked<never> {
  return { ok: false, problem: what };
}
