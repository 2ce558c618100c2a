/**
 * Annotations on the timeline: the range of a forecast, the run that a lesson step is compared with, and the time of
 * the cause of a failure in an exercise.
 */
import type { CSSProperties } from 'react';
import { cssPercent } from '../../../drawing/text/format';
import { forecastRange } from '../../../drawing/charts/ranges';
import { announceOnMount } from '../../../ui/announce';
import { useTimelineFocus } from '../../charts/slider/timeline-range';
import { runLabelsOf } from '../../../drawing/text/lesson-narration';
import { currentLessonStep, lessonFor } from '../../state/lesson/store';
import { lessonStepsOf } from '../../../scenario/lab/lesson';
import { useForecast } from '../../state/run/forecast';
import { useLab, type LabState } from '../../state/run/store';
import styles from './timeline.module.css';

/** The label of the run with which the current lesson step is compared. */
function comparedRunLabel(state: LabState): string | undefined {
  const [lesson, currentStep] = [lessonFor(state), currentLessonStep(state)];
  const lessonStep =
    lesson &&
    'impact' in lesson &&
    currentStep &&
    currentStep.index > 0 &&
    lessonStepsOf(lesson)[currentStep.index];
  return lessonStep ? runLabelsOf(lesson, lessonStep).before : undefined;
}

export function TimelineNotes({ rangeUs }: { rangeUs: number }) {
  const forecast = useForecast((state) => state.held);
  const nowUs = useLab(({ position }) => (forecast ? position.us : 0));
  const currentStep = useLab(currentLessonStep);
  const comparedLabel = useLab(comparedRunLabel);
  const flag = useTimelineFocus(({ focus }) => focus?.flag);
  const spanStyle = (fromUs: number, toUs: number): CSSProperties => ({
    left: cssPercent(fromUs, rangeUs),
    width: cssPercent(Math.min(toUs, rangeUs) - fromUs, rangeUs),
  });
  return (
    <>
      {forecast && (
        <div className={styles.forecast} style={spanStyle(nowUs, forecastRange(nowUs).toUs)}>
          <span role="status" ref={announceOnMount}>
            {forecast.change}
          </span>
        </div>
      )}
      {currentStep && comparedLabel !== undefined && (
        <div className={styles.comparedRun} style={spanStyle(currentStep.now.atUs, currentStep.toldUs)}>
          <span>{comparedLabel}</span>
        </div>
      )}
      {flag && (
        <span
          className={styles.flag}
          data-flipped={flag.atUs > rangeUs / 2}
          style={{ left: cssPercent(flag.atUs, rangeUs) }}
        >
          {flag.text}
        </span>
      )}
    </>
  );
}
