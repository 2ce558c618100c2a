/** The numbers of situations as people read and type them. */
import type { Checked } from '../../patterns/reading/checked';
import type { NumberUnit, SituationNumber, SituationTemplate } from '../../scenario/lab/situation-template';
import type { Situation } from '../../scenario/lab/situations';
import type { Variants } from '../../scenario/lab/variants';
import type { ItemReader } from '../../scenario/text/list';
import { readAmount, withCause, type DecimalSign } from '../../scenario/text/number';
import { powerOfTenIn } from './scale';

/** A setting on the axis of a curve may have any other unit, such as `kB`. */
type Unit = NumberUnit | { symbol: string };

export interface NumberRange extends Pick<SituationNumber, 'name' | 'typedUnit' | 'from' | 'to'> {
  unit: Unit;
}

/** A lesson or a comparison. */
interface WithSituations {
  variants?: Variants<SituationTemplate | Situation>;
}

/** For each unit, the name under which `readAmount` knows it. */
const TYPED_UNITS: Readonly<Record<NumberUnit, string>> = {
  ratio: '',
  ms: 'ms',
  factor: '×',
  count: '',
  perSec: '/s',
};

const DIGITS = new Intl.NumberFormat('en-US', {
  maximumSignificantDigits: 4,
  roundingPriority: 'morePrecision',
  maximumFractionDigits: 0,
});
const MAX_QUOTED = 40;

/** The unit in which a value is written, and how much one of it is. */
function writtenUnitOf(unit: Unit, value: number): [name: string, size: number] {
  if (typeof unit === 'object') return [unit.symbol, 1];
  if (unit === 'ratio') return ['%', 0.01];
  if (unit !== 'ms') return [unit === 'perSec' ? 'req/s' : TYPED_UNITS[unit], 1];
  if (value > 60_000 && value % 60_000 === 0) return ['min', 60_000];
  return value < 1000 ? ['ms', 1] : ['s', 1000];
}

export function formatNumber(unit: Unit, value: number): string {
  const [name, size] = writtenUnitOf(unit, value);
  return `${DIGITS.format(value / size)} ${name}`.trim();
}

export function formatNumberRange({ unit, from, to }: NumberRange): string {
  return `from ${formatNumber(unit, from)} to ${formatNumber(unit, to)}`;
}

/** The numbers of all situations of a lab, in their order. An id may occur several times. */
export function declaredNumbersOf({ variants }: WithSituations): SituationNumber[] {
  return variants?.situations.flatMap((situation) => ('numbers' in situation ? situation.numbers : [])) ?? [];
}

/** The number with an id, or a sentence with the known ids. */
export function findNumber(system: WithSituations, id: string): Checked<SituationNumber> {
  const all = declaredNumbersOf(system);
  const value = all.find((one) => one.id === id);
  if (value) return { ok: true, value };
  const known = [...new Set(all.map((one) => one.id))].join(', ') || 'none, so change a setting';
  return {
    ok: false,
    problem: `There is no number called “${id.slice(0, MAX_QUOTED)}”; this lab has ${known}.`,
  };
}

/** @param written the value as the user gave it */
function refusalOf(number: NumberRange, written: string): string {
  const range = `${number.unit === 'count' ? 'a whole number ' : ''}${formatNumberRange(number)}`;
  return `The ${number.name} must be ${range}, not ${written}.`;
}

function isAllowed({ unit, from, to }: NumberRange, value: number): boolean {
  return value >= from && value <= to && (unit !== 'count' || Number.isInteger(value));
}

/** @param text what was typed, if anything */
export function checkNumber(number: NumberRange, value: number, text?: string): Checked<number> {
  if (isAllowed(number, value)) return { ok: true, value };
  const isPercent =
    number.unit === 'ratio' && text?.includes('%') === false && isAllowed(number, value / 100);
  const cause = isPercent ? `for ${value} %, write ${value}%` : undefined;
  return {
    ok: false,
    problem: withCause(refusalOf(number, formatNumber(number.unit, value)), { value, cause }),
  };
}

/** Reads a value, which may be outside the range. */
function readValue(number: NumberRange, text: string, decimal: DecimalSign = '.'): Checked<number> {
  const { unit, typedUnit = typeof unit === 'object' ? unit.symbol : TYPED_UNITS[unit], to } = number;
  const amount = readAmount(text, { unit: typedUnit, max: unit === 'ratio' ? 1 : to }, decimal);
  if (!Number.isNaN(amount.value)) return { ok: true, value: amount.value };
  return {
    ok: false,
    problem: withCause(refusalOf(number, `“${text.trim().slice(0, MAX_QUOTED)}”`), amount),
  };
}

/** Reads the items of a list. */
export function numberReader(id: string, number: NumberRange): ItemReader {
  return {
    name: id,
    read: (word) => readValue(number, word),
    allows: (value) => isAllowed(number, Number(value)),
  };
}

/**
 * Reads `35%`, `1,5 s` or `1500ms`.
 * @param shown the value in a field. A bare number has the unit in which that is written, and otherwise the number's own
 */
export function readNumber(
  number: NumberRange,
  text: string,
  { shown, decimal }: { shown?: number; decimal?: DecimalSign } = {},
): Checked<number> {
  const asShown = shown === undefined ? null : `${text} ${writtenUnitOf(number.unit, shown)[0]}`;
  const isBare = asShown !== null && /^[\d\s.,'’_+-]+(e[+-]?\d+)?$/i.test(text);
  const read = readValue(number, isBare ? asShown : text, decimal);
  return read.ok ? checkNumber(number, read.value, isBare ? asShown : text) : read;
}

/** The next round value above or below, within the range. The steps grow with the value. */
export function steppedNumber({ unit, from, to }: NumberRange, value: number, direction: 1 | -1): number {
  const size = Math.max(value * (1 + direction * 1e-9), from || to / 1000);
  const power = powerOfTenIn(size);
  const usual = size / power < 2 ? power / 5 : size / power < 5 ? power / 2 : power;
  const step = unit === 'ratio' && size > 0.1 ? 0.05 : unit === 'count' ? Math.max(1, usual) : usual;
  const steps = direction > 0 ? Math.floor(value / step + 1e-9) : Math.ceil(value / step - 1e-9);
  return Math.min(to, Math.max(from, Number(((steps + direction) * step).toPrecision(12))));
}

/** Why a number from a link or a file cannot be used; null if it can. */
export function numberProblem(system: WithSituations, id: string, value: number): string | null {
  const found = findNumber(system, id);
  const checked = found.ok ? checkNumber(found.value, value) : found;
  return checked.ok ? null : checked.problem;
}
