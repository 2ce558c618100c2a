/** The inside of an API: its last responses, each with its status and with what its body says. */
import type { Message } from '../../../kernel/message';
import { reasonOf } from '../../../patterns/edge/index';
import { hidesFailure } from '../../../patterns/http-api/index';
import { httpResponseIn } from '../../serving/http';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Piece } from '../../serving/insides/instruments';
import type { LogEntry, LogList } from '../../serving/insides/log';
import { NO_NUMBER } from '../../serving/insides/notes';
import { entriesOf } from '../../serving/insides/own-entries';
import { API_SERVICE } from '../kinds';
import type { ApiState } from './index';
import type { ApiParams } from './params';

const LISTED = 6;
const STEPS_A_SECOND = 2;

/** The last responses before the current half second. */
function responses({ node, params, recent, nowUs, secondUs }: Watched<ApiParams>): LogList {
  const stepUs = secondUs / STEPS_A_SECOND;
  const last = entriesOf(node, recent)
    .filter(
      ({ kind, subject, atUs }) =>
        kind === 'send' && (subject as Message).role === 'reply' && atUs <= nowUs - (nowUs % stepUs),
    )
    .slice(-LISTED);
  const entries = last.flatMap(({ subject }, at): LogEntry[] => {
    const { body, attempt } = subject as Message;
    const response = httpResponseIn(body);
    if (!response) return [];
    const { status } = response;
    const isVain = attempt > 1 && status >= 500;
    const says = hidesFailure(response)
      ? 'body: “success: false”'
      : status >= 400
        ? 'body: the error'
        : 'body: the data';
    return [
      {
        at,
        text: `${String(status)} ${reasonOf(status)}|${String(status)}`,
        end: isVain ? `the same request, try ${String(attempt)}` : response.body === '' ? undefined : says,
        state: hidesFailure(response) || isVain ? 'harm' : status >= 500 ? 'late' : 'settled',
      },
    ];
  });
  return {
    is: 'log',
    form: 'list',
    name: 'Its last answers',
    empty: 'no response yet',
    entries,
    ...(params.errors === 'always200'
      ? { off: { name: 'No error status', says: 'a failure is sent as 200 OK' } }
      : {
          below: { text: 'Error status: a failure is sent as 503|A failure is sent as 503', state: 'late' },
        }),
  };
}

function piece({ role, body }: Message): Pick<Piece, 'text' | 'look'> | null {
  const response = role === 'reply' ? httpResponseIn(body) : null;
  if (!response) return null;
  return {
    text: String(response.status),
    look: hidesFailure(response) ? 'wrong' : 'answers',
  };
}

export const inside = defineInside<ApiState, ApiParams>({
  kind: API_SERVICE,
  head: () => ({ said: NO_NUMBER }),
  lasting: { responses },
  piece,
});
