/** The chart in the walkthrough of an outage. */
import { useMemo } from 'react';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Guide } from '../../../scenario/formats/guides/guide';
import { SingleChart } from '../../charts/live/single-chart';
import { useGuide } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { axisEndSec, markerLabelsOf } from '../../../drawing/charts/outage-marks';

/** Spans the whole outage, with markers for the trigger and the responses. */
export function OutageChart({ guide, id }: { guide: Guide; id: string }) {
  const clips = useLab((state) => state.clips);
  const isUserResponse = useGuide(({ act }) => act !== null);
  const onCallIndex = guide.stops.findIndex(({ onCall }) => onCall);
  const isPastOnCall =
    useGuide(({ index, phase }) => index + Number(phase === 'playing') > onCallIndex) || isUserResponse;
  const annotations = useMemo(() => {
    const inputs = clips.map(({ input }) => input);
    const range = { fromUs: 0, toUs: axisEndSec(guide, isPastOnCall) * US_PER_S };
    return { range, names: markerLabelsOf(guide, inputs, isUserResponse) };
  }, [guide, clips, isUserResponse, isPastOnCall]);
  return (
    <div className="outage-chart">
      <SingleChart id={id} script={annotations} />
    </div>
  );
}
