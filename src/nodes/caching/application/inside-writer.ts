/** The phone of somebody who writes: what was confirmed to them, what has become of it, and the write that they wait for. */
import { stateOf, type Message } from '../../../kernel/index';
import { unflushed } from '../../../patterns/caching-strategies/index';
import { clientFields } from '../../serving/client-fields';
import type { Seen } from '../../serving/insides/contract';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { keyWord, rowOf as storedRow, valueWord } from '../../serving/insides/slots';
import { LOSSES, type Losses } from '../cache/state';
import { slowWrites } from '../copies';
import { CACHE } from '../kinds';
import type { ApplicationContext, ApplicationState } from './state';

type Application = Seen<ApplicationState, ApplicationContext['params']>;
type Write = { key: number; value: number };

const SHOWN = 3;

/** The last confirmed write of each key. */
function confirmedWrites({ recent, node }: Application): Write[] {
  const [asked, confirmed] = [new Map<number, Write>(), new Map<number, Write>()];
  for (const { kind, subject } of recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Message;
    const { type, role, from, to, request, status } = message;
    const { key = 0, value = 0 } = clientFields(message);
    if (type === 'write' && role === 'request' && to === node.id) asked.set(request, { key, value });
    const write = role === 'reply' && from === node.id && status === 'completed' && asked.get(request);
    if (write && kind === 'send') confirmed.set(write.key, write);
  }
  return [...confirmed.values()].sort((a, b) => a.key - b.key);
}

/** Only where a lab asks for it. */
export function writer(seen: Application): Screen | null {
  const { params, world, shows, names } = seen;
  if (shows.length === 0) return null;
  const node = seen.named(params.cache).at(0);
  const cache = node && stateOf(node, CACHE);
  const lost = (world.notes.get(LOSSES) as Losses | undefined)?.get(params.cache)?.writes ?? [];
  const rowOf = ({ key, value }: Write): ScreenItem => ({
    id: key,
    form: 'row',
    text: keyWord(seen, key),
    end: valueWord(seen, key, value),
  });
  const database = seen.named(params.database).at(0);
  // Each row has the newest value that was written for its key.
  const items = confirmedWrites(seen).flatMap((write): ScreenItem | [] => {
    if (lost.some(({ key, value }) => key === write.key && value === write.value))
      return { ...rowOf(write), small: '“saved”, but lost', state: 'harm' };
    const unsaved = cache && unflushed(cache.buffer, write.key);
    if (unsaved) return { ...rowOf({ ...write, value: unsaved.value }), small: '“saved”, only in the cache' };
    const stored = database && storedRow(database, write.key);
    return stored
      ? { ...rowOf({ ...write, value: stored.value }), small: `saved in ${params.database}`, state: 'good' }
      : [];
  });
  const waiting = cache ? slowWrites(seen, [seen.node]).at(0) : undefined;
  const harmed = items.filter(({ state }) => state === 'harm');
  const thing = names.words?.thing ?? 'value';
  const screen = {
    is: 'screen',
    title: `Your new ${thing}s`,
    of: '',
    who: names.words?.writer ?? 'one who writes',
  } as const;
  if (harmed.length > 0)
    return {
      ...screen,
      items: harmed.slice(0, SHOWN + 1),
      verdict: { text: `These new ${thing}s are lost.`, stress: 'hurts' },
    };
  if (!waiting)
    return {
      ...screen,
      items: items.slice(0, SHOWN + 1),
      verdict: { text: cache ? 'Confirmed.' : 'Nothing is lost.', stress: 'calm' },
    };
  const row: ScreenItem = {
    ...rowOf({ key: waiting.key, value: waiting.writes }),
    small: 'saving …',
    state: 'waits',
  };
  const others = items.filter(({ id }) => id !== waiting.key).slice(0, SHOWN);
  return { ...screen, items: [row, ...others], verdict: { text: 'Has to wait.', stress: 'warns' } };
}
