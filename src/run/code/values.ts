/** Writes the values of a shown function briefly, with the unit that their name or a `@value` tag gives them. */
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import type { Formats, Template } from './gate';

/** Longer lists and objects are summarised. */
const MAX_LENGTH = 30;
/** With this many more than usual, any two numbers differ. */
const MAX_MORE_DIGITS = 15;

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

function listOf(value: unknown): ArrayLike<unknown> | null {
  if (value instanceof Set || value instanceof Map) return Array.from<unknown>(value.keys());
  return Array.isArray(value) || ArrayBuffer.isView(value) ? (value as ArrayLike<unknown>) : null;
}

function numberText(value: number, decimals: number): string {
  if (!Number.isFinite(value)) return String(value).replace('Infinity', '∞');
  return String(Number(Math.abs(value) < 1 ? value.toPrecision(decimals) : value.toFixed(decimals)));
}

function durationText(us: number, more: number): string {
  if (!Number.isFinite(us)) return numberText(us, 0);
  return Math.abs(us) >= US_PER_S
    ? `${numberText(us / US_PER_S, 3 + more)} s`
    : `${numberText(us / US_PER_MS, 2 + more)} ms`;
}

/** @param more digits beyond the usual ones */
function withUnit(value: number, name: string, more: number): string {
  if (/(^us|Us|_US)$/.test(name)) return durationText(value, more);
  if (/(^ms|Ms|_MS)$/.test(name)) return durationText(value * US_PER_MS, more);
  const text = numberText(value, 3 + more);
  if (/(^bytes|Bytes|_BYTES)$/.test(name)) return `${text} B`;
  return /(^percent|Percent|_PERCENT)$/.test(name) ? `${text} %` : text;
}

function listText(list: ArrayLike<unknown>, name: string, formats: Formats): string {
  const items =
    list.length > MAX_LENGTH ? null : Array.from(list, (item) => valueText(item, name, formats, true));
  const text = items && `[${items.join(', ')}]`;
  if (text !== null && text.length <= MAX_LENGTH && !text.includes('…')) return text;
  return list.length === 1 ? '1 item' : `${list.length} items`;
}

/** As many fields as fit, in their order. */
function recordText(record: Record<string, unknown>, formats: Formats): string {
  const fields: string[] = [];
  const entries = Object.entries(record).filter(([name]) => !name.startsWith('$'));
  for (const [name, value] of entries) {
    const field = `${name}: ${valueText(value, name, formats, true)}`;
    if (field.includes('…') || [...fields, field].join(', ').length > MAX_LENGTH) break;
    fields.push(field);
  }
  return `{${(fields.length < entries.length ? [...fields, '…'] : fields).join(', ')}}`;
}

/** After a value, `token|tokens` gives the form that fits it. */
export function templateText(template: Template, more = 0): string {
  const parts = template.map((part, at) =>
    at % 2 === 0
      ? String(part)
      : typeof part === 'number'
        ? withUnit(part, '', more)
        : valueText(part, '', {}),
  );
  return parts
    .map((part, at) =>
      at % 2 === 0 ? part.replace(/(\w+)\|(\w+)/, parts[at - 1] === '1' ? '$1' : '$2') : part,
    )
    .join('');
}

/** A format also meets other fields of its name, which it may not fit. These are written plainly. */
function tryFormat(value: unknown, name: string, formats: Formats, more = 0): string | null {
  const format = Object.hasOwn(formats, name) ? formats[name] : undefined;
  try {
    if (!format) return null;
    const template = format(value);
    const [before, first, after] = template;
    // A number alone keeps the unit of its name, so that a tag need only spell out a special value.
    const isNumber = template.length === 3 && before === '' && after === '' && typeof first === 'number';
    return isNumber ? withUnit(first, name, more) : templateText(template, more);
  } catch {
    return null;
  }
}

/** @param isInner the value is part of a list or an object, so its own fields are left out */
export function valueText(value: unknown, name: string, formats: Formats, isInner = false): string {
  if (value === null || value === undefined || typeof value === 'boolean') return String(value);
  const list = listOf(value);
  if (list) return listText(list, name, formats);
  const formatted = tryFormat(value, name, formats);
  if (formatted !== null) return formatted;
  if (typeof value === 'number') return withUnit(value, name, 0);
  if (typeof value === 'string')
    return value.length > MAX_LENGTH ? `${value.slice(0, MAX_LENGTH)}…` : value || 'none';
  return isRecord(value) && !isInner ? recordText(value, formats) : '{…}';
}

export interface Reading {
  value: unknown;
  name: string;
  /** As `valueText` wrote it when it was read. */
  text: string;
}

/** The texts of two values. Different numbers that were rounded to one text get the digits that tell them apart. */
export function textsApart(a: Reading, b: Reading, formats: Formats): [string, string] {
  if (a.text !== b.text || typeof a.value !== 'number' || typeof b.value !== 'number' || a.value === b.value)
    return [a.text, b.text];
  const write = (value: number, name: string, more: number): string =>
    tryFormat(value, name, formats, more) ?? withUnit(value, name, more);
  for (let more = 1; more <= MAX_MORE_DIGITS; more++) {
    const [first, second] = [write(a.value, a.name, more), write(b.value, b.name, more)];
    if (first !== second) return [first, second];
  }
  return [a.text, b.text];
}

export function readingOf(value: unknown, name: string, formats: Formats): Reading {
  return { value, name, text: valueText(value, name, formats) };
}

/** Such as `currentTerm: 1 → 2`; none when the two read the same. */
export function changeTexts(label: string, before: Reading, after: Reading, formats: Formats): string[] {
  const [from, to] = textsApart(before, after, formats);
  return from === to ? [] : [`${label}: ${from} → ${to}`];
}
