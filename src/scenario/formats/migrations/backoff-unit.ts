/** In release 1 the base of a backoff was a unit, and the first exponential delay was two units long. */
import type { Input } from '../../../kernel/shared/input';
import type { ParamValue, ParamValues } from '../../../kernel/shared/params';
import type { KnobValues } from '../../model/build';

/** The names of a backoff's parameters, and the default of its cap. */
interface BackoffNames {
  backoff: string;
  base: string;
  cap: string;
  defaultCapMs: number;
}

/** The values of a backoff. `baseMs` is a unit or a first delay, as its user says. */
interface Backoff {
  backoff: unknown;
  baseMs: number;
  capMs: number;
}

const OF_POLICY = { backoff: 'retryBackoff', base: 'retryBaseMs', cap: 'retryCapMs', defaultCapMs: 5000 };
const PLAIN = { backoff: 'backoff', base: 'baseMs', cap: 'capMs', defaultCapMs: 5000 };

const NAMES_BY_KIND = new Map<string, BackoffNames>([
  ['api-client', OF_POLICY],
  ['api-gateway', OF_POLICY],
  ['control-plane', OF_POLICY],
  ['service', OF_POLICY],
  ['traffic-source', OF_POLICY],
  ['order-client', { ...PLAIN, defaultCapMs: 1000 }],
  ['updaters', PLAIN],
]);

const FORMER_DEFAULT_MS = 100;
/** The default in version 2 of scenarios. Under the default backoff it gives the former delays. */
const DEFAULT_MS = 200;
const DOUBLING: readonly unknown[] = ['exponential', 'fullJitter', 'equalJitter'];

function unitsOfFirstDelay(backoff: unknown): number {
  return DOUBLING.includes(backoff) ? 2 : 1;
}

/** The first delay that a unit gave. The cap cut it. */
function firstDelayMs({ backoff, baseMs, capMs }: Backoff): number {
  return Math.min(unitsOfFirstDelay(backoff) * baseMs, Math.max(baseMs, capMs));
}

function readBackoff(names: BackoffNames, valueOf: (param: string) => unknown): Backoff {
  return {
    backoff: valueOf(names.backoff) ?? 'fullJitter',
    baseMs: Number(valueOf(names.base) ?? FORMER_DEFAULT_MS),
    capMs: Number(valueOf(names.cap) ?? names.defaultCapMs),
  };
}

/** The unchecked parameters of a node, with a stated unit converted. One that is left out gets the new default. */
export function convertUnit(
  kind: string,
  params: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  if (kind === 'queue' && typeof params.backoffMs === 'number')
    return { ...params, backoffMs: 2 * params.backoffMs };
  const names = NAMES_BY_KIND.get(kind);
  if (!names) return params;
  const former = readBackoff(names, (param) => params[param]);
  // The new default would be refused above a lower cap.
  const needsValue =
    names.base in params ? typeof params[names.base] === 'number' : former.capMs < DEFAULT_MS;
  return needsValue && former.capMs > 0 ? { ...params, [names.base]: firstDelayMs(former) } : params;
}

/** The base delay that a converted node must state, to keep the delays of the former default. */
export function formerDefaultDelay(kind: string, params: Readonly<ParamValues>): ParamValues {
  const names = NAMES_BY_KIND.get(kind);
  if (!names) return {};
  const former = readBackoff(names, (param) => params[param]);
  const isKept = former.backoff === 'immediate' || firstDelayMs(former) === DEFAULT_MS;
  return isKept || names.base in params ? {} : { [names.base]: firstDelayMs(former) };
}

/** The settings and inputs of a run. */
export interface RunSettings {
  knobs: KnobValues;
  inputs: readonly Input[];
}

/** The value of a setting at a time, or before the start with −1. Undefined when the run has not changed it. */
function valueAt({ knobs, inputs }: RunSettings, target: string, us: number): ParamValue | undefined {
  const applied = inputs.filter(
    (input) => input.action === 'set' && input.target === target && !input.muted && input.atUs <= us,
  );
  const latest = applied
    .toSorted((a, b) => a.atUs - b.atUs)
    .findLast(({ untilUs }) => (untilUs ?? Infinity) > us);
  return latest ? latest.args[0] : knobs[target];
}

/** Converts the settings of one node or group. Where only its backoff changes, the base delay has to follow. */
function convertSettingsOf(
  run: RunSettings,
  name: string,
  names: BackoffNames,
  converted: Readonly<ParamValues>,
): RunSettings {
  const baseTarget = `${name}.${names.base}`;
  const backoffTarget = `${name}.${names.backoff}`;
  const stated = converted[names.base] as number | undefined;
  const unitMs = stated && stated / unitsOfFirstDelay(converted[names.backoff] ?? 'fullJitter');
  const initial: Readonly<Record<string, unknown>> = { ...converted, [names.base]: unitMs };
  const formerAt = (us: number): Backoff =>
    readBackoff(names, (param) => valueAt(run, `${name}.${param}`, us) ?? initial[param]);
  const needsChange = (result: RunSettings, us: number): boolean =>
    formerAt(us).backoff !== 'immediate' &&
    firstDelayMs(formerAt(us)) !== (valueAt(result, baseTarget, us) ?? stated ?? DEFAULT_MS);

  const setsBase = baseTarget in run.knobs ? typeof run.knobs[baseTarget] === 'number' : needsChange(run, -1);
  const knobs = setsBase ? { ...run.knobs, [baseTarget]: firstDelayMs(formerAt(-1)) } : run.knobs;
  const inputs = run.inputs.map((input) =>
    input.action === 'set' && input.target === baseTarget && typeof input.args[0] === 'number'
      ? { ...input, args: [firstDelayMs({ ...formerAt(input.atUs), baseMs: input.args[0] })] }
      : input,
  );
  for (const input of run.inputs.filter(
    ({ action, target }) => action === 'set' && target === backoffTarget,
  )) {
    if (input.muted || !needsChange({ knobs, inputs }, input.atUs)) continue;
    const args = [firstDelayMs(formerAt(input.atUs))];
    inputs.splice(inputs.indexOf(input) + 1, 0, {
      ...input,
      id: `${input.id}-base`,
      target: baseTarget,
      args,
    });
  }
  return { knobs, inputs };
}

/** Only a queue has `backoffMs`. Its backoff is always exponential, and has no cap. */
function convertUnitsOfQueues({ knobs, inputs }: RunSettings): RunSettings {
  const isUnit = (target: string, value: ParamValue): value is number =>
    target.endsWith('.backoffMs') && typeof value === 'number';
  return {
    knobs: Object.fromEntries(
      Object.entries(knobs).map(([target, value]) => [target, isUnit(target, value) ? 2 * value : value]),
    ),
    inputs: inputs.map((input) => {
      const [value] = input.args;
      return isUnit(input.target, value) ? { ...input, args: [2 * value] } : input;
    }),
  };
}

/**
 * Converts the units that a run sets, so that it keeps its delays.
 * @param paramsOf the converted parameters with which a node or group starts
 */
export function convertUnitsOfRun(
  run: RunSettings,
  paramsOf: (name: string) => Readonly<ParamValues>,
): RunSettings {
  const targets = [...Object.keys(run.knobs), ...run.inputs.map(({ target }) => target)];
  let result = convertUnitsOfQueues(run);
  for (const names of [OF_POLICY, PLAIN]) {
    const setting = new RegExp(`^(.+)\\.(?:${names.backoff}|${names.base})$`);
    for (const name of new Set(targets.flatMap((target) => setting.exec(target)?.[1] ?? [])))
      result = convertSettingsOf(result, name, names, paramsOf(name));
  }
  return result;
}
