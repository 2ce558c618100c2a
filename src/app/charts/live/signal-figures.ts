/** Lists the signals (request metrics such as throughput and latency) that the current run offers. */
import { signalFiguresOf, type SignalFigure } from '../../../scenario/signal-figures';
import { hasHitRatio, scopeOf, type SignalScope } from '../../../scenario/signals';
import { currentLessonStep, lessonFor } from '../../state/lesson/store';
import { useShownCards } from '../../state/open-views';
import { NONE, useLab } from '../../state/run/store';
import { hasRequests } from '../model/request';
import { subjectOf } from '../model/subject';

/** The available signals, and the scope of the requests that the charts count. */
export interface SignalsView {
  scope: SignalScope;
  figures: readonly SignalFigure[];
}

export function availableSignals(): SignalsView {
  const state = useLab.getState();
  const { lab, opened } = state;
  if (!lab || !opened) return { scope: {}, figures: NONE };
  const { figure } = subjectOf(lab, lessonFor(state), currentLessonStep(state));
  const isCache = ({ id, glyph }: (typeof opened.nodes)[number]): boolean =>
    glyph === 'cache' && hasHitRatio(id, (metric) => opened.metrics.some(({ name }) => name === metric));
  return {
    scope: scopeOf(lab, useShownCards.getState().cards, figure?.metric),
    figures: signalFiguresOf({
      requests: hasRequests(opened),
      cache: lab.hits?.metric !== undefined || opened.nodes.some(isCache),
    }),
  };
}
