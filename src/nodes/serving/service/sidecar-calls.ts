/** The requests that pass a sidecar: into its service, and out of it. */
import type { Message, Plain } from '../../../kernel/index';
import { shakesHands, type Certificate } from '../../../patterns/certificates/index';
import { countServed } from '../../../patterns/rollout/tally';
import { clientFields } from '../../toolkit/client-fields';
import type { Route } from '../../toolkit/messages';
import { roundRobinOrder } from '../../toolkit/routing';
import { canServe, lookAtCertificate, type Sidecar } from './sidecar';
import type { ServiceContext } from './context';

/** The name of the timer of a request that waits for the first configuration. */
export const HELD = 'held';

/** The certificate that a request shows: null from a sidecar that has none, undefined from a caller without a sidecar. */
export function shownBy(message: Message): Certificate | null | undefined {
  return (clientFields(message) as { certificate?: Certificate | null }).certificate;
}

/**
 * Tells whether a request goes on to the service. If not, the sidecar has answered or holds it.
 * @param isFetched the service has opened the connection itself, so the other side needs no certificate
 */
export function admits(ctx: ServiceContext, sidecar: Sidecar, message: Message, isFetched: boolean): boolean {
  if (message.role !== 'request') return true;
  if (!sidecar.routes && ctx.nowUs < sidecar.holdsUntilUs) {
    ctx.setTimer(HELD, Math.max(1000, sidecar.holdsUntilUs - ctx.nowUs), message);
    return false;
  }
  if (!canServe(sidecar)) {
    ctx.explain?.(
      message.request,
      'error',
      `The sidecar of {${ctx.id}} fails the request: it has no usable configuration.`,
    );
    countServed(sidecar.served, false);
    ctx.reply(message, 'failed');
    return false;
  }
  if (ctx.params.isEdge || isFetched || knowsCaller(ctx, sidecar, message)) return true;
  lookAtCertificate(ctx, sidecar);
  ctx.count('failedHandshakes');
  ctx.explain?.(
    message.request,
    'mTLS fails',
    `The sidecar of {${ctx.id}} refuses {${message.from}}: ${shownBy(message) === undefined ? 'the call is plaintext, and mTLS is required' : 'one of their certificates is not valid'}.`,
  );
  ctx.reply(message, 'failed');
  return false;
}

function knowsCaller(ctx: ServiceContext, { routes, certificate }: Sidecar, message: Message): boolean {
  const shown = shownBy(message);
  if (shown === undefined) return routes?.isPermissive === true;
  return shakesHands(certificate, shown, message.from, ctx.clockUs());
}

/** A call with the certificate, and the instances that its attempts go to. Null for a callee outside the mesh. */
export function throughSidecar(
  ctx: ServiceContext,
  sidecar: Sidecar,
  to: string,
  question: Pick<Message, 'type' | 'body'>,
): { type: string; body: Plain; targets: readonly string[] } | null {
  const route = sidecar.routes?.services.find(({ name }) => name === to);
  if (!route) return null;
  return {
    type: question.type,
    // A spread with a further field takes several times as long.
    body: Object.assign({}, clientFields(question), { certificate: sidecar.certificate }),
    targets: pickInstances(ctx, sidecar, route),
  };
}

/**
 * The sidecar balances each call by the route from the control plane. The call goes to the first instance, a retry to the next.
 * @shown routes a call to {route.name} through its sidecar
 * @hides callCounts
 * @decides hasCanary && ctx.uniform
 */
// prettier-ignore
function pickInstances(
  ctx: ServiceContext, sidecar: Sidecar, route: Route,
): readonly string[] {
  // Round robin: each call starts one instance further on.
  const callCount = sidecar.callCounts.get(route.name) ?? 0;
  const instances = roundRobinOrder(route.instances, callCount);

  // During a rollout, a random share of the calls tries the canary.
  const hasCanary = route.canary !== '';
  // `uniform` draws a random number between 0 and 1.
  if (hasCanary && ctx.uniform('canary') < route.canaryRatio) {
    const canaryFirst = [route.canary].concat(instances);
    return canaryFirst;
  }
  sidecar.callCounts.set(route.name, callCount + 1);
  return instances;
}
