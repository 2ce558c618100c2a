/** Follows a request from a chart. The charts keep their axes while the player rewinds the run. */
import { showCanvas } from '../../state/sheet';
import { followRequest } from '../../state/why/ask-why';
import { useWhy } from '../../state/why/store';
import type { Exemplar } from '../../../drawing/charts/exemplars';
import type { Row } from '../../../drawing/charts/row';
import { useChartView } from './view';

export async function followExemplar(row: Row, { exemplar, fromUs, toUs }: Exemplar): Promise<void> {
  const held = { range: row.frame.range, axes: [...row.first, ...row.more] };
  useChartView.setState({ held, cursor: null });
  await followRequest({ exemplar, fromUs, toUs, scope: row.scope });
  useChartView.setState({ held: useWhy.getState().replay && held });
  // On a phone the charts are a sheet, which would cover the request.
  showCanvas();
}

useWhy.subscribe(({ replay }, before) => {
  if (before.replay && !replay) useChartView.setState({ held: null });
});
