/** Fetches the details of a message from the worker, again whenever the run's position or input log changes. */
import { useEffect, useState } from 'react';
import type { MessageDetails } from '../../../../protocol/messages';
import { controller } from '../../../state/run/controller';
import { useLab } from '../../../state/run/store';
import type { MessageRef } from './select-message';

/** The details of a message; null when it is not in flight, and undefined until that is known. */
export function useMessage({ link, number }: MessageRef): MessageDetails | null | undefined {
  const [fetched, setFetched] = useState<(MessageRef & { details: MessageDetails | null }) | null>(null);
  const events = useLab((state) => state.position.events);
  const log = useLab((state) => state.log);
  useEffect(() => {
    let isCancelled = false;
    void controller.tryRequest('message', { link, number }).then((details) => {
      if (!isCancelled) setFetched({ link, number, details });
    });
    return () => {
      isCancelled = true;
    };
  }, [link, number, events, log]);
  return fetched?.link === link && fetched.number === number ? fetched.details : undefined;
}
