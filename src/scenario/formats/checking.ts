/**
 * Shared parts of all checks of external data: pieces of schemas, and sentences that name the problem and its place.
 */
import * as v from 'valibot';
import { codeOf, type Path } from '../../patterns/reading/json';

export const ID_LENGTH = 40;
/** The deepest allowed nesting of external data. */
const DEPTH = 12;

/** A number in a range. JSON has no NaN, but numbers can overflow to Infinity. */
export const between = (min: number, max: number) =>
  v.pipe(
    v.number('must be a number'),
    v.finite('must be a finite number'),
    v.minValue(min, `must be at least ${min}`),
    v.maxValue(max, `must be at most ${max}`),
  );

/** A whole number in a range. */
export const wholeBetween = (min: number, max: number) =>
  v.pipe(between(min, max), v.integer('must be a whole number'));

/** A text of at most so many characters. */
export const textOf = (length: number) =>
  v.pipe(v.string('must be a text'), v.maxLength(length, `must be at most ${length} characters long`));

/**
 * An id of a node, a group, a lab, an input or a branch. Names of properties that every object has are not allowed.
 */
export const idText = idLike(/^[A-Za-z][A-Za-z0-9_-]*$/);

/** The id of a lab or an outage of which a system is a copy. */
export const originalId = idLike(/^(outages\/)?[A-Za-z][A-Za-z0-9_-]*$/);

function idLike(pattern: RegExp) {
  return v.pipe(
    textOf(ID_LENGTH),
    v.regex(pattern, 'must start with a letter and hold only letters, digits, - and _'),
    v.check((text) => !(text in {}), 'must not be a name that every object has'),
  );
}

/** The id of a lab. That of an exercise or an outage has a folder before it. */
export const labId = v.lazy((id) =>
  typeof id === 'string' && /^(code|outages)\/[\w-]{1,40}$/.test(id) ? v.string() : idText,
);

/** Value of a parameter, a knob, or an argument of an input. */
export const paramValue = v.union(
  [between(-1e15, 1e15), textOf(200), v.boolean()],
  'must be a finite number, a text or true or false',
);

/**
 * Returns the place of a part of the content in its file, in brackets, to add to a sentence: ` (line 4, column 11)`.
 */
export type Whereabouts = (path: Path) => string;

/** For content that does not come from a file. */
export const NOWHERE: Whereabouts = () => '';

/** Adds a place to a sentence, before its full stop. */
export function withPlace(sentence: string, place: string): string {
  return `${sentence.replace(/\.$/, '')}${place}.`;
}

/** The meaning of one schema issue, in a sentence: `seed of the scenario must be a number; it is "x".` */
export function describeIssue(issue: v.BaseIssue<unknown>, subject: string, whereabouts = NOWHERE): string {
  const place = whereabouts(issue.path?.map(({ key }) => key as PropertyKey) ?? []);
  const path = v.getDotPath(issue) ?? '';
  const where = path === '' ? `The ${subject}` : `${shorten(path)} of the ${subject}`;
  if (issue.type === 'strict_object' && issue.expected === 'never')
    return `${where} is not a known field${place}.`;
  if (issue.type === 'strict_object' && issue.received === 'undefined') return `${where} is missing${place}.`;
  const message = issue.message.startsWith('Invalid')
    ? `must be ${issue.expected ?? 'something else'}`
    : issue.message;
  // This check reports a length, which is not the value.
  if (issue.type === 'min_length' && issue.received === '0') return `${where} ${message}${place}.`;
  return `${where} ${message}; it is ${shorten(issue.received)}${place}.`;
}

/** The actual value, shortened to fit into a sentence. Invisible characters are shown by their numbers. */
export function shorten(text: string): string {
  const short = text.length > 60 ? `${text.slice(0, 60)}…` : text;
  return short.replace(/[\p{Cc}\p{Cf}]/gu, (sign) => `<${codeOf(sign)}>`);
}

/** A list with a limited number of items. Its items are checked only when there are not too many. */
export function listOf<T extends v.GenericSchema>(item: T, most: number, things: string) {
  return v.pipe(
    v.array(v.unknown(), 'must be a list'),
    v.maxLength(most, `must hold at most ${most} ${things}`),
    v.array(item),
  );
}

/**
 * Finds problems that no external data may have, whatever its schema: fields that would change the prototype of an
 * object, invalid numbers, and too deep nesting.
 * @returns one sentence, or null when there is no such problem
 */
export function outlawProblem(content: unknown, subject: string, whereabouts = NOWHERE): string | null {
  const found = findOutlaw(content, 0);
  if (!found) return null;
  const path = found.path.join('.');
  return `${path === '' ? `The ${subject}` : `${shorten(path)} of the ${subject}`} ${found.says}${whereabouts(found.path)}.`;
}

interface Outlaw {
  path: (string | number)[];
  says: string;
}

const PLAIN = {};

function findOutlaw(value: unknown, depth: number): Outlaw | null {
  if (typeof value === 'number')
    return Number.isFinite(value) ? null : { path: [], says: `must be a finite number; it is ${value}` };
  if (typeof value !== 'object' || value === null) return null;
  if (depth >= DEPTH) return { path: [], says: 'is nested too deep' };
  const below = (key: string | number, item: unknown): Outlaw | null => {
    const found = findOutlaw(item, depth + 1);
    found?.path.unshift(key);
    return found;
  };
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      const found = below(i, value[i]);
      if (found) return found;
    }
    return null;
  }
  for (const key of Object.keys(value)) {
    const item = (value as Record<string, unknown>)[key];
    const found =
      key in PLAIN ? { path: [], says: `has a field called ${key}, which is not allowed` } : below(key, item);
    if (found) return found;
  }
  return null;
}
