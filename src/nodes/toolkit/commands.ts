/** The commands that a `raft-client` sends to a cluster with a leader, and how a server of any protocol answers them. */
import { counter, histogram, US_PER_MS } from '../../kernel/index';
import type { Asked, Context, MetricSpec, OtherType, Sent, Shared } from '../../kernel/index';
import type { MessageDescription } from '../display/index';
import type { Answer, Operation } from '../../patterns/raft/index';

type Command = { question: CommandBody; answer: CommandAnswer; refusal: CommandAnswer };

export type CommandMessages = { read: Command; write: Command; cas: Command };

/** The request of a client: a command of its session. */
export type CommandBody = {
  readonly session: string;
  readonly serial: number;
  readonly operation: Operation;
  /** The highest `index` of the answers so far, from a client that stays with its server. */
  readonly seen?: number;
};

/** The answer to a client. */
export type CommandAnswer = {
  /** For a completed command. */
  readonly ok: boolean;
  readonly value: number | null;
  /** The answer includes the log up to this index. */
  readonly index: number;
  /** The leader that the server knows; empty for none. */
  readonly leader: string;
};

/** The part of a server's state with the commands that have no answer yet, by their token. */
export type OpenCommands = {
  asked: Map<number, Shared & { readonly message: Asked<CommandMessages>; readonly arrivedUs: number }>;
  askedCount: number;
};

export const COMMAND_FIELDS = { read: 'serial', write: 'serial', cas: 'serial' } as const;

/** A metric of each server. */
export const redirects: MetricSpec = counter(
  'requests',
  'client requests redirected to another server',
  'less',
);

/** A metric of the run. */
export const commitLatencyMs: MetricSpec = histogram(
  'ms',
  'latency of a command, measured at the leader',
  'less',
);

/** A metric of the run. */
export const serverMessages: MetricSpec = counter(
  'messages',
  'protocol messages that servers have sent to each other',
  'less',
);

/** Keeps a command until it is answered. @returns the command with its token */
export function keepCommand(
  open: OpenCommands,
  message: Asked<CommandMessages>,
  nowUs: number,
): CommandBody & { token: number } {
  const { session, serial, operation } = message.body;
  const token = ++open.askedCount;
  open.asked.set(token, { $shared: true, message, arrivedUs: nowUs });
  return { token, session, serial, operation };
}

type Answering = Pick<Context<never, CommandMessages>, 'id' | 'nowUs' | 'reply' | 'count' | 'observe'>;

/** The kind has the metrics `redirects` and `commitLatencyMs`. */
export function answerCommand(ctx: Answering, open: OpenCommands, token: number, told: Answer): void {
  const asked = open.asked.get(token);
  if (asked === undefined) return;
  open.asked.delete(token);
  const { message, arrivedUs } = asked;
  if (told.outcome === 'done') {
    const { ok, value } = told.result;
    if (message.type !== 'read') ctx.observe('commitLatencyMs', (ctx.nowUs - arrivedUs) / US_PER_MS);
    ctx.reply(message, 'completed', { ok, value, index: told.index, leader: ctx.id });
    return;
  }
  const { leader } = told;
  if (told.outcome === 'redirect') ctx.count('redirects');
  const status = told.outcome === 'redirect' ? 'rejected' : 'failed';
  ctx.reply(message, status, { ok: false, value: null, index: 0, leader });
}

/** An operation in about eight letters. Key 0 is not named, since most labs have no other. */
export function shortOperation(operation: Operation): string {
  const key = operation.key === 0 ? '' : ` k${operation.key}`;
  if (operation.kind === 'read') return `read${key}`;
  return `${operation.kind === 'write' ? 'write' : 'swap'} ${operation.value}${key}`;
}

const KEY_NAMES = 'xyzabcdefghuvw';

/** The name of a key in a cell or a step: `x`, `y`, `z`, … */
export function keyName(key: number): string {
  return KEY_NAMES.charAt(key) || `k${key}`;
}

/** An operation as an entry of a log: `x=3`, `read x`. A compare-and-set may fail, so it has a question mark. */
export function shortCommand(operation: Operation): string {
  const key = keyName(operation.key);
  if (operation.kind === 'read') return `read ${key}`;
  return `${key}=${operation.value}${operation.kind === 'cas' ? '?' : ''}`;
}

/** A scenario may connect any nodes, and others have reads and writes of their own. */
function isCommand(
  message: Sent<CommandMessages>,
): message is Exclude<Sent<CommandMessages>, { type: OtherType }> {
  const { type, role, body } = message;
  return type in COMMAND_FIELDS && (role === 'reply' ? 'leader' : 'serial') in Object(body);
}

/** A command, or its answer, as a letter. */
export function commandLetter(message: Sent<CommandMessages>): MessageDescription | null {
  if (!isCommand(message)) return null;
  const [from, to] = [`{${message.from}}`, `{${message.to}}`];
  if (message.role !== 'reply') {
    const { operation } = message.body;
    const key = keyName(operation.key);
    if (operation.kind === 'read')
      return { title: 'Read', says: `${from} asks ${to} for ${key}`, fields: [['key', key]] };
    const { value } = operation;
    const sets = `${from} asks ${to} to set ${key} to ${value}`;
    const fields = [
      ['key', key],
      ['value', value],
    ] as const;
    if (operation.kind === 'write') return { title: 'Write', says: sets, fields };
    const expected = String(operation.expected ?? 'empty');
    return {
      title: 'Compare-and-set',
      says: `${sets} if it is ${expected}`,
      fields: [...fields, ['expected', expected]],
    };
  }
  const { status, body } = message;
  if (status === 'completed' && body)
    return {
      title: 'Response',
      says: `${from} responds to ${to}`,
      fields: [['value', body.value ?? 'empty']],
    };
  if (status !== 'rejected' || !body) return null;
  const leader = body.leader === '' ? 'unknown' : body.leader;
  return {
    title: 'Redirect',
    says: `${from} tells ${to} that it is not the leader`,
    fields: [['leader', leader]],
  };
}
