/** A React hook that polls the worker for data about the run on screen. */
import { useEffect, useState } from 'react';
import type { Answer, Requests, RequestType } from '../../../protocol/messages';
import { controller } from './controller';
import { useLab } from './store';

const EVERY_MS = 220;

/**
 * The latest response to a read-only request. While the run plays and the tab is visible, the request is repeated at an
 * interval. Otherwise it is repeated after each change. The result is null until the first response.
 * @param params null sends no request
 * @param everyMs the time from a response to the next request, while the run plays
 */
export function useLook<T extends RequestType>(
  type: T,
  ask: Requests[T]['ask'] | null,
  everyMs = EVERY_MS,
): Answer<T> | null {
  const [seen, setSeen] = useState<{ of: unknown; answer: Answer<T> } | null>(null);
  const opened = useLab((state) => state.opened);
  const running = useLab((state) => state.life === 'running');
  const moment = useLab((state) =>
    state.life === 'running' ? '' : `${state.position.events} ${state.position.us}`,
  );
  const log = useLab((state) => state.log);
  const text = JSON.stringify(ask);
  useEffect(() => {
    if (text === 'null') return;
    let ended = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const look = async (): Promise<void> => {
      if (!running || !document.hidden) {
        const answer = await controller.look(type, JSON.parse(text) as Requests[T]['ask']);
        if (ended) return;
        if (answer !== null) setSeen({ of: opened, answer });
      }
      if (running) timer = setTimeout(() => void look(), everyMs);
    };
    void look();
    return () => {
      ended = true;
      clearTimeout(timer);
    };
  }, [type, text, running, moment, log, opened, everyMs]);
  return seen !== null && seen.of === opened ? seen.answer : null;
}
