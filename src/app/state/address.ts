/**
 * Parses the fragment of the page's URL. It repairs links that chat, mail and document programs have escaped, broken
 * into lines, or joined with other text. Pure.
 */
import { unescapeLink } from '../../scenario/formats/links/unescape';
import { COMPARE_PATH } from '../../scenario/lab/compare-pattern';

/**
 * Invisible characters, and characters that Markdown and mail put into long words: a backslash, an equals sign at the
 * end of a line.
 */
const IGNORED_CHARS = /[\s\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800\\=]/gu;

/** The path segments after the lab that choose a display mode and its options: `/embed/dark/paused`. */
const DISPLAY_MODE = new RegExp(
  String.raw`^/(?:stage|interview|${COMPARE_PATH}|embed(?:/(?:dark|light|paused|locked|beats|code|${COMPARE_PATH}|speed-[\d.,]+))*)(?![\w-])`,
);

/** The path in the fragment of an address, such as `/raft/m/1.abc`. Other text of a sentence may follow it. */
export function pathOf(fragment: string): string {
  const [lab, rest] = splitFragment(fragment);
  return `/${lab}${rest.replace(DISPLAY_MODE, '')}`;
}

/** The display mode with its options, such as `embed`, `dark`; empty for the normal page. */
export function displayModeOf(fragment: string): string[] {
  return DISPLAY_MODE.exec(splitFragment(fragment)[1])?.[0].slice(1).split('/') ?? [];
}

/** The same URL with another display mode. */
export function withDisplayMode(address: string, mode: readonly string[]): string {
  const at = address.indexOf('#');
  const [lab, rest] = splitFragment(address.slice(at));
  return `${address.slice(0, at)}#/${[lab, ...mode].join('/')}${rest.replace(DISPLAY_MODE, '')}`;
}

function splitFragment(fragment: string): [lab: string, rest: string] {
  const [, lab = '', rest = ''] =
    /^#?\/*((?:(?:code|outages)\/)?[\w-]*)(\/.*)?/s.exec(unescapeLink(fragment, IGNORED_CHARS)) ?? [];
  return [lab, rest];
}

/** Tells whether the fragment is that of a talk across labs. */
export function isTalkAddress(fragment: string): boolean {
  return splitFragment(fragment)[0] === 'talk';
}

/** The path of a lab, or of one of its variants. */
export function labPath(labId: string, variantId?: string): string {
  return variantId === undefined ? `/${labId}` : `/${labId}/variant/${variantId}`;
}

export function isChallengePath(path: string): boolean {
  return path.startsWith('/challenges/');
}
