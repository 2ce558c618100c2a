/** The inside of a router: the phone of one user who has saved something, and what the primary has of it. */
import type { Message } from '../../../kernel/message';
import { isGood } from '../../../kernel/message';
import type { Entry } from '../../../patterns/replication/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import { valueWords, type Screen, type ScreenItem } from '../../serving/insides/screen';
import { lasting } from '../../serving/phrases';
import { copiesOf, entriesOf, numberOf, type Copies, type Copy } from '../copies-seen';

type Router = Watched<{ replicas: string }>;

/** A write whose user was told that it is saved. */
interface Saved {
  entry: Entry;
  copy: Copy;
  router: string;
  toldUs: number;
  tookUs: number;
}

/** Writes and old values are looked for among so many entries. */
const SEARCHED = 400;
const HELD_SEC = 2;

/** The oldest first. A write has the number of its request as its value. */
function savedOf({ recent, world, node }: Router, copy: Copy): Saved[] {
  const entries = new Map(entriesOf(copy, copy.kept - SEARCHED).map((entry) => [entry.value, entry]));
  const routers = world.nodes.filter(({ kind }) => kind === node.kind).map(({ id }) => id);
  const askedUs = new Map<number, number>();
  return recent().flatMap(({ kind, subject, atUs }) => {
    if (kind !== 'send' && kind !== 'deliver') return [];
    const { request, role, from, to, status } = subject as Message;
    if (role === 'request' && routers.includes(to) && !askedUs.has(request)) askedUs.set(request, atUs);
    const [entry, sinceUs] = [entries.get(request), askedUs.get(request)];
    const isTold = kind === 'deliver' && role === 'reply' && routers.includes(from) && status && isGood(status);
    return isTold && entry && sinceUs ? [{ entry, copy, router: from, toldUs: atUs, tookUs: atUs - sinceUs }] : [];
  });
}

/** A write that is lost, or else the last of a primary that has failed, or else any. */
function followedOf(seen: Router, { primary, former, fork }: Copies): Saved | undefined {
  const ownFirst = (some: Saved[]) => some.findLast(({ router }) => router === seen.node.id) ?? some.at(-1);
  const failed = former ?? (primary.isUp ? fork : primary);
  const old = failed === primary && primary.isUp ? [] : savedOf(seen, failed);
  const stepUs = HELD_SEC * seen.secondUs;
  const untilUs = Math.floor(seen.nowUs / stepUs) * stepUs;
  return (
    ownFirst(old.filter(({ entry }) => entry.index > failed.kept)) ??
    ownFirst(old) ??
    ownFirst(savedOf(seen, primary).filter(({ toldUs }) => toldUs <= untilUs))
  );
}

function outcomeOf(seen: Router, copies: Copies, saved: Saved): Pick<Screen, 'items' | 'verdict'> {
  const { entry, copy, toldUs, tookUs } = saved;
  const words = (one: Entry): string => valueWords(seen.names, numberOf(copies, copy, one));
  const told = { form: 'value', text: words(entry), state: 'good' } as const;
  const first = { ...told, small: `At ${lasting(toldUs)} you wrote`, end: `Saved in ${lasting(tookUs)}` };
  const small = `Then ${copies.primary.id} took over with`;
  if (entry.index > copy.kept) {
    const old = entriesOf(copy, copy.kept - SEARCHED, copy.kept).findLast(({ key }) => key === entry.key);
    const shown: ScreenItem = old
      ? { form: 'value', small, text: words(old), end: 'the old one', state: 'harm' }
      : { form: 'value', small, text: 'no such change', state: 'harm' };
    return { items: [first, shown], verdict: { text: 'Your change is gone.', stress: 'hurts' } };
  }
  if (copy !== copies.primary) {
    const items = [first, { ...told, small, end: 'your change' }];
    return { items, verdict: { text: 'Your change is safe.', stress: 'calm' } };
  }
  const { length } = copies.all.filter(({ kept }) => kept >= entry.index);
  const text = length > 1 ? `It is on ${String(length)} databases.` : `It is only on ${copy.id}.`;
  return { items: [first], verdict: { text, stress: length > 1 ? 'calm' : 'warns' } };
}

function screen(seen: Router): Screen {
  const copies = copiesOf(seen.world, seen.params.replicas);
  const saved = copies && followedOf(seen, copies);
  const title = seen.names.words?.title ?? 'Your data';
  const outcome = saved ? outcomeOf(seen, copies, saved) : { items: [] };
  return { is: 'screen', title, of: saved?.router, who: 'one of its users', ...outcome };
}

export const inside = defineInside({ kind: 'replica-router', lasting: { screen } });
