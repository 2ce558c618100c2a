/** Functions for numbers, nouns and names in sentences. */
import type { ParamSpec, ParamValue } from '../../kernel/shared/params';

/** A number with its noun: `1 run`, `1,204 runs`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  const digits = String(count).replace(/\B(?=(\d{3})+$)/g, ',');
  return `${digits} ${count === 1 ? one : many}`;
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** A noun with `a` or `an`. Plural nouns, such as `events` or `news`, stay as they are. */
export function withArticle(words: string): string {
  if (/^\w+[^su]s\b/.test(words)) return words;
  return `${/^([aeiou]|HTTP)/i.test(words) ? 'an' : 'a'} ${words}`;
}

/** A change of state in words for users: `open → half-open`. */
export function moveWords({ from, to }: { from: string; to: string }): string {
  return `${spell(from, '-')} → ${spell(to, '-')}`;
}

/** The words in a name of the code: `callArrives` is `call arrives`. */
export function spell(name: string, between = ' '): string {
  return name.replace(/[A-Z]/g, (letter) => `${between}${letter.toLowerCase()}`);
}

/** A value as its control shows it: `120 req/s`, `×2`, `round robin`, `on`. */
export function valueText(spec: ParamSpec, value: ParamValue): string {
  if (spec.type === 'switch') return value ? 'on' : 'off';
  if (spec.type === 'choice')
    return spec.options.find((option) => option.value === value)?.title ?? String(value);
  if (spec.type !== 'number') return String(value);
  return spec.unit === '×' ? `×${String(value)}` : `${String(value)} ${spec.unit}`.trim();
}

/** The value of a ratio parameter as a percentage: `30 %`. Undefined for other parameters. */
export function ratioText(param: string, value: ParamValue): string | undefined {
  return param.endsWith('Ratio') && typeof value === 'number'
    ? `${Number((100 * value).toPrecision(4))} %`
    : undefined;
}
