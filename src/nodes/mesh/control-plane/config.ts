/** What a control plane tells its sidecars: routes, the proxy config, certificates. */
import { namesIn, US_PER_MS } from '../../../kernel/index';
import { issue, type Certificate } from '../../../patterns/certificates/index';
import { listedIn } from '../../../patterns/registry/index';
import type { MeshConfig, Route, Routes } from '../../toolkit/messages';
import { breakerParams } from '../../toolkit/policies/circuit-breaker/params';
import { policyUse } from '../../toolkit/policies/flatten';
import { retryParams } from '../../toolkit/policies/retry/params';
import { within } from '../../toolkit/traits/timeout';
import type { ControlContext, Mesh } from './state';

export function servicesOf({ params }: ControlContext): string[] {
  return namesIn({ many: true }, params.services);
}

/** The routes that follow from the parameters and from who reports. */
export function routesOf(
  ctx: ControlContext,
  { listing, trials }: Pick<Mesh, 'listing' | 'trials'>,
  version: number,
): Routes {
  const { params } = ctx;
  const { canary, isPermissive, loadsUnchecked, forgetsFile } = params;
  const services = servicesOf(ctx).map((name): Route => {
    const listed = ctx.places(name).filter((id) => listing.leases.has(id));
    const isTried = listed.includes(canary) && trials.canary.mode === 'onTrial';
    return {
      name,
      instances: listed.filter((id) => id !== canary),
      canary: isTried ? canary : '',
      canaryRatio: isTried ? params.canaryRatio : 0,
    };
  });
  const policies = [
    ...within(params.timeoutMs),
    ...policyUse('retry', 'retry', retryParams, params),
    ...policyUse('circuit-breaker', 'breaker', breakerParams, params),
  ];
  return { $shared: true, version, services, policies, isPermissive, loadsUnchecked, forgetsFile };
}

/** Makes and pushes a new version of the routes, when they have changed. */
export function updateRoutes(ctx: ControlContext, mesh: Mesh): void {
  const routes = routesOf(ctx, mesh, mesh.routes.version);
  ctx.gauge('canaryPercent', 100 * Math.max(0, ...routes.services.map(({ canaryRatio }) => canaryRatio)));
  ctx.gauge('listed', mesh.listing.leases.size);
  if (JSON.stringify(routes) === JSON.stringify(mesh.routes)) return;
  mesh.routes = { ...routes, version: routes.version + 1 };
  push(ctx, mesh);
}

export function push(ctx: ControlContext, mesh: Mesh, to: readonly string[] = listedIn(mesh.listing)): void {
  for (const id of to) ctx.send(id, 'config', configFor(ctx, mesh, id, null));
}

export function configFor(
  ctx: ControlContext,
  mesh: Mesh,
  id: string,
  certificate: Certificate | null,
): MeshConfig {
  const triesFile = id === ctx.params.canary && mesh.trials.file.mode === 'onTrial';
  return { atUs: ctx.nowUs, routes: mesh.routes, file: triesFile ? mesh.newestFile : mesh.file, certificate };
}

/** @param used the part of its life that is over already */
export function certificateFor(ctx: ControlContext, id: string, used = 0): Certificate {
  const lifeUs = Math.round(ctx.params.certificateMs * US_PER_MS);
  return issue(id, ctx.clockUs() - Math.round(used * lifeUs), lifeUs);
}
