/**
 * Parses the fragment of the page's URL. It repairs links that chat, mail and document programs have escaped, broken
 * into lines, or joined with other text. Pure.
 */

/** An address may be escaped several times: `%252F`. */
const ESCAPED_TIMES = 5;

/**
 * Invisible characters, and characters that Markdown and mail put into long words: a backslash, an equals sign at the
 * end of a line.
 */
const UNSEEN = /[\s\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800\\=]/gu;

/** Characters that programs replace by their HTML names: invisible ones, and the `&` with which the names begin. */
const NAMED = new Map([
  ['amp', '&'],
  ...['nbsp', 'shy', 'zwj', 'zwnj', 'ZeroWidthSpace'].map((name) => [name, ''] as const),
]);

/** The path segments after the lab that choose a display mode and its options: `/embed/dark/paused`. */
const FORM = /^\/(?:stage|interview|embed(?:\/(?:dark|light|paused|locked|beats|speed-[\d.]+))*)(?![\w-])/;

/** The path in the fragment of an address, such as `/raft/m/1.abc`. Other text of a sentence may follow it. */
export function pathOf(fragment: string): string {
  const [lab, rest] = partsOf(fragment);
  return `/${lab}${rest.replace(FORM, '')}`;
}

/** The display mode with its options, such as `embed`, `dark`; empty for the normal page. */
export function formOf(fragment: string): string[] {
  return FORM.exec(partsOf(fragment)[1])?.[0].slice(1).split('/') ?? [];
}

/** The same URL with another display mode. */
export function withForm(address: string, form: readonly string[]): string {
  const at = address.indexOf('#');
  const [lab, rest] = partsOf(address.slice(at));
  return `${address.slice(0, at)}#/${[lab, ...form].join('/')}${rest.replace(FORM, '')}`;
}

function partsOf(fragment: string): [lab: string, rest: string] {
  const [, lab = '', rest = ''] = /^#?\/*((?:(?:code|outages)\/)?[\w-]*)(\/.*)?/s.exec(plain(fragment)) ?? [];
  return [lab, rest];
}

function plain(text: string): string {
  let before = text.replace(UNSEEN, '');
  for (let times = 0; times < ESCAPED_TIMES; times++) {
    const after = unescaped(before).replace(UNSEEN, '');
    if (after === before) break;
    before = after;
  }
  return before;
}

function unescaped(text: string): string {
  return text
    .replace(/(?:%[0-9a-f]{2})+/gi, (bytes) => {
      const codes = bytes.slice(1).split('%');
      return new TextDecoder().decode(Uint8Array.from(codes, (code) => parseInt(code, 16)));
    })
    .replace(/&#(?:(\d{1,7})|x([0-9a-f]{1,6}));/gi, (_, decimal?: string, hex = '') => {
      const code = decimal === undefined ? parseInt(hex as string, 16) : Number(decimal);
      return code <= 0x10ffff ? String.fromCodePoint(code) : '';
    })
    .replace(/&(\w+);/g, (one, name: string) => NAMED.get(name) ?? one);
}
