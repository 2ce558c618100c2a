/** The messages of one read and of one write, as arrows that are numbered in the order in which they were sent. */
import { clientFields } from '../../toolkit/client-fields';
import type { Arrow } from '../../display/details/arrows';
import type { Watched } from '../../display/details/contract';
import { keyOf, type Sent } from '../../display/details/sent';
import { keyWord, valueWord } from '../../display/details/slots';
import { bodyOf } from '../reader';
import type { Example } from './examples';

const READ_VERBS: Partial<Record<string, string>> = { read: 'load', set: 'fill' };
const WRITE_VERBS: Partial<Record<string, string>> = { delete: 'delete', set: 'update' };

function arrowOf({ message: { from, to, sentAtUs }, fate }: Sent, text: string, look: Arrow['look']): Arrow {
  return { from, to, text, look, fate, sentUs: sentAtUs };
}

function callArrow(seen: Watched, call: Sent, verb: string, look: Arrow['look']): Arrow {
  return arrowOf(call, `${verb} ${keyWord(seen, keyOf(call))}|${verb}`, look);
}

function errorArrows({ reply }: Sent): Arrow[] {
  return reply && reply.message.status !== 'completed' ? [arrowOf(reply, 'error', 'wrong')] : [];
}

function responseArrows(seen: Watched, call: Sent, isStale: boolean): Arrow[] {
  const { message, reply } = call;
  if (reply?.message.status !== 'completed' || message.type === 'set') return errorArrows(call);
  if (bodyOf(reply.message).hit)
    return [isStale ? arrowOf(reply, 'stale hit|stale', 'wrong') : arrowOf(reply, 'hit', 'answers')];
  if (message.type === 'get') return [arrowOf(reply, 'miss', 'repeat')];
  return [arrowOf(reply, seen.names.words?.thing ?? 'value', 'answers')];
}

function numbered(arrows: readonly Arrow[]): Arrow[] {
  return arrows
    .toSorted((a, b) => (a.sentUs ?? 0) - (b.sentUs ?? 0))
    .map((arrow, i) => ({ ...arrow, order: i + 1 }));
}

export function readPath(seen: Watched, { calls, refresh }: Example, isStale: boolean): Arrow[] {
  const arrows = calls.flatMap((call) => [
    callArrow(seen, call, READ_VERBS[call.message.type] ?? 'get', 'asks'),
    ...responseArrows(seen, call, isStale),
  ]);
  if (refresh)
    arrows.push({
      ...callArrow(seen, refresh, 'reload', 'repeat'),
      note: 'in the background: no reader waits|in the background',
    });
  return numbered(arrows);
}

function writeArrow(seen: Watched, call: Sent): Arrow {
  const verb = WRITE_VERBS[call.message.type] ?? 'write';
  if (call.message.type !== 'set') return callArrow(seen, call, verb, 'note');
  const { key = 0, value = 0 } = clientFields(call.message);
  const [name, written] = [keyWord(seen, key), valueWord(seen, key, value)];
  return arrowOf(call, `${verb} ${name} = ${written}|${name} = ${written}|${written}`, 'note');
}

/** Acknowledgements are left out, to keep room for the read. */
export function writePath(seen: Watched, { calls }: Example): Arrow[] {
  return numbered(calls.flatMap((call) => [writeArrow(seen, call), ...errorArrows(call)]));
}
