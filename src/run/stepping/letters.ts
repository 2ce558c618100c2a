/** A message as a letter: in the words of its protocol, or else in general ones. */
import { CANCEL, type Message, type Status } from '../../kernel/message';
import type { Model } from '../../kernel/model';
import { PROBE } from '../../kernel/probe';
import type { Letter } from '../../kernel/steps';
import { withArticle } from '../../scenario/wording';
import { spell } from '../words';

const MOST_FIELDS = 4;
/** A longer text has no room on a wire. The bar of the message has it. */
const LONGEST_VALUE = 16;

/** The title of a reply, and what its sender does with the request. */
const REPLIES: Readonly<Record<Status, readonly [title: string, does: string]>> = {
  completed: ['Answer', 'answers'],
  degraded: ['Fallback', 'gives a fallback for'],
  failed: ['Error', 'reports an error for'],
  rejected: ['Refusal', 'refuses'],
  timedOut: ['Timeout', 'reports a timeout for'],
  cancelled: ['Cancelled', 'cancels'],
  dropped: ['Dropped', 'drops'],
  lost: ['Lost', 'has lost'],
};

export function letterOf(model: Model, message: Message): Letter {
  for (const id of [message.from, message.to]) {
    const own = model.nodes[model.nodeIndex.get(id) ?? 0].kind.steps?.letter?.(message);
    if (own) return own;
  }
  return { ...generalWords(message), fields: firstFields(message) };
}

/** The name of a message in a sentence, without an article: `read`, `health probe`. */
export function nameOf({ type }: Pick<Message, 'type'>): string {
  return type === PROBE ? 'health probe' : spell(type).replaceAll('-', ' ');
}

function generalWords(message: Message): Omit<Letter, 'fields'> {
  const [from, to, name] = [`{${message.from}}`, `{${message.to}}`, nameOf(message)];
  if (message.connection)
    return { title: `Connection ${message.connection}`, says: `the connection of ${to} to ${from} fails` };
  if (message.role === 'reply') {
    const [title, does] = REPLIES[message.status ?? 'completed'];
    return { title, says: `${from} ${does} the ${name} from ${to}` };
  }
  const title = name.charAt(0).toUpperCase() + name.slice(1);
  if (message.type === CANCEL) return { title, says: `${from} tells ${to} that it no longer waits` };
  return { title, says: `${from} sends ${to} ${withArticle(name)}` };
}

function firstFields({ body, request, attempt, role }: Message): Letter['fields'] {
  const own = typeof body === 'object' ? Object.entries(body ?? {}) : [['value', body]];
  const fields = [
    ...(request > 0 ? [['request', request]] : []),
    ...(role === 'request' && attempt > 1 ? [['attempt', attempt]] : []),
    ...own.filter(([name]) => name !== 'type' && name !== '$shared'),
  ] as [string, unknown][];
  return fields
    .flatMap(([name, value]) => {
      const shown = shortValue(value);
      return shown === null ? [] : [[name, shown] as const];
    })
    .slice(0, MOST_FIELDS);
}

function shortValue(value: unknown): string | number | null {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'number') return Number.isFinite(value) ? Math.round(value * 1000) / 1000 : null;
  return typeof value === 'string' && value !== '' && value.length <= LONGEST_VALUE ? value : null;
}
