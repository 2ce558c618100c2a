/** What members tell each other. */
import { mix32 } from '../../kernel/shared/hash';
import type { Shared } from '../../kernel/plain';
import type { Standing } from './machine';

/** An entry of a member's list. The same record travels as news. */
export type MemberEntry = Shared & {
  readonly about: string;
  readonly status: Exclude<Standing, 'unknown'>;
  readonly incarnation: number;
  /** Of a suspected member: those whose own probe of it has failed. */
  readonly accusers: readonly string[];
};

export function beliefOf(
  about: string,
  status: MemberEntry['status'],
  incarnation: number,
  accusers: readonly string[] = [],
): MemberEntry {
  return { $shared: true, about, status, incarnation, accusers };
}

/** A message without the news that rides on it. */
export type Purpose =
  /** `helps` is the member for which a helper asks; empty in a direct probe. */
  | { readonly type: 'ping' | 'ack'; readonly probe: number; readonly helps: string }
  | { readonly type: 'pingFor'; readonly probe: number; readonly target: string }
  /** A helper has got no answer either. */
  | { readonly type: 'nack'; readonly probe: number }
  | { readonly type: 'news' }
  /** Their news is the whole list. */
  | { readonly type: 'exchange' | 'exchangeReply'; readonly knowsRumour: boolean }
  | { readonly type: 'rumour'; readonly tells: boolean; readonly asks: boolean }
  | { readonly type: 'rumourReply'; readonly tells: boolean; readonly knew: boolean };

export type Gossip = Purpose & { readonly news: readonly MemberEntry[]; readonly checksum: number };

export function checksumOf(news: readonly MemberEntry[]): number {
  return news.reduce((sum, { status, incarnation }) => mix32(mix32(sum ^ incarnation) ^ status.length), 1);
}
