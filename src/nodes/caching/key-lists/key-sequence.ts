/**
 * Lists of keys as books and papers print them: one after the other, in one line or wrapped, with a label, brackets,
 * arrows or a full stop. `Reference string: 7, 0, 1, …`, `⟨A B C⟩`, `7 → 0 → 1`.
 */

/** A list in this form. */
export interface Sequence {
  /** The keys of each line of the text. */
  keys: readonly (readonly string[])[];
  /** What was left out, and how the list was read, in sentences. */
  notes: readonly string[];
}

/** A key of an exercise: a small number, a letter, or both. */
const SHORT = /^(\d{1,3}|\p{L}\d{0,2})$/u;
/** The words before the keys: `Reference string:`, `ω =`. */
const LABEL = /^[^,;:=]*\p{L}[^,;:=]*(?::\s+|:$|\s=\s*|=\s|=(?=[([{<⟨]))/u;
/** Words between the keys. */
const BETWEEN = /^(and|then|[-–—|&·•]|\\\\|\\[lc]?dots|\.{3,}|…|\.)$/;
/** Short keys with a dash or a bar between them. A date has fewer. */
const JOINED = /^\|?\w{1,3}([-–|]\w{1,3}){3,}\|?$/;
const GOES_ON = /[,;，、→]$/;
/** The rule under the first row of a table in Markdown. */
const RULE = /^[-|: +]{3,}$/;

/** Tells whether a cell looks like the key of an exercise. */
export function isShort(cell: string): boolean {
  return SHORT.test(cell);
}

function wordsOf(line: string): string[] {
  const words = line
    .split(/[\s,;，、→⇒]+|-+>|=>/)
    .flatMap((word) => (JOINED.test(word) ? word.split(/[-–|]/) : word));
  return words.filter((word) => word !== '' && !BETWEEN.test(word));
}

/** @returns null when the lines are keys or the rows of a table */
export function sequenceOf(lines: readonly string[]): Sequence | null {
  const [label = ''] = LABEL.exec(lines[0]) ?? [];
  const text = [lines[0].slice(label.length), ...lines.slice(1)].join('\n').trimEnd();
  const bare = withoutBrackets(text)
    .replace(/(\.+|…)$/, '')
    .split('\n');
  const keys = bare.map((line) => (RULE.test(line) ? [] : wordsOf(line)));
  const left = label === '' ? [] : [label.trim()];
  if (lines.length > 1) {
    left.push(...dropCaptions(keys, bare));
    if (
      !isWrapped(
        bare,
        keys.filter((line) => line.length > 0),
      )
    )
      return null;
  }
  const notes = left.map((words) => `“${words.slice(0, 40)}” is not a key and was left out.`);
  if (keys.filter((line) => line.length > 0).length > 1)
    notes.push('The lines were read as one list of keys.');
  return { keys, notes };
}

function withoutBrackets(text: string): string {
  const [, before = '', inner = ''] = /^(\s*)[$([{<⟨“]+([^()[\]{}⟨⟩$“”]*?)[$)\]}>⟩”]+[.;]?$/.exec(text) ?? [];
  return inner === '' || inner.includes('<') ? text : before + inner;
}

/**
 * Takes out what stands around a row of short keys: a title above it, or a row that counts the steps, with the names
 * of both rows. @returns the words that were taken out
 */
function dropCaptions(keys: string[][], lines: readonly string[]): string[] {
  const filled = keys.flatMap((line, index) => (line.length > 0 ? [index] : []));
  const [first, second] = filled.map((index) => keys[index]);
  if (filled.length < 2 || second.length < 4 || !second.slice(1).every(isShort)) return [];
  const isSteps = first.slice(2).every((word, index) => Number(word) === Number(first[1]) + index + 1);
  if (filled.length === 2 && first.length === second.length && isSteps && Number.isNaN(Number(first[0])))
    return [first.splice(0).join(' '), ...second.splice(0, 1)];
  // The header of a table has a word for each column.
  const isTitle = !first.every(isShort) && first.length !== second.length && isShort(second[0]);
  if (!isTitle || GOES_ON.test(lines[filled[0]])) return [];
  return [first.splice(0).join(' ')];
}

/** Tells whether lines are one list that goes on from each to the next. */
function isWrapped(lines: readonly string[], keys: readonly (readonly string[])[]): boolean {
  if (keys.length === 0 || keys[0].length < 2) return false;
  const filled = lines.filter((line) => line !== '');
  const goOn = filled.slice(0, -1).every((line) => GOES_ON.test(line));
  const areShort = keys.every((line) => line.every(isShort));
  if (keys.length === 1) return true;
  if (areShort && (keys.some(({ length }) => length !== keys[0].length) ? keys[0].length > 2 : goOn))
    return true;
  // In a table whose last cell is mostly empty, all rows have as many separators.
  const signs = filled.map((line) => line.split(/[,;，、→]/).length);
  return (
    goOn && signs[0] > 2 && signs.some((count) => count !== signs[0]) && !GOES_ON.test(filled.at(-1) ?? '')
  );
}
