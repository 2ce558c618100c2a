/** The state of a service, and the resources that a request uses while it is inside. */
import { NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { Between, Context, EventHandle, Messages, Trait } from '../../../kernel/index';
import { createPool, type Pool } from '../../../patterns/bulkhead/index';
import { createLimit, type Limit, type LimitSettings } from '../../../patterns/concurrency-limit/index';
import type { Lookup } from '../traits/looking-up';
import type { FeedMessages, MeshMessages, RegistryMessages, RuleFile, TelemetryMessages } from '../messages';
import type { Registration } from '../traits/registering';
import { createStation, waitingCount, type Station } from '../station';
import type { Errand } from './errand';
import type { Feed } from './feed';
import type { serviceParams } from './params';
import { plansOf, type Plan } from './plan';
import type { Sidecar } from './sidecar';
import { createTelemetry, type Telemetry } from './telemetry';

/** A service takes requests of every type. It sends them on, and talks to queues, topics, registries and control planes. */
export type ServiceMessages = Between<
  Messages,
  FeedMessages & RegistryMessages & MeshMessages & TelemetryMessages
>;

export type ServiceContext = Context<typeof serviceParams, ServiceMessages>;

export type ServiceTrait = Trait<ServiceContext, ServiceState>;

export type ServiceState = {
  station: Station;
  /** The current activity of each worker: its work, its call to a dependency, or its wait for a connection. */
  works: EventHandle[];
  calls: number[];
  /** Probes report that the service takes no new requests. Requests that arrive anyway are served. */
  draining: boolean;
  /** The calls of a read and of a write, and how far the request of each worker has come. */
  plans: { read: Plan; write: Plan };
  errands: Errand[];
  /** The nodes under `downstream`. Among several, the route of a request decides. */
  routes: readonly string[];
  /** All nodes and groups that the service calls. Each has its own policies. */
  dependencies: readonly string[];
  feed: Feed;
  telemetry: Telemetry;
  /** The connections for all calls together, with the queue of workers that wait for one. */
  connections: Pool;
  /** The adaptive limit of requests; null when the limit is constant. */
  limit: Limit | null;
  /** Its entry at a registry, and its copy of the list of `downstream`; null without a registry. */
  registration: Registration | null;
  lookup: Lookup | null;
  /** The end of a shutdown. */
  stop: EventHandle;
  sidecar: Sidecar | null;
  /** The last rule file of the sidecar, when it is kept on disk. */
  durable?: RuleFile;
};

export function createState(ctx: ServiceContext, durable?: RuleFile): ServiceState {
  const { params } = ctx;
  return {
    station: createStation(),
    works: [],
    calls: [],
    draining: false,
    plans: plansOf(ctx),
    errands: [],
    telemetry: createTelemetry(),
    routes: [],
    dependencies: [],
    feed: { queues: [], topics: new Map(), timer: NO_EVENT },
    connections: createPool(connectionsOf(ctx)),
    limit: params.adaptive ? createLimit(limitSettings(ctx), ctx.nowUs) : null,
    registration: null,
    lookup: null,
    stop: NO_EVENT,
    sidecar: null,
    durable,
  };
}

/** The number of connections; Infinity without a limit. */
export function connectionsOf({ params }: ServiceContext): number {
  return params.connections === 0 ? Infinity : params.connections;
}

export function limitSettings({ params }: ServiceContext): LimitSettings {
  return {
    algorithm: params.adaptiveBy,
    least: params.adaptiveLeast,
    most: params.adaptiveMost,
    slowAfterUs: params.adaptiveSlowMs * US_PER_MS,
  };
}

/** Number of requests that wait or are being served. */
export function insideCount({ station }: ServiceState): number {
  return station.busy + waitingCount(station);
}

/** Memory of a request while it is inside. */
export function bytesOf(params: ServiceContext['params']): number {
  return Math.round(params.requestMb * 1e6);
}

/** Allocates the memory of a new request. */
export function holdMemory(ctx: ServiceContext): void {
  if (ctx.params.requestMb > 0) ctx.allocate(bytesOf(ctx.params));
}

/** Frees the memory of an ended request. */
export function freeMemory(ctx: ServiceContext): void {
  if (ctx.params.requestMb > 0) ctx.free(bytesOf(ctx.params));
}
