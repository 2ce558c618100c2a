/**
 * Reads JSON as people write it. Comments, a comma after the last item, and the fence of a copied code block are
 * ignored. All other errors are refused, with their place and cause. Duplicate fields are errors too, because one of
 * them would be lost without a message.
 */
import type { Checked } from './checked';
import { placeIn } from './text';

/** The path of a part of some content: names of fields and indexes of lists. */
export type Path = readonly PropertyKey[];

export interface Json {
  value: unknown;
  /** The place of a part of the value in the text, or of the nearest part around it: `line 3, column 14`. */
  placeOf: (path: Path) => string;
}

/** Deeper nesting would exhaust the stack. Valid files are far below this limit. */
const DEPTH = 500;
/** White space, comments, and invisible characters, which are often part of copied text. */
const BETWEEN = /(?:\s|[\u00AD\u200B-\u200F\u202A-\u202E\u2060-\u2069]|(?:\/\/|#)[^\r\n]*|\/\*[^]*?\*\/)+/y;
/** The characters of a text up to its end, or up to an invalid character. */
const INSIDE = /"[ !#-[\]-\uFFFF]*(?:\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})[ !#-[\]-\uFFFF]*)*/y;
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** A number, a word, or any other characters in their place. */
const WORD = /[^\s,:;{}[\]"/#\u200B-\u200F\u2060]+/y;
const SEEN = /"[^"\r\n]*"?|[^\s,:;{}[\]"/#]+|[^]/y;
const WORDS: Readonly<Record<string, unknown>> = { true: true, false: false, null: null };
/** Characters that word processors and some keyboards write instead of a straight quote. */
const CURLY = /[\u201C-\u201F\u00AB\u00BB\u2033\u300C-\u300F\uFF02]/;
const SINGLE = /['\u2018-\u201B\u2032`´\uFF07]/;

class Refusal extends Error {
  readonly at: number;
  constructor(at: number, says: string) {
    super(says);
    this.at = at;
  }
}

/** Reads a text. The result is its value, or the problem and its place, as part of a sentence. */
export function readJson(text: string): Checked<Json> {
  const reader = new Reader(text);
  try {
    const value = reader.whole();
    return { ok: true, value: { value, placeOf: (path) => placeIn(text, reader.placeOf(value, path)) } };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { ok: false, problem: `${placeIn(text, error.at)}: ${error.message}` };
  }
}

class Reader {
  private readonly text: string;
  private at = 0;
  /** The position of each part of objects and lists. */
  private readonly places = new WeakMap<object, Map<PropertyKey, number>>();
  /** Positions of the open brackets. */
  private readonly open: number[] = [];
  /** Position of the last text. */
  private last = -1;

  constructor(text: string) {
    this.text = text;
  }

  whole(): unknown {
    this.passOver(/\s*```.*/y);
    const value = this.value();
    this.passOver(/\s*```/y);
    this.pass();
    if (this.at < this.text.length) this.refuse(`${this.seen()} stands behind the end of the data`);
    return value;
  }

  placeOf(value: unknown, path: Path): number {
    let at = this.text.search(/\S/);
    let here = value;
    for (const step of path) {
      const next = typeof here === 'object' && here !== null ? this.places.get(here)?.get(step) : undefined;
      if (next === undefined) break;
      at = next;
      here = (here as Record<PropertyKey, unknown>)[step];
    }
    return at;
  }

  private refuse(says: string, at = this.at): never {
    throw new Refusal(at, says);
  }

  private passOver(pattern: RegExp): void {
    pattern.lastIndex = this.at;
    if (pattern.test(this.text)) this.at = pattern.lastIndex;
  }

  /** Skips the characters between two parts. @returns the next character, or an empty text at the end */
  private pass(): string {
    this.passOver(BETWEEN);
    if (this.text.startsWith('/*', this.at)) this.refuse('the comment that begins there has no end (*/)');
    return this.text.charAt(this.at);
  }

  /** The text at the current position, in words. */
  private seen(): string {
    SEEN.lastIndex = this.at;
    const word = SEEN.exec(this.text)?.[0] ?? '';
    return word.length > 20 ? `${word.slice(0, 20)}…` : word;
  }

  private value(): unknown {
    const sign = this.pass();
    if (sign === '{' || sign === '[') {
      if (this.open.length >= DEPTH) this.refuse('it is nested too deep');
      this.open.push(this.at++);
      const value = sign === '{' ? this.object() : this.list();
      this.open.pop();
      return value;
    }
    if (sign === '"') return this.string();
    WORD.lastIndex = this.at;
    const word = WORD.exec(this.text)?.[0] ?? '';
    const isWord = Object.hasOwn(WORDS, word);
    if (!isWord && !NUMBER.test(word)) this.refuseValue(word);
    this.at += word.length;
    return isWord ? WORDS[word] : Number(word);
  }

  private object(): Record<string, unknown> {
    const fields: Record<string, unknown> = {};
    const places = new Map<PropertyKey, number>();
    this.places.set(fields, places);
    while (this.pass() !== '}') {
      const { at } = this;
      const name = this.name();
      const before = places.get(name);
      if (before !== undefined)
        this.refuse(`the field ${name} is there twice, first in ${placeIn(this.text, before)}`, at);
      places.set(name, at);
      if (this.pass() !== ':') this.refuseInstead('a colon (:)');
      this.at++;
      // Defined as a property, so that a field called __proto__ does not change the prototype.
      const value = { value: this.value(), enumerable: true, configurable: true, writable: true };
      Object.defineProperty(fields, name, value);
      this.endItem('}');
    }
    this.at++;
    return fields;
  }

  private list(): unknown[] {
    const items: unknown[] = [];
    const places = new Map<PropertyKey, number>();
    this.places.set(items, places);
    while (this.pass() !== ']') {
      places.set(items.length, this.at);
      items.push(this.value());
      this.endItem(']');
    }
    this.at++;
    return items;
  }

  /** Reads the end of an item: a comma, or the closing bracket. */
  private endItem(end: string): void {
    const sign = this.pass();
    if (sign === ',') this.at++;
    else if (sign !== end) this.refuseInstead(`a comma or ${end}`);
  }

  private name(): string {
    const sign = this.pass();
    if (sign === '"') return this.string();
    if (/\d,\d/.test(this.text.slice(this.at - 2, this.at + 1)))
      this.refuse('a number is written with a point, not with a comma');
    if (/[\w$]/.test(sign)) this.refuse(`the field ${this.seen()} needs quotes: "${this.seen()}"`);
    return this.refuseInstead('the name of a field');
  }

  private string(): string {
    const from = this.at;
    INSIDE.lastIndex = from;
    INSIDE.test(this.text);
    const to = INSIDE.lastIndex;
    if (this.text.charAt(to) !== '"') this.refuseInside(from, to);
    this.at = to + 1;
    this.last = from;
    const inside = this.text.slice(from + 1, to);
    return inside.includes('\\') ? (JSON.parse(`"${inside}"`) as string) : inside;
  }

  /** Reports why a text that begins at one place cannot continue at another. */
  private refuseInside(from: number, at: number): never {
    const sign = this.text.charAt(at);
    if (sign === '\\') this.refuse('a backslash in a text is written twice (\\\\)', at);
    if (sign === '\t') this.refuse('a tab in a text is written \\t', at);
    if (sign === '' || /[\r\n]/.test(sign)) {
      this.refuseCurly(from, at);
      this.refuse('the text that begins there has no end (") on its line', from);
    }
    this.refuse(`a text holds a sign that nobody sees (${codeOf(sign)})`, at);
  }

  private refuseValue(word: string): never {
    if (/^[-+]?(NaN|Infinity)$/.test(word)) this.refuse(`${word} is no number that JSON has`);
    if (/^(None|undefined|nil)$/.test(word)) this.refuse(`${word} is written null`);
    if (/^(true|false|null)$/i.test(word)) this.refuse(`${word} is written ${word.toLowerCase()}`);
    if (/^[-+.]?\d/.test(word)) this.refuse(`${this.seen()} is no number, and a text needs quotes`);
    if (/^\w/.test(word)) this.refuse(`the text ${this.seen()} needs quotes: "${this.seen()}"`);
    return this.refuseInstead('a value');
  }

  /** Reports the actual text at this place, and the expected one. */
  private refuseInstead(wanted: string): never {
    const sign = this.text.charAt(this.at);
    if (CURLY.test(sign)) this.refuseCurly(this.at, this.at + 1);
    if (SINGLE.test(sign)) this.refuse(`a single quote (${sign}) stands where a double one (") belongs`);
    // The last text should have ended at a curly quote, but contains the following characters too.
    if (this.last >= 0) this.refuseCurly(this.last, this.at);
    const last = this.open.at(-1);
    if (sign !== '') this.refuse(`${this.seen()} stands where ${wanted} belongs`);
    if (last === undefined) this.refuse('it is empty');
    return this.refuse(
      `it is cut off: the ${this.text.charAt(last)} of ${placeIn(this.text, last)} is still open`,
    );
  }

  /** Reports a curly quote between two places, if there is one. */
  private refuseCurly(from: number, to: number): void {
    const at = this.text.slice(from, to).search(CURLY);
    if (at < 0) return;
    const sign = this.text.charAt(from + at);
    this.refuse(`a curly quote (${sign}) stands where a straight one (") belongs`, from + at);
  }
}

/** The number of a character in the notation of Unicode: `U+200B`. */
export function codeOf(sign: string): string {
  return `U+${(sign.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
}
