/** Reads an SLO as people type it, on the page and on the command line. */
import { DEFAULT_RECOVERY_SEC, SLO_RANGES, type Slo } from '../../scenario/system/slo';
import { readAmount, withCause, type DecimalSign } from '../../scenario/text/number';
import type { Scenario } from '../../scenario/system/types';

export type SloField = keyof Slo;
export type TypedSlo = Record<SloField, string>;

export const SLO_FIELDS = {
  successPercent: { title: 'Success rate', unit: '%', example: 99.9 },
  latencyMs: { title: 'Latency limit', unit: 'ms', example: 200 },
  recoverySec: { title: 'Recovery time', unit: 's', example: DEFAULT_RECOVERY_SEC },
} as const satisfies Record<SloField, { title: string; unit: string; example: number }>;

/** Each value may have its unit, or another unit of time. An empty recovery time stands for the default. */
export function readTypedSlo(
  typed: TypedSlo,
  decimal: DecimalSign = '.',
): { slo: Slo } | { field: SloField; problem: string } {
  const slo: Slo = { successPercent: NaN, latencyMs: NaN };
  for (const field of Object.keys(SLO_FIELDS) as SloField[]) {
    const [{ title, unit, example }, { min, max }] = [SLO_FIELDS[field], SLO_RANGES[field]];
    const text = typed[field].trim();
    if (text === '' && field === 'recoverySec') continue;
    // A percentage has no thousands, so 99.999 and 99,999 are the same number in any language.
    const amount = readAmount(text, { unit }, unit !== '%' ? decimal : text.includes(',') ? ',' : '.');
    const { value } = amount;
    if (!(value >= min && value <= max)) {
      const range = `from ${min} to ${max.toLocaleString('en')} ${unit}, such as ${example}`;
      const given = text === '' ? '' : `, not "${text}"`;
      return {
        field,
        problem: withCause(`The ${title.toLowerCase()} must be a number ${range}${given}.`, amount),
      };
    }
    slo[field] = value;
  }
  return { slo };
}

/** The scenario with this SLO, or without one. It is the same object when it has that SLO already. */
export function withSlo(scenario: Scenario, slo: Slo | undefined): Scenario {
  const { slo: old, ...plain } = scenario;
  if (JSON.stringify(old) === JSON.stringify(slo)) return scenario;
  return slo ? { ...plain, slo } : plain;
}
