import type { Token } from '../../../patterns/consistency/index';
import type { ClientHistory } from '../../toolkit/client-history';
import type { Sessions } from '../../toolkit/client-sessions';
import type { Findings } from './told';

export type RoamingClientState = Sessions & {
  durable: ClientHistory & { findings: Findings };
  /** For each session, by its number: its token, and the last replica that it asked. */
  tokens: Map<number, Token>;
  replicas: Map<number, string>;
  /** For each replica, the sessions that have failed over from it, and return when it answers a health check. */
  displaced: Map<string, number[]>;
  /** Replicas that did not answer, and the time until which they are not asked. */
  avoided: Map<string, number>;
};
