/** The request that a slide follows: its way in the diagram, and its critical path. */
import { useEffect, type ReactNode } from 'react';
import type { RunSlide } from '../../../scenario/formats/talks/talk';
import { runSlideOf, useGuide } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { captionAt, placePlayhead } from '../../state/why/player';
import { highlightRequest, storeSlideReplay } from '../../state/why/store';
import { LatencyBar } from '../why/replay/latency-bar';
import { differingSlides } from './differing-slides';

export function FollowedRequest(): ReactNode {
  const slide = useGuide((state) => (state.phase === 'astray' ? undefined : runSlideOf(state)));
  const isStanding = useGuide(({ phase }) => phase === 'standing');
  const request = slide && !differingSlides.has(slide) ? slide.followed : undefined;
  useEffect(() => {
    if (request === undefined) return undefined;
    highlightRequest(request);
    return () => {
      highlightRequest(null);
    };
  }, [request]);
  return (
    request !== undefined &&
    isStanding && <Trace key={request} request={request} criticalPath={slide?.criticalPath} />
  );
}

function Trace({ request, criticalPath }: { request: number } & Pick<RunSlide, 'criticalPath'>): ReactNode {
  const replay = useWorkerQuery('followRequest', { of: { request } });
  const { us, events } = useLab((state) => state.position);
  useEffect(() => {
    if (!replay) return undefined;
    placePlayhead(captionAt(replay, events), us);
    storeSlideReplay(replay);
    return () => {
      storeSlideReplay(null);
    };
  }, [replay, us, events]);
  const result = replay?.result;
  const hasEnded = result && events >= (replay.captions[result.caption]?.event ?? Infinity);
  return <LatencyBar parts={criticalPath ?? (hasEnded ? result.parts : [])} />;
}
