/** React hooks that keep data about the run on screen up to date. */
import { useCallback, useEffect, useState } from 'react';
import { SNAPSHOT_EVERY_MS } from '../../../protocol/frame';
import type { ResponseOf, Requests, RequestType } from '../../../protocol/messages';
import { controller } from './controller';
import { frameLoad } from './frame-load';
import type { SnapshotReader } from './snapshots';
import { useLab } from './store';

/** Reads with the snapshots of a playing run, but no more often than `everyMs`. A short interval adds reads in between. */
function followPlayback(read: SnapshotReader, everyMs: number): () => void {
  let readAtMs = -Infinity;
  const isDue = (): boolean => performance.now() - readAtMs >= everyMs;
  const readNow: SnapshotReader = () => {
    readAtMs = performance.now();
    return read();
  };
  const unsubscribe = controller.snapshots.subscribe(async () =>
    everyMs <= SNAPSHOT_EVERY_MS || isDue() ? readNow() : () => undefined,
  );
  if (everyMs >= SNAPSHOT_EVERY_MS) return unsubscribe;
  const unsubscribeFrames = controller.frames.subscribe(({ isSnapshot }) => {
    if (isSnapshot || frameLoad.isSlow || !isDue()) return;
    void readNow().then((show) => {
      show();
    });
  });
  return () => {
    unsubscribe();
    unsubscribeFrames();
  };
}

/**
 * Passes the responses to a read-only request to `show`: one for each snapshot while the run plays, and otherwise one
 * after each change.
 * @param params null sends no request
 * @param show must keep its identity
 * @param everyMs longer than that of snapshots for a text that needs time to be read; shorter for a drawing that must keep
 * up with the messages
 */
export function useWorkerFeed<T extends RequestType>(
  type: T,
  params: Requests[T]['ask'] | null,
  show: (answer: ResponseOf<T>) => void,
  everyMs = SNAPSHOT_EVERY_MS,
): void {
  const opened = useLab((state) => state.opened);
  const running = useLab((state) => state.life === 'running');
  const positionKey = useLab((state) =>
    state.life === 'running' ? '' : `${state.position.events} ${state.position.us}`,
  );
  const log = useLab((state) => (state.life === 'running' ? null : state.log));
  const paramsJson = JSON.stringify(params);
  useEffect(() => {
    if (paramsJson === 'null') return;
    let isCancelled = false;
    let shownJson = '';
    const read: SnapshotReader = async () => {
      const answer = await controller.tryRequest(type, JSON.parse(paramsJson) as Requests[T]['ask']);
      return () => {
        if (isCancelled || answer === null || opened !== useLab.getState().opened) return;
        // Most frequent reads find no change, and comparing is cheaper than rendering.
        const json = everyMs < SNAPSHOT_EVERY_MS ? JSON.stringify(answer) : '';
        if (json === '' || json !== shownJson) show(answer);
        shownJson = json;
      };
    };
    const unsubscribe = running ? followPlayback(read, everyMs) : null;
    if (!running)
      void read().then((showAnswer) => {
        showAnswer();
      });
    return () => {
      isCancelled = true;
      unsubscribe?.();
    };
  }, [type, paramsJson, running, positionKey, log, opened, everyMs, show]);
}

/** The latest response of `useWorkerFeed`; null until the run on screen has given one. */
export function useWorkerQuery<T extends RequestType>(
  type: T,
  params: Requests[T]['ask'] | null,
  everyMs?: number,
): ResponseOf<T> | null {
  const [latest, setLatest] = useState<{ of: unknown; answer: ResponseOf<T> } | null>(null);
  const opened = useLab((state) => state.opened);
  const show = useCallback(
    (answer: ResponseOf<T>) => {
      setLatest({ of: opened, answer });
    },
    [opened],
  );
  useWorkerFeed(type, params, show, everyMs);
  return latest !== null && latest.of === opened ? latest.answer : null;
}
