/**
 * Parameters of node kinds and policies. A spec is the only place for the range, unit, default and effects of a
 * parameter. Validation, controls, `--help` and documentation are all made from it.
 */
export type ParamValue = number | string | boolean;

interface CommonSpec {
  title: string;
  /** The meaning of the parameter, in one sentence. */
  help: string;
  /** The parameter cannot change during a run: a new value restarts the run. */
  restarts?: boolean;
  /** The parameter injects a fault, which *Heal* ends. It is no choice of design or workload. Its default is healthy. */
  isFault?: true;
  /** With `isFault`: the node's menu offers this value among its faults. */
  menu?: { title: string; help: string; value: ParamValue };
  /** The control is shown only while these other parameters of the same node have one of the named values. */
  when?: Condition | readonly Condition[];
  /** Advice on values that are allowed but unwise. The page shows it at the control. */
  advice?: readonly Advice[];
}

/** A warning (`says`) about values that are allowed but unwise. It is shown when all its conditions hold. */
export interface Advice {
  is?: readonly ParamValue[];
  above?: number;
  below?: number;
  /** The sum of this value and the values of other parameters is at most the value of a further parameter. */
  sum?: { with: readonly string[]; atMost: string };
  when?: Condition | readonly Condition[];
  says: string;
}

/** Another parameter of the same node that limits this one, while both have an effect. */
export interface Bound {
  param: string;
  /** The reason for the limit. The text follows a colon. */
  why: string;
}

/** Another parameter of the same node, and the values it may have. */
export interface Condition {
  param: string;
  is: readonly ParamValue[];
}

/** A number with a unit and a range. */
export interface NumberSpec extends CommonSpec {
  type: 'number';
  integer: boolean;
  unit: string;
  min: number;
  max: number;
  default: number;
  /** The effects of a value that is too low and of one that is too high, where the range does not show them. */
  low?: string;
  /** The effect of a value that is too high. */
  high?: string;
  /** The value must not be higher, or lower, than another parameter. Such a combination is rejected. */
  atMost?: Bound;
  atLeast?: Bound;
  /** Sliders move on a logarithmic scale. */
  logScale?: boolean;
}

/** One of a few named values. */
export interface ChoiceSpec extends CommonSpec {
  type: 'choice';
  default: string;
  options: readonly { value: string; title: string; help: string }[];
}

/** On or off. */
export interface SwitchSpec extends CommonSpec {
  type: 'switch';
  default: boolean;
  /** The consequence of a value other than the default. That value breaks a rule or is a well-known mistake. */
  breaks?: string;
}

/** The type of a link drawn in the builder. It only guides the user: the first three all carry reads and writes. */
export type PortType = 'requests' | 'data' | 'events' | 'members';

/** How the builder draws a reference. If several references have the same port, a new link goes to the first list. */
export interface Port {
  type: PortType;
  /** The node cannot work while the port is unconnected. */
  required?: true;
  /** The link is drawn from the named node to this one. */
  reversed?: true;
}

/** The id of a node or group; empty for none. */
export interface RefSpec extends CommonSpec {
  type: 'ref';
  default: string;
  /**
   * Tells whether, or under which condition, the node talks to the named nodes and therefore needs links to them. The
   * default is that it does.
   */
  talks?: boolean | Condition | readonly Condition[];
  /** When it is empty, it names the node's own group. */
  isOwnGroup?: true;
  /**
   * When a scenario leaves it out, it names the node of this kind that has the same value of the parameter `same`,
   * and the values in `where`. An empty value still names none.
   */
  defaultsTo?: { kind: string; same: string; where?: ParamValues };
  /** The value is a list of names, separated by spaces. */
  many?: true;
  /**
   * With this reference, the node also counts the absent members of the named groups, or of its own. So one more
   * member changes a run from its start.
   */
  countsAbsent?: 'named' | 'own';
  /** The named nodes also talk to one another: all of them, or in subgroups under a condition. */
  meet?: true | PeerSubgroups;
  /** Without it, the reference is a port of its own type. */
  port?: Port;
}

/** Subgroups whose members talk to one another, while other parameters of the referring node have certain values. */
export interface PeerSubgroups {
  when: readonly Condition[];
  /** The parameter that holds the size of a subgroup. A subgroup consists of consecutive members. */
  together: string;
}

/** A name that users choose; empty for none. */
export interface NameSpec extends CommonSpec {
  type: 'name';
  default: string;
}

export type ParamSpec = NumberSpec | ChoiceSpec | SwitchSpec | RefSpec | NameSpec;
export type ParamSpecs = Readonly<Record<string, ParamSpec>>;

/** The values that specs describe: numbers, strings and booleans under the same names. */
export type ParamsOf<P extends ParamSpecs> = string extends keyof P ? ParamValues : KnownParams<P>;
type KnownParams<P extends ParamSpecs> = {
  -readonly [K in keyof P]: P[K] extends NumberSpec
    ? number
    : P[K] extends SwitchSpec
      ? boolean
      : P[K] extends ChoiceSpec
        ? P[K]['options'][number]['value']
        : string;
};
export type ParamValues = Record<string, ParamValue>;

type NumberOptions = Omit<NumberSpec, 'type' | 'integer'>;

/** A whole number. */
export function int(options: NumberOptions): NumberSpec {
  return { type: 'number', integer: true, ...options };
}

/** A number that may have a fraction. */
export function real(options: NumberOptions): NumberSpec {
  return { type: 'number', integer: false, ...options };
}

/** One of several named values. */
export function choice<const O extends ChoiceSpec['options']>(
  options: Omit<ChoiceSpec, 'type' | 'options' | 'default'> & { options: O; default: O[number]['value'] },
): Omit<ChoiceSpec, 'options'> & { options: O } {
  return { type: 'choice', ...options };
}

/** On or off. */
export function onOff(options: Omit<SwitchSpec, 'type'>): SwitchSpec {
  return { type: 'switch', ...options };
}

/** The id of a node or group. */
export function ref(options: Omit<RefSpec, 'type' | 'default'> & { default?: string }): RefSpec {
  return { type: 'ref', default: '', ...options };
}

/** The names in the value of a reference. */
export function namesIn({ many }: Pick<RefSpec, 'many'>, value: ParamValue): string[] {
  const names = many ? String(value).split(/[\s,]+/) : [String(value)];
  return names.filter((name) => name !== '');
}

/**
 * The defaults of all specs. The object is made in one step: fields added one by one could turn it into a slow
 * dictionary, and nodes read their parameters at every event.
 */
export function defaultParams(specs: ParamSpecs): ParamValues {
  return Object.fromEntries(Object.entries(specs).map(([name, spec]) => [name, spec.default]));
}

/**
 * Caches settings that follow from a node's parameters alone, for handlers that need them at every request. Setting a
 * parameter replaces the whole object, so no result goes stale. Results are shared: do not change or store them.
 */
export function cacheByParams<P extends object, R extends object>(
  derive: (params: P) => R,
): (params: P) => R {
  const results = new WeakMap<P, R>();
  return (params) => {
    const known = results.get(params);
    if (known !== undefined) return known;
    const result = derive(params);
    results.set(params, result);
    return result;
  };
}

/**
 * The problem with a value for a parameter, or null when it fits. The sentence names the parameter, the expected value
 * and the actual one.
 */
export function paramProblem(name: string, spec: ParamSpec, value: unknown): string | null {
  switch (spec.type) {
    case 'number':
      return numberProblem(name, spec, value);
    case 'choice': {
      if (spec.options.some((option) => option.value === value)) return null;
      const allowed = spec.options.map((option) => option.value).join(', ');
      return `${name} must be one of ${allowed}, not ${formatValue(value)}.`;
    }
    case 'switch':
      return typeof value === 'boolean' ? null : `${name} must be true or false, not ${formatValue(value)}.`;
    case 'name':
      return typeof value === 'string' ? null : `${name} must be a name, not ${formatValue(value)}.`;
    case 'ref':
      return typeof value === 'string'
        ? null
        : `${name} must be the id of a node or group, not ${formatValue(value)}.`;
  }
}

/**
 * Converts a value to the type of its parameter. The options of a choice can look like numbers or booleans, and a
 * user's input is parsed as such. A value that does not fit is returned unchanged.
 */
export function coerceValue<T>(spec: ParamSpec, value: T): T | string {
  if (spec.type !== 'choice' || typeof value === 'string') return value;
  const matches = (word: string): boolean =>
    typeof value === 'number' ? word !== '' && Number(word) === value : word === String(value);
  return spec.options.find((option) => matches(option.value))?.value ?? value;
}

function numberProblem(name: string, spec: NumberSpec, value: unknown): string | null {
  const unit = spec.unit === '' ? '' : ` ${spec.unit}`;
  const range = `from ${spec.min} to ${spec.max}${unit}`;
  if (typeof value !== 'number' || !Number.isFinite(value)) {
    return `${name} must be a number ${range}, not ${formatValue(value)}.`;
  }
  const outOfRange = (how: string, why?: string): string =>
    `${name} must be ${range}; ${formatValue(value)} is ${how}${why === undefined ? '.' : `: ${why}`}`;
  if (value < spec.min) return outOfRange('too low', spec.low);
  if (value > spec.max) return outOfRange('too high', spec.high);
  if (spec.integer && !Number.isInteger(value))
    return `${name} must be a whole number, not ${formatValue(value)}.`;
  return null;
}

/** Conditions of a parameter or of an advice, as a list. */
export function conditionsOf({ when }: Pick<CommonSpec, 'when'>): readonly Condition[] {
  if (when === undefined) return [];
  return 'param' in when ? [when] : when;
}

/** Tells whether a parameter has an effect while the other parameters of its node have these values. */
export function isRelevant(spec: Pick<CommonSpec, 'when'>, values: Readonly<ParamValues>): boolean {
  return conditionsOf(spec).every(({ param, is }) => is.includes(values[param]));
}

/**
 * The problem with a combination of parameters that are each valid, or null. The sentence names both parameters. A
 * parameter without effect under the current values causes no problem.
 */
export function combinationProblem(specs: ParamSpecs, values: Readonly<ParamValues>): string | null {
  for (const [name, spec] of Object.entries(specs)) {
    if (spec.type !== 'number') continue;
    const errorMessage =
      boundProblem(specs, values, name, spec, spec.atMost, 1) ??
      boundProblem(specs, values, name, spec, spec.atLeast, -1);
    if (errorMessage !== null) return errorMessage;
  }
  return null;
}

/** @param sign 1 when the bound is an upper one, −1 when it is a lower one */
function boundProblem(
  specs: ParamSpecs,
  values: Readonly<ParamValues>,
  name: string,
  spec: NumberSpec,
  bound: Bound | undefined,
  sign: 1 | -1,
): string | null {
  if (bound === undefined || !Object.hasOwn(specs, bound.param)) return null;
  const other = specs[bound.param];
  if (other.type !== 'number' || !isRelevant(spec, values) || !isRelevant(other, values)) return null;
  const [own, limit] = [Number(values[name]), Number(values[bound.param])];
  if (sign * (own - limit) <= 0) return null;
  const order = sign > 0 ? 'at most' : 'at least';
  return `${spec.title} (${withUnit(own, spec)}) must be ${order} ${other.title} (${withUnit(limit, other)}): ${bound.why}.`;
}

function withUnit(value: number, { unit }: NumberSpec): string {
  return unit === '' ? String(value) : `${value} ${unit}`;
}

/** Advice on a value that is allowed, given the other values. */
export function adviceOn(spec: ParamSpec, value: ParamValue, values: Readonly<ParamValues>): string[] {
  const applies = ({ is, above = -Infinity, below = Infinity, sum, ...one }: Advice): boolean =>
    (is?.includes(value) ?? true) &&
    (sum === undefined ||
      sumOf([value, ...sum.with.map((name) => values[name])]) <= Number(values[sum.atMost])) &&
    (typeof value !== 'number' || (value > above && value < below)) &&
    isRelevant(one, values);
  return (spec.advice ?? []).filter(applies).map(({ says }) => says);
}

function sumOf(values: readonly ParamValue[]): number {
  return values.reduce((all: number, one) => all + Number(one), 0);
}

function formatValue(value: unknown): string {
  if (typeof value === 'string') return value === '' ? 'nothing' : `"${value.slice(0, 40)}"`;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  return value === null || value === undefined ? 'nothing' : `a value of type ${typeof value}`;
}
