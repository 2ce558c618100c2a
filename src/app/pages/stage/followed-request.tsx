/** The request that a slide follows: its mark in the diagram, and its critical path once it has ended. */
import { useEffect, type ReactNode } from 'react';
import { LatencyBar } from '../../features/why/replay/latency-bar';
import { runSlideOf, useGuide } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { highlightRequest } from '../../state/why/store';

export function FollowedRequest(): ReactNode {
  const request = useGuide((state) => (state.phase === 'astray' ? undefined : runSlideOf(state)?.followed));
  const isStanding = useGuide(({ phase }) => phase === 'standing');
  useEffect(() => {
    if (request === undefined) return undefined;
    highlightRequest(request);
    return () => {
      highlightRequest(null);
    };
  }, [request]);
  return request !== undefined && isStanding && <CriticalPath key={request} request={request} />;
}

function CriticalPath({ request }: { request: number }): ReactNode {
  const { captions = [], result } = useWorkerQuery('followRequest', { of: { request } }) ?? {};
  const endEvent = (result && captions[result.caption]?.event) ?? Infinity;
  const hasEnded = useLab(({ position }) => position.events >= endEvent);
  return result && hasEnded && <LatencyBar parts={result.parts} />;
}
