/** A React hook for the internal state of one node. */
import { useState } from 'react';
import type { NodeDetails } from '../../../protocol/messages';
import { useWorkerFeed } from './use-worker-query';

/**
 * The inner state of a node, updated while the run continues.
 * @param operations its state machines describe the first of these that it knows, such as `order 42`
 */
export function useInspection(id: string | null, operations?: readonly string[]): NodeDetails | null {
  const [details, setDetails] = useState<NodeDetails | null>(null);
  useWorkerFeed('inspect', id === null ? null : { node: id, operations }, setDetails);
  return details?.id === id ? details : null;
}
