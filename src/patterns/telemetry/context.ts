/** The context that a request carries from service to service: the header `traceparent` of W3C Trace Context. */
import { mix32 } from '../../kernel/shared/hash';

export type TraceContext = {
  readonly traceId: string;
  /** The span of the caller. */
  readonly parentId: string;
  readonly isSampled: boolean;
};

const HEADER = /^(?!ff)([\da-f]{2})-(?!0{32})([\da-f]{32})-(?!0{16})([\da-f]{16})-([\da-f]{2})(-.*)?$/;
const LENGTH = 55;

/** [TM1] [TM2] @returns null for a header that must be ignored */
export function parseTraceparent(header: string): TraceContext | null {
  const match = HEADER.exec(header);
  if (match === null) return null;
  const [, version, traceId, parentId, flags] = match;
  if (version === '00' && header.length > LENGTH) return null;
  return { traceId, parentId, isSampled: (Number.parseInt(flags, 16) & 1) === 1 };
}

export function formatTraceparent({ traceId, parentId, isSampled }: TraceContext): string {
  return `00-${traceId}-${parentId}-${isSampled ? '01' : '00'}`;
}

/** An id that looks random and is never all zeros. The same numbers give the same id. */
export function idOf(digits: 16 | 32, ...numbers: number[]): string {
  let id = '';
  for (let word = 1; id.length < digits; word++) {
    const bits = numbers.reduce((hash, number) => mix32(hash + number), mix32(digits + word));
    id += (bits >>> 0 || 1).toString(16).padStart(8, '0');
  }
  return id;
}

/** [TM4] A number in [0, 1) that follows from the id alone, so every sampler gets the same one for a trace. */
export function traceIdFraction(traceId: string): number {
  return Number.parseInt(traceId.slice(-8), 16) / 2 ** 32;
}
