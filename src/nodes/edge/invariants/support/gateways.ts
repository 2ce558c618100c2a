/** What invariants see of the requests at gateways. They judge the messages, and not what a gateway says of itself. */
import { diskOf } from '../../../../kernel/index';
import type { LifecycleEntry, Message, SeenNode, SeenWorld, TraceEntry } from '../../../../kernel/index';
import type { HttpRequest } from '../../../../patterns/edge/index';
import {
  ALL_CHECKS,
  verifyToken,
  type Claims,
  type TokenProblem,
  type Verifier,
} from '../../../../patterns/tokens/index';
import { API_GATEWAY, AUTH_SERVICE } from '../../kinds';
import { attemptName, AUDIENCE, bearerOf, ISSUER } from '../../site';

/** Requests without a reply, by name. A network may deliver one several times. */
export type Open = Map<string, { message: Message; copies: number; atUs: number }>;

/** The entries that `follow` needs. */
export const FOLLOWED = ['deliver', 'send', 'node'] as const;

/** The node at which an entry happens. The entry of a sending names its link. */
export function nodeAt({ kind, node }: TraceEntry, { nodes, links }: SeenWorld): SeenNode {
  return nodes[kind === 'send' ? links[node].from : node];
}

/** The message of an entry at a gateway; null for other entries. */
export function messageAtGateway(entry: TraceEntry, world: SeenWorld): Message | null {
  const isMessage = entry.kind === 'deliver' || entry.kind === 'send';
  return isMessage && nodeAt(entry, world).kind === API_GATEWAY ? (entry.subject as Message) : null;
}

/** Keeps the open requests. @returns a reply that a gateway sends, and its request if that was open */
export function follow(
  open: Open,
  entry: TraceEntry,
  world: SeenWorld,
): { reply: Message; asked: Message | null; askedAtUs: number } | null {
  if (
    entry.kind === 'node' &&
    ['crashes', 'dies', 'leaves'].includes((entry.subject as LifecycleEntry).change)
  )
    for (const [name, { message }] of open) if (message.to === world.nodes[entry.node].id) open.delete(name);
  const message = messageAtGateway(entry, world);
  // A reset or a refusal comes from the machine of a killed gateway, and is no answer of the gateway.
  if (message?.type !== 'http' || message.connection) return null;
  const name = attemptName(message);
  const known = open.get(name);
  if (entry.kind === 'deliver' && message.role === 'request')
    open.set(name, { message, copies: (known?.copies ?? 0) + 1, atUs: known?.atUs ?? entry.atUs });
  if (entry.kind !== 'send' || message.role !== 'reply') return null;
  if (known && --known.copies === 0) open.delete(name);
  return { reply: message, asked: known?.message ?? null, askedAtUs: known?.atUs ?? 0 };
}

/**
 * The token of a request as its issuer would judge it at a true time; null without a token or an issuer.
 * @param rules replace those of the issuer
 */
export function truthOf(
  request: HttpRequest,
  world: SeenWorld,
  atUs: number,
  rules: Partial<Verifier> = {},
): Claims | TokenProblem | null {
  const token = bearerOf(request);
  const disk = world.nodes.map((node) => diskOf(node, AUTH_SERVICE)).find((one) => one !== null);
  if (token === null || !disk) return null;
  const own = { ...disk, issuer: ISSUER, audience: AUDIENCE, leewayUs: 0, checks: ALL_CHECKS };
  return verifyToken(token, { ...own, ...rules }, atUs);
}
