/** The legend of a request's critical path. Pure. */
import type { LatencyPart } from '../../../../protocol/messages';

type Kind = LatencyPart['kind'];

interface LatencySum {
  kind: Kind;
  title: string;
  us: number;
  share: number;
}

const MAX_NAMED = 2;

export function titleOf(kind: Kind, nodes: readonly string[]): string {
  if (kind === 'network') return 'network';
  if (kind === 'retrying') return 'waiting for timeouts and retries';
  return `${kind} at ${nodes.length > MAX_NAMED ? `${nodes.length} nodes` : nodes.join(' and ')}`;
}

function durationUs(parts: readonly LatencyPart[]): number {
  return parts.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0);
}

/** The largest sum comes first. */
export function sumByKind(parts: readonly LatencyPart[]): LatencySum[] {
  const sums = [...new Set(parts.map(({ kind }) => kind))].map((kind) => {
    const own = parts.filter((part) => part.kind === kind);
    const title = titleOf(kind, [...new Set(own.map(({ node }) => node))]);
    return { kind, title, us: durationUs(own), share: durationUs(own) / durationUs(parts) };
  });
  return sums.sort((a, b) => b.us - a.us);
}
