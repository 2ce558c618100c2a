/**
 * Makes a smaller copy of a system: the same instances, times and timeouts, with rates and sizes divided by one factor.
 * Factors are powers of two, so that few copies are needed.
 */
import type { Model, ModelNode } from '../../../kernel/model';
import { isRelevant, type NumberSpec, type ParamValues } from '../../../kernel/shared/params';
import type { CallSettings } from '../../../nodes/toolkit/shared/operations';
import type { Scenario, ScenarioNode } from '../../../scenario/system/types';
import { MIN_POOL, SCALABLE_KINDS, scalePool, sizeClassOf, type SizeClass } from './sizes';

/** What a copy keeps at least, so that chance plays about the same part in it as in the full system. */
const LEAST = { perSec: 100, users: 50, keys: 200, limit: 100, clients: 10, queue: 10, classPerSec: 1 };
/** To keep a rare class of requests visible, a copy may be this many times as large as otherwise. */
const RARE_CLASS_ALLOWANCE = 4;
/** Replication keeps its utilisation when that is above this share; below it, it keeps its delay. */
const BUSY_SERIAL_SHARE = 0.7;
/** For the rate of closed-loop users: about how long they wait for a response. */
const TYPICAL_RESPONSE_MS = 100;

interface SizedParam {
  node: ModelNode;
  name: string;
  spec: NumberSpec;
  value: number;
  sizeClass: SizeClass | undefined;
}

export function floorToPowerOfTwo(value: number): number {
  let power = 1;
  while (2 * power <= value) power *= 2;
  return power;
}

function sizedParamsOf(node: ModelNode): SizedParam[] {
  return Object.entries(node.kind.params).flatMap(([name, spec]) =>
    spec.type === 'number' && isRelevant(spec, node.params)
      ? {
          node,
          name,
          spec,
          value: Number(node.params[name]),
          sizeClass: sizeClassOf(node.kind.kind, name, spec),
        }
      : [],
  );
}

export const sourcesOf = ({ nodes }: Model): ModelNode[] =>
  nodes.filter(({ kind, present }) => kind.isSource && present);

export const rateOf = ({ params }: ModelNode): number =>
  params.mode === 'closed'
    ? (1000 * Number(params.users)) / (Number(params.thinkTimeMs) + TYPICAL_RESPONSE_MS)
    : Number(params.ratePerSec);

/** The requests per second that the clients are set to send. */
export const configuredRate = (model: Model): number =>
  sourcesOf(model).reduce((sum, source) => sum + rateOf(source), 0);

const writeRateOf = (source: ModelNode): number => rateOf(source) * Number(source.params.writeRatio);

/** The configured rates of the reads and of the writes of each client, where it has any. */
export const classRates = (model: Model): number[] =>
  sourcesOf(model)
    .flatMap((source) => [writeRateOf(source), rateOf(source) - writeRateOf(source)])
    .filter((perSec) => perSec > 0);

const isPerClient = ({ node, name, sizeClass }: SizedParam): boolean =>
  (sizeClass === 'limit' || sizeClass === 'burst') &&
  (node.params.limitPer === 'client' || (node.kind.kind === 'api-gateway' && name !== 'limiterLimit'));

/** A limit for each client is divided as far as it can be. For the rest of the factor, there are fewer clients. */
const perClientDivisor = (all: readonly SizedParam[]): number =>
  Math.min(
    ...all
      .filter((one) => one.sizeClass === 'limit' && isPerClient(one))
      .map(({ value }) => floorToPowerOfTwo(value / LEAST.limit)),
  );

/** The largest factor that one parameter allows. */
function maxFactorOf(param: SizedParam, isAutoscaled: boolean, clientLimitDivisor: number): number {
  const { name, value, spec, sizeClass } = param;
  if (sizeClass === undefined) return value === spec.default ? Infinity : 1;
  if (value === 0) return Infinity;
  if (sizeClass === 'unscalable') return 1;
  // An autoscaler acts on utilisation, which a pool that is rounded up would lower.
  if (sizeClass === 'exact' || (isAutoscaled && (name === 'workers' || name === 'cores')))
    return value / MIN_POOL;
  if (sizeClass === 'inverse') return spec.max / value;
  if (sizeClass === 'limit' && !isPerClient(param)) return value / LEAST.limit;
  if (name === 'clients') return clientLimitDivisor * Math.max(1, value / LEAST.clients);
  return name === 'users' ? value / LEAST.users : Infinity;
}

/** The factor by which to scale a system down; 1 for a light system, and for one that cannot be scaled. */
export function chooseFactor(model: Model, scenario: Scenario): number {
  const isScalable =
    model.nodes.every(({ kind, params }) => SCALABLE_KINDS.has(kind.kind) && params.confirms !== 'applied') &&
    scenario.nodes.every(({ memoryLimitBytes }) => memoryLimitBytes === undefined) &&
    scenario.links.every(({ bytesPerSec }) => bytesPerSec === undefined);
  if (!isScalable) return 1;
  const all = model.nodes.flatMap(sizedParamsOf);
  const autoscaled = model.nodes.flatMap(({ kind, params }) =>
    kind.kind === 'autoscaler' ? params.group : [],
  );
  const divisor = perClientDivisor(all);
  const factor = all.reduce(
    (least, one) => Math.min(least, maxFactorOf(one, autoscaled.includes(one.node.group), divisor)),
    configuredRate(model) / LEAST.perSec,
  );
  const forRareClasses = classRates(model)
    .map((perSec) => perSec / LEAST.classPerSec)
    .filter((allowed) => allowed * RARE_CLASS_ALLOWANCE >= floorToPowerOfTwo(factor));
  return floorToPowerOfTwo(Math.min(factor, ...forRareClasses));
}

/** The divisors of one copy. Keys and clients have their own, since they need not or cannot follow the rate. */
interface Divisors {
  all: number;
  keys: number;
  clientLimits: number;
  writesPerSec: number;
}

const scaleQueue = (size: number, divisor: number): number =>
  Math.max(Math.ceil(size / divisor), Math.min(size, LEAST.queue));

function scaleValue(param: SizedParam, divisors: Divisors): number {
  const { node, value, sizeClass } = param;
  const factor = divisors.all;
  const limitDivisor = isPerClient(param) ? divisors.clientLimits : factor;
  const workers = Number(node.params.workers);
  switch (sizeClass) {
    case 'rate':
    case 'exact':
      return value / factor;
    case 'pool':
      return scalePool(value, factor);
    case 'inverse':
      return value * factor;
    case 'queue':
      return scaleQueue(value, workers > 0 ? workers / scalePool(workers, factor) : factor);
    case 'buffer':
      return scaleQueue(value, factor);
    case 'keys':
      return value / divisors.keys;
    case 'limit':
      return value / limitDivisor;
    case 'burst':
      return scaleQueue(value, limitDivisor);
    case 'clients':
      return (value * divisors.clientLimits) / factor;
    case 'serial':
      return (value * divisors.writesPerSec) / 1000 > BUSY_SERIAL_SHARE ? value * factor : value;
    case 'batch':
      return (divisors.writesPerSec * Number(node.params.shipEveryMs)) / 1000 > BUSY_SERIAL_SHARE * value
        ? value / factor
        : value;
    default:
      return value;
  }
}

function scaleParams(node: ModelNode, divisors: Divisors): ParamValues {
  return Object.fromEntries(
    sizedParamsOf(node).flatMap((param) => {
      const { name, spec, value } = param;
      const scaled = scaleValue(param, divisors);
      const allowed = Math.max(spec.min, Math.min(spec.max, spec.integer ? Math.ceil(scaled) : scaled));
      return allowed === value ? [] : [[name, allowed]];
    }),
  );
}

const mapValues = <T>(table: Readonly<Record<string, T>>, change: (value: T) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(table).map(([name, value]) => [name, change(value)]));

/** The connection pools of single calls. */
function scaleTables({ callSettings, operations }: ScenarioNode, factor: number): Partial<ScenarioNode> {
  const scaleCall = <T extends CallSettings>(call: T): T =>
    call.connections ? { ...call, connections: scalePool(call.connections, factor) } : call;
  return {
    ...(callSettings && { callSettings: mapValues(callSettings, scaleCall) }),
    ...(operations && {
      operations: mapValues(operations, (ways) =>
        ways.map((way) => ({
          ...way,
          steps: way.steps.map((step) => (step.calls ? { ...step, calls: step.calls.map(scaleCall) } : step)),
        })),
      ),
    }),
  };
}

export const isCache = (node: ModelNode): boolean =>
  sizedParamsOf(node).some(({ name, sizeClass }) => name === 'capacity' && sizeClass === 'keys');

/** The number by which keys and cache entries are divided in a copy. */
export function chooseKeyDivisor(model: Model, factor: number): number {
  // Without a cache the number of keys costs nothing, and fewer keys would spread less evenly over shards.
  const hasCache = model.nodes.some(isCache);
  const mostKeys = Math.max(...sourcesOf(model).map(({ params }) => Number(params.keys)));
  return hasCache ? Math.min(factor, floorToPowerOfTwo(mostKeys / LEAST.keys)) : 1;
}

/** @param model the model of the scenario, which has the values of all parameters */
export function scaleDown(model: Model, scenario: Scenario, factor: number): Scenario {
  const all = model.nodes.flatMap(sizedParamsOf);
  const sources = sourcesOf(model);
  const divisors: Divisors = {
    all: factor,
    keys: chooseKeyDivisor(model, factor),
    clientLimits: Math.min(factor, perClientDivisor(all)),
    writesPerSec: sources.reduce((sum, source) => sum + writeRateOf(source), 0),
  };
  const nodes = scenario.nodes.map((node, index) => ({
    ...node,
    ...scaleTables(node, factor),
    params: { ...node.params, ...scaleParams(model.nodes[index], divisors) },
  }));
  return { ...scenario, nodes };
}
