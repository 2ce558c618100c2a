/** Maps terms in a lab's story, such as "cache" or "timeout", to the icons that the diagram uses for them. */
import type { Glyph } from '../../../protocol/messages';
import type { MarkName } from '../../../ui/message-mark';

export type TermIcon = { glyph: Glyph } | { mark: MarkName };

const TERM_ICONS: Readonly<Record<string, TermIcon>> = {
  client: { glyph: 'clients' },
  balancer: { glyph: 'balancer' },
  'load balancer': { glyph: 'balancer' },
  gateway: { glyph: 'gateway' },
  service: { glyph: 'service' },
  server: { glyph: 'server' },
  cache: { glyph: 'cache' },
  database: { glyph: 'database' },
  queue: { glyph: 'queue' },
  request: { mark: 'request' },
  reply: { mark: 'reply' },
  response: { mark: 'reply' },
  error: { mark: 'failure' },
  refusal: { mark: 'refusal' },
  rejection: { mark: 'refusal' },
  'health check': { mark: 'probe' },
  'health probe': { mark: 'probe' },
  probe: { mark: 'probe' },
  'lost message': { mark: 'loss' },
  timeout: { mark: 'timeout' },
};

/** The icon for a term, in singular or plural; null for any other word. */
export function iconForTerm(word: string): TermIcon | null {
  const plain = word.trim().toLowerCase();
  const singular = plain.endsWith('ies') ? `${plain.slice(0, -3)}y` : plain.replace(/s$/, '');
  for (const one of [plain, singular]) if (Object.hasOwn(TERM_ICONS, one)) return TERM_ICONS[one] ?? null;
  return null;
}
