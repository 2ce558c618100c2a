/** Formats the field names and values of plain data, such as a node's state, for display. Pure. */
import type { NodeDetails, Plain } from '../../../protocol/messages';
import { formatMoment, formatNumber } from '../../../drawing/text/format';

export function entriesOf(value: Plain): [string, Plain][] {
  if (Array.isArray(value)) return (value as readonly Plain[]).map((item, i) => [String(i + 1), item]);
  if (value instanceof Map)
    return [...(value as ReadonlyMap<string | number, Plain>)].map(([k, v]) => [String(k), v]);
  if (value instanceof Set)
    return [...(value as ReadonlySet<string | number>)].map((item, i) => [String(i + 1), item]);
  // Names that begin with a dollar sign tell the kernel how to copy the value.
  return Object.entries(value as Record<string, Plain>).filter(([name]) => !name.startsWith('$'));
}

/**
 * The name of a field in words: `failureRatio` becomes *failure ratio*. The name of a header field, such as
 * `Retry-After`, stays.
 */
export function formatFieldName(name: string): string {
  if (/^[A-Z].*-|^RateLimit$/.test(name)) return name;
  return name
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/ (us|ms)$/, '');
}

export function formatLeaf(name: string, value: Plain): string {
  if (value === null || value === undefined) return '–';
  if (typeof value === 'object') return `${entriesOf(value).length} items`;
  if (typeof value === 'number' && name.endsWith('Us')) return formatMoment(value);
  return typeof value === 'number' ? formatNumber(value) : String(value);
}

/** The main values of a node, one short row each. A collection shows only its first item. */
export function mainRows(main: NodeDetails['main']): [name: string, value: string][] {
  return main.map(([name, value]) => [formatFieldName(name), shortText(name, value)]);
}

function shortText(name: string, value: Plain): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (value === '' || value === null || value === undefined) return 'none';
  if (typeof value !== 'object')
    return formatLeaf(name, value).replace(
      /(?<=[a-z])[A-Z](?=[a-z])/g,
      (capital) => ` ${capital.toLowerCase()}`,
    );
  const [first, ...others] = entriesOf(value);
  if (!first) return 'none';
  const text = Array.isArray(value) ? shortText('', first[1]) : `${first[0]}: ${shortText(...first)}`;
  const [start] = text.split(',');
  return others.length > 0 || start !== text ? `${start ?? ''}, …` : text;
}
