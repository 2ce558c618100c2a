import type { ParamSpec, ParamValue } from '../protocol/messages';

/** A value as its control shows it: `120 req/s`, `×2`, `round robin`, `on`. */
export function valueText(spec: ParamSpec, value: ParamValue): string {
  if (spec.type === 'switch') return value ? 'on' : 'off';
  if (spec.type === 'choice') return spec.options.find((option) => option.value === value)?.title ?? '';
  if (spec.type !== 'number') return String(value);
  return spec.unit === '×' ? `×${String(value)}` : `${String(value)} ${spec.unit}`.trim();
}
