/** The write that the cards of replicas and routers follow: one that is saved, or waits for a missing ack. */
import { isGood, type Sent } from '../../kernel/index';
import type { Watched } from '../display/details/contract';
import { heldUs } from '../display/details/sent';
import { acksOf, blockedWrite, HELD_SEC, type AckedWrite, type BlockedWrite } from './acks';
import { entriesOf, type Copies, type Copy } from './copies-seen';
import type { ReplicationMessages } from './messages';

export interface Saved extends AckedWrite {
  /** The router that the user has asked. */
  router: string;
  askedUs: number;
  toldUs: number;
  /** The time from sending its copy to answering; 0 when the primary answered first. */
  waitedUs: number;
}

/** Writes are looked for among so many entries. */
export const SEARCHED = 400;
/** A write of this age has had time for a synchronous copy too, so it is confirmed in a break and in its fix. */
const CONFIRMED_US = 260_000;

/** The oldest first. A write has the number of its request as its value. */
function savedOf({ world, recent, asked: followed }: Watched, copy: Copy): Saved[] {
  const entries = new Map(entriesOf(copy, copy.kept - SEARCHED).map((entry) => [entry.value, entry]));
  const routers = world.nodes.filter(({ kind }) => kind === 'replica-router').map(({ id }) => id);
  const [asked, shipped, waited] = [1, 2, 3].map(() => new Map<number, number>());
  const [confirmed, acked] = [new Map<string, number>(), new Map<number, string[]>()];
  const found: Saved[] = [];
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Sent<ReplicationMessages>;
    const { request, role, from, to, status } = message;
    if (message.type === 'records' && from === copy.id)
      for (const { value } of message.body.entries) if (!shipped.has(value)) shipped.set(value, atUs);
    if (message.type === 'received' && kind === 'deliver' && to === copy.id)
      confirmed.set(from, Math.max(confirmed.get(from) ?? 0, message.body.upTo));
    if (role === 'request' && routers.includes(to) && !asked.has(request)) asked.set(request, atUs);
    const [entry, askedUs] = [entries.get(request), asked.get(request)];
    if (role !== 'reply' || !entry || !askedUs || !status || !isGood(status)) continue;
    if (kind === 'send' && from === copy.id) {
      waited.set(request, atUs - (shipped.get(request) ?? atUs));
      acked.set(
        request,
        [...confirmed].flatMap(([id, upTo]) => (upTo >= entry.index ? id : [])),
      );
    }
    // The followed write is searched in all logs, and belongs to the database that has acknowledged it.
    if (request === followed && !waited.has(request)) continue;
    const [waitedUs = 0, ackedBy = []] = [waited.get(request), acked.get(request)];
    if (kind === 'deliver' && routers.includes(from))
      found.push({ entry, copy, router: from, askedUs, toldUs: atUs, waitedUs, ackedBy });
  }
  return found.sort((a, b) => a.entry.index - b.entry.index);
}

/** Leaves out the writes that were saved in an earlier replication mode. */
function savedInMode(seen: Watched, copies: Copies, copy: Copy): Saved[] {
  const { needed } = acksOf(seen, copies, copy);
  const mayFallBack = Number(seen.named(copy.id)[0].params.fallsBackMs) > 0;
  return savedOf(seen, copy).filter(({ ackedBy: { length } }) =>
    mayFallBack ? length <= needed : length === needed,
  );
}

/** Of a primary that has failed: a write that is lost, or else one of its last. */
function writeAtRisk(seen: Watched, copies: Copies): Saved | undefined {
  const { primary, former, fork } = copies;
  const failed = former ?? (primary.isUp ? fork : primary);
  const old = failed === primary && primary.isUp ? [] : savedInMode(seen, copies, failed);
  const lost = old.filter(({ entry }) => entry.index > failed.kept);
  const some = lost.length > 0 ? lost : old;
  return some.findLast(({ askedUs }) => askedUs <= (seen.troubleUs ?? Infinity) - CONFIRMED_US) ?? some.at(0);
}

/** In real seconds: a recent write is at least so old, so that healthy replicas have it when it is chosen. */
const REPLICATED_SEC = 0.5;

/** The write that the user follows, one that is blocked or at risk, or else a recent one, which stays the same for a while. */
export function followedWrite(seen: Watched, copies: Copies): Saved | BlockedWrite | undefined {
  if (seen.asked !== undefined)
    return copies.all.flatMap((copy) => savedOf(seen, copy)).find(({ entry }) => entry.value === seen.asked);
  const affected = blockedWrite(seen, copies) ?? writeAtRisk(seen, copies);
  if (affected) return affected;
  const stepUs = heldUs(seen, HELD_SEC);
  const untilUs = Math.floor(seen.nowUs / stepUs) * stepUs - REPLICATED_SEC * seen.secondUs;
  // A phone shows no write that went through another router. The replicas follow the phone of the first.
  const routers = [seen.node, ...seen.world.nodes.filter(({ up }) => up)];
  const own = routers.find(({ kind }) => kind === 'replica-router')?.id;
  const saved = savedInMode(seen, copies, copies.primary).filter(({ router }) => router === own);
  return saved.findLast(({ toldUs }) => toldUs <= untilUs) ?? saved.at(0);
}
