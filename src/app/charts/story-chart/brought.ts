/** The axis that came with a link. An axis depends on the way to a moment, so the moment alone does not give it. */
import type { Moment } from '../../../scenario/moment';
import { useLab } from '../../state/run/store';
import { canShow, type Axis } from './axis';
import { useStoryChart } from './shot';

/** Call this when the run of the moment is on screen. */
export function bringAxis({ chart, us, speed }: Moment): void {
  const { opened } = useLab.getState();
  useStoryChart.setState({ brought: chart ? { axis: chart, opened, us, speed } : null });
}

/** The axis of the link, while the run stands at its moment and the chart has room for it. */
export function broughtAxis(playheadUs: number): Axis | null {
  const { brought, width } = useStoryChart.getState();
  const { opened, speed } = useLab.getState();
  const isThere = brought?.opened === opened && brought.us === playheadUs && brought.speed === speed;
  return isThere && canShow(brought.axis, { playheadUs, width }) ? brought.axis : null;
}
