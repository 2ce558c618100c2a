/** What the numbers and the ends of similar labels say: whether they number the instances of one thing, or name different things. */
import { plainWords, termsIn } from './words';

/** A host's address or port. */
const ADDRESS = /(?:\b\d+\.\d+\.\d+\.\d+|(?::|\bport:?) ?\d{2,5})/gi;
const LEVEL = 'version|tier|level|layer|stage|step|phase|priority';
/** A small number or a zone such as 1a. One with a unit (4k), a version (v2, 1.5) or a level (L2, tier 1) is none. */
const INDEX = new RegExp(String.raw`(?<![\d.]|(?:\b|_)[vlp]|(?:${LEVEL})[\s_-]?)0*\d{1,2}[a-c]?`);
/** An index inside a name: "Worker 1 GPU", "1st replica", "Worker N GPU" or "web01prod". */
const INNER_INDEX = new RegExp(
  String.raw`(?:(${INDEX.source}|\bn)(?:st|nd|rd|th)?(?![\p{L}\d]|[.,]\d)|(?<=\p{L})(${INDEX.source.replace('[a-c]?', '')})(?=\p{L}))`,
  'giu',
);
/** What makes a measure of the number before it, as in "2 GB cache". */
const UNIT =
  /^[\s_-]?(?:%|(?:[dhkmpsx]|[kmgtpnµ]i?[bhstx]|[kmg]bps|(?:sec(?:ond)?|min(?:ute)?|hour|day|week|month|year|bit|byte|core)s?)(?![a-z]))/i;
/** An ordinal that names a level, as in "2nd level cache", or a count that begins a phrase, as in "(2 threads)". */
const NO_INDEX = new RegExp(
  String.raw`(?<=\d(?:st|nd|rd|th)[\s_-](?=${LEVEL}))|(?<=(?:^|[(,] ?)\d+ (?=\p{L}+[^\P{L}isu]s\b))`,
  'iuy',
);
const WORD =
  /(?<=[\s#(_-])(?:(?<!\b\d+ )[a-z]|east|west|north|south|eu|us|asia|az|task|instance|node|pod|zone|region|blue|green|active|primary|standby|replica)/;
/** What tells equal boxes apart. */
const MARK = new RegExp(`[\\s#(_-]{0,3}(?:${ADDRESS.source}|${INDEX.source}|${WORD.source})\\)?$`, 'i');
const INSTANCE = /\b(?:instance|replica|standby|pod|az|zone)\d*\b/i;

/** As S3 and EC2. Other software does not count, since "DB2" beside "DB" is a second database. */
function endsInProduct(text: string): boolean {
  const { word, hosting, strength } = termsIn(text).at(-1) ?? {};
  return (
    word === /\b[a-z]+\d+$/.exec(text.toLowerCase())?.[0] && (hosting !== undefined || strength === 'host')
  );
}

/**
 * A label without its marks; empty if it has nothing else.
 * @param isNumbered its number only counts, even if it completes the name of a product
 */
export function withoutMarks(label: string, isNumbered = false): string {
  let stem = label.slice(0, 80);
  while (MARK.test(stem) && (isNumbered || !endsInProduct(stem))) stem = stem.replace(MARK, '');
  return stem;
}

/** A label whose inner number has moved to the end of its name, where it is a mark like any other. */
export interface Renumbered {
  label: string;
  /** The number follows a word that is no component, and may count something else, as in "Tenant 1 API". */
  isDoubtful: boolean;
}

interface Name {
  label: string;
  /** Its number only counts, even if it completes the name of a product. */
  isNumbered: boolean;
}

/** One reading for each index inside a name. `rest` is equal for names that differ in nothing but that index. */
function readingsOf({ label, isNumbered }: Name): (Renumbered & { rest: string; index: string })[] {
  const stem = withoutMarks(label, isNumbered);
  const marks = label.slice(stem.length);
  return [...stem.matchAll(INNER_INDEX)].flatMap((found) => {
    const [index, end] = [found.at(1) ?? found[2], found.index + found[0].length];
    const [before, after] = [stem.slice(0, found.index), stem.slice(end)];
    NO_INDEX.lastIndex = end + 1;
    if (UNIT.test(after) || NO_INDEX.test(stem) || (!isNumbered && endsInProduct(before + index))) return [];
    const name = withoutGap(before, after);
    const lastWord = /\p{L}+(?=\P{L}*$)/u.exec(before)?.[0];
    return {
      label:
        name === '' ? `${marks.trim()} #${index}` : `${name} #${index}${marks.replace(/^[\s_-]*(?=.)/, '-')}`,
      isDoubtful: lastWord !== undefined && !INSTANCE.test(lastWord) && termsIn(lastWord).length === 0,
      rest: JSON.stringify([plainWords(name), marks.replace(ADDRESS, '').match(/\d+/g)]),
      index,
    };
  });
}

/** The parts of a name around its number, without the number's own signs and brackets. */
function withoutGap(before: string, after: string): string {
  const joined = `${before.replace(/#$/, '')}\n${after}`.replace(/\(\n\)|\[\n\]/, '\n');
  return joined.replace(/^\n[\s.:)_-]*|[\s_-]*\n(?:\s*(?:of|\/)\s*$|(?=[\s_.,:)-]|$))|\n[\s_-]*/, '').trim();
}

/**
 * Moves a number inside a name to its end, if another name differs in that number alone. Names that already differ at
 * their ends stay as they are: "Rack 1 server 1" and "Rack 1 server 2" are a group, and rack 2 has its own.
 */
export function renumber(names: readonly Name[]): (Renumbered | undefined)[] {
  const stems = names.map(({ label, isNumbered }) => withoutMarks(label, isNumbered));
  const readings = names.map((name, i) =>
    names.some(({ label }, other) => stems[other] === stems[i] && label !== name.label)
      ? []
      : readingsOf(name),
  );
  const all = readings.flat();
  return readings.map((own) =>
    own.findLast(({ rest, index }) => all.some((other) => other.rest === rest && other.index !== index)),
  );
}

/** The place of a mark in a series: 2 for "2" and for "B". A label without a mark is the first, and "N" stands for any. */
function ordinalOf(mark: string): number {
  const last = /(?:\d+|(?<![a-z])[a-z])(?=\W*$)/i.exec(mark)?.[0].toLowerCase() ?? /\d+/.exec(mark)?.[0];
  if (last === undefined) return /\w/.test(mark) ? NaN : 1;
  return last === 'n' ? 1 : /\d/.test(last) ? Number(last) : parseInt(last, 36) - 9;
}

/**
 * How well the labels of equally named boxes show that these are instances of one component.
 * @param isBalanced a load balancer leads to all of them
 */
export function weighInstances(
  names: readonly { label: string; stem: string }[],
  isBalanced: boolean,
): 'stated' | 'guessed' | 'none' {
  const labels = names.map(({ label }) => label);
  const marks = names.map(({ label, stem }) => label.slice(stem.length).replace(ADDRESS, ''));
  const numbers = marks.flatMap((mark) => /\d+/.exec(mark)?.[0] ?? []).map(Number);
  if (Math.max(...numbers) - Math.min(...numbers) >= labels.length) return 'none';
  const isSeries = [...numbers, ...marks.map(ordinalOf)].every((place) => place <= labels.length);
  const isCalledSo = labels.some((label) => INSTANCE.test(label));
  if (!isBalanced && !isCalledSo) return isSeries ? 'guessed' : 'none';
  return isSeries && (isCalledSo || numbers.length > 0) ? 'stated' : 'guessed';
}
