/** The chart in the walkthrough of an outage. */
import { useMemo } from 'react';
import { US_PER_S } from '../../../kernel/time';
import type { Guide } from '../../../scenario/guide';
import { SingleChart } from '../../charts/live/single-chart';
import { useGuide } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { endSecOf, marksOf } from './marks';

/** Spans the whole outage, with markers for the trigger and the responses. */
export function Chart({ guide, id }: { guide: Guide; id: string }) {
  const clips = useLab((state) => state.clips);
  const isOwnAct = useGuide(({ act }) => act !== null);
  const call = guide.stops.findIndex(({ onCall }) => onCall);
  const isPastCall = useGuide(({ index, phase }) => index + Number(phase === 'playing') > call) || isOwnAct;
  const script = useMemo(() => {
    const inputs = clips.map(({ input }) => input);
    const range = { fromUs: 0, toUs: endSecOf(guide, isPastCall) * US_PER_S };
    return { range, names: marksOf(guide, inputs, isOwnAct) };
  }, [guide, clips, isOwnAct, isPastCall]);
  return (
    <div className="outage-chart">
      <SingleChart id={id} script={script} />
    </div>
  );
}
