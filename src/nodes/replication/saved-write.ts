/** The write that the cards of replicas and routers follow: one whose user was told that it is saved. */
import { isGood, type Message } from '../../kernel/index';
import type { Entry } from '../../patterns/replication/index';
import type { Watched } from '../serving/insides/contract';
import { entriesOf, type Copies, type Copy } from './copies-seen';

export interface Saved {
  entry: Entry;
  copy: Copy;
  router: string;
  toldUs: number;
  tookUs: number;
}

/** Writes are looked for among so many entries. */
export const SEARCHED = 400;
const HELD_SEC = 2;

function routersOf({ world }: Watched): string[] {
  return world.nodes.filter(({ kind }) => kind === 'replica-router').map(({ id }) => id);
}

/** The oldest first. A write has the number of its request as its value. */
function savedOf(seen: Watched, copy: Copy): Saved[] {
  const entries = new Map(entriesOf(copy, copy.kept - SEARCHED).map((entry) => [entry.value, entry]));
  const [routers, askedUs] = [routersOf(seen), new Map<number, number>()];
  return seen.recent().flatMap(({ kind, subject, atUs }) => {
    if (kind !== 'send' && kind !== 'deliver') return [];
    const { request, role, from, to, status } = subject as Message;
    if (role === 'request' && routers.includes(to) && !askedUs.has(request)) askedUs.set(request, atUs);
    const [entry, sinceUs] = [entries.get(request), askedUs.get(request)];
    const isTold =
      kind === 'deliver' && role === 'reply' && routers.includes(from) && status && isGood(status);
    return isTold && entry && sinceUs
      ? [{ entry, copy, router: from, toldUs: atUs, tookUs: atUs - sinceUs }]
      : [];
  });
}

/** The last one, if possible of the first router. */
function lastOf(seen: Watched, some: readonly Saved[]): Saved | undefined {
  const [first] = routersOf(seen);
  return some.slice(-3).findLast(({ router }) => router === first) ?? some.at(-1);
}

/** Of a primary that has failed: a write that is lost, or else one of its last. */
export function writeAtRisk(seen: Watched, { primary, former, fork }: Copies): Saved | undefined {
  const failed = former ?? (primary.isUp ? fork : primary);
  const old = failed === primary && primary.isUp ? [] : savedOf(seen, failed);
  const lost = old.filter(({ entry }) => entry.index > failed.kept);
  return lastOf(seen, lost.length > 0 ? lost : old);
}

/** A recent write, which stays the same for a while. */
export function anyWrite(seen: Watched, { primary }: Copies): Saved | undefined {
  const stepUs = HELD_SEC * seen.secondUs;
  const untilUs = Math.floor(seen.nowUs / stepUs) * stepUs;
  return lastOf(
    seen,
    savedOf(seen, primary).filter(({ toldUs }) => toldUs <= untilUs),
  );
}
