/** A React hook that polls the worker for data about the run on screen. */
import { useEffect, useState } from 'react';
import type { ResponseOf, Requests, RequestType } from '../../../protocol/messages';
import { controller } from './controller';
import { useLab } from './store';

const POLL_MS = 220;

/**
 * The latest response to a read-only request. While the run plays and the tab is visible, the request is repeated at an
 * interval. Otherwise it is repeated after each change. The result is null until the first response.
 * @param params null sends no request
 * @param everyMs the time from a response to the next request, while the run plays
 */
export function useWorkerQuery<T extends RequestType>(
  type: T,
  params: Requests[T]['ask'] | null,
  everyMs = POLL_MS,
): ResponseOf<T> | null {
  const [latest, setLatest] = useState<{ of: unknown; answer: ResponseOf<T> } | null>(null);
  const opened = useLab((state) => state.opened);
  const running = useLab((state) => state.life === 'running');
  const positionKey = useLab((state) =>
    state.life === 'running' ? '' : `${state.position.events} ${state.position.us}`,
  );
  const log = useLab((state) => state.log);
  const paramsJson = JSON.stringify(params);
  useEffect(() => {
    if (paramsJson === 'null') return;
    let isCancelled = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const poll = async (): Promise<void> => {
      if (!running || !document.hidden) {
        const answer = await controller.tryRequest(type, JSON.parse(paramsJson) as Requests[T]['ask']);
        if (isCancelled) return;
        if (answer !== null) setLatest({ of: opened, answer });
      }
      if (running) timer = setTimeout(() => void poll(), everyMs);
    };
    void poll();
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [type, paramsJson, running, positionKey, log, opened, everyMs]);
  return latest !== null && latest.of === opened ? latest.answer : null;
}
