/** The inside of an API: its last responses, each with its status and with what its body says. */
import type { Message } from '../../../kernel/message';
import { reasonOf } from '../../../patterns/edge/index';
import { hidesFailure } from '../../../patterns/http-api/index';
import { httpResponseIn } from '../../serving/http';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Piece } from '../../serving/insides/instruments';
import type { LogEntry, LogList } from '../../serving/insides/log';
import { entriesOf } from '../../serving/insides/own-entries';
import { API_SERVICE } from '../kinds';
import type { ApiState } from './index';
import type { ApiParams } from './params';

const LISTED = 8;
const ROWS_A_SECOND = 2;

/** The first response of each half second. */
function responses({ node, params, recent, secondUs }: Watched<ApiParams>): LogList {
  const sampled = new Map<number, Message>();
  for (const { kind, subject, atUs } of entriesOf(node, recent)) {
    const step = Math.floor((atUs * ROWS_A_SECOND) / secondUs);
    if (kind === 'send' && !sampled.has(step) && (subject as Message).role === 'reply')
      sampled.set(step, subject as Message);
  }
  const last = [...sampled].slice(-LISTED);
  const entries = last.flatMap(([, { body }], i): LogEntry[] => {
    const response = httpResponseIn(body);
    if (!response) return [];
    const { status } = response;
    const says = hidesFailure(response) ? 'success: false' : status >= 400 ? 'the error' : 'the data';
    return [
      {
        at: last[0][0] + i,
        text: `${String(status)} ${reasonOf(status)}|${String(status)}`,
        end: response.body === '' ? undefined : says,
        state: hidesFailure(response) ? 'harm' : status >= 500 ? 'late' : 'settled',
      },
    ];
  });
  return {
    is: 'log',
    form: 'list',
    name: 'status, and what the body has',
    empty: 'no response yet',
    entries,
    ...(params.errors === 'always200'
      ? { off: { name: 'No error status', says: 'a failure is sent as 200 OK' } }
      : { below: { text: 'A failure is sent as 503', state: 'late' } }),
  };
}

function piece({ role, body }: Message): Pick<Piece, 'text' | 'look'> | null {
  const response = role === 'reply' ? httpResponseIn(body) : null;
  if (!response) return null;
  return {
    text: String(response.status),
    look: hidesFailure(response) ? 'wrong' : response.status >= 400 ? 'repeat' : 'answers',
  };
}

export const inside = defineInside<ApiState, ApiParams>({ kind: API_SERVICE, lasting: { responses }, piece });
