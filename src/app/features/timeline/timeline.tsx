/**
 * The timeline of a run: notable events, the playhead, the user's inputs as bars (*clips*), bookmarks and other
 * branches of the run.
 */
import { useEffect, useRef } from 'react';
import { cssPercent } from '../../../drawing/text/format';
import { useSize } from '../../../ui/use-size';
import { controller } from '../../state/run/controller';
import { divergenceUs } from '../../state/run/divergence';
import { faultLabelOfStep } from '../../../drawing/text/lesson-narration';
import { currentLessonStep, lessonFor } from '../../state/lesson/store';
import { useLab, type LabState } from '../../state/run/store';
import { WhyMarks } from '../why/why-marks';
import { BookmarkFlags } from './bookmarks';
import { BranchLines } from './branch-lines';
import branches from './branches.module.css';
import { pasteClip } from './clip-actions';
import { ClipBar } from './clip-bar';
import { layoutClips } from './clip-layout';
import { ClipMenu } from './clip-menu';
import { Scrubber } from './scrubber';
import { TimelineNotes } from './timeline-notes';
import styles from './timeline.module.css';
import { timelineRange } from '../../charts/slider/timeline-range';
import { openTool } from './tools';
import { useClipGroups } from './use-timeline-clips';

export function Timeline() {
  const headUs = useLab((state) => state.headUs);
  const log = useLab((state) => state.log);
  const rangeUs = useLab(timelineRange);
  const box = useRef<HTMLDivElement>(null);
  const widthPx = useSize(box)?.width ?? 0;
  const [groups, fault] = [useClipGroups(), useLab(currentFaultLabel)];
  const labelled =
    groups.length === 1 && fault ? groups.map((group) => ({ ...group, label: fault })) : groups;
  const placed = layoutClips(labelled, { widthPx, rangeUs, headUs });
  const unlabelled = placed.flatMap(({ clips, place }) => (place ? [] : clips)).length;
  return (
    <div
      ref={box}
      className={styles.timeline}
      role="group"
      aria-label="Run over time"
      data-track
      onKeyDown={(event) => {
        if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'v') return;
        event.preventDefault();
        pasteClip();
      }}
    >
      <Scrubber rangeUs={rangeUs} />
      {log && log.branches.length > 1 && <BranchLines log={log} rangeUs={rangeUs} />}
      <DivergenceMark rangeUs={rangeUs} />
      <TimelineNotes rangeUs={rangeUs} />
      {placed.flatMap(({ clips, row, label, place }) =>
        clips.map((clip) => (
          <ClipBar
            key={clip.input.id}
            clip={clip}
            row={row}
            headUs={clip.endsAtUs === null ? headUs : 0}
            rangeUs={rangeUs}
            label={label}
            // The clips of a group lie on top of each other, and the last one has the label.
            labelSide={clip === clips.at(-1) ? place?.side : undefined}
            labelPx={place ? Math.round(place.right - place.left) : 0}
          />
        )),
      )}
      {unlabelled > 0 && (
        <button
          type="button"
          className={styles.more}
          aria-label={`+${unlabelled}: list all faults and changes`}
          title="List all faults and changes"
          onClick={() => {
            openTool('clips');
          }}
        >
          +{unlabelled}
        </button>
      )}
      <BookmarkFlags rangeUs={rangeUs} />
      <WhyMarks untilUs={rangeUs} />
      <Playhead rangeUs={rangeUs} />
      <ClipMenu />
    </div>
  );
}

function currentFaultLabel(state: LabState): string | undefined {
  const [lesson, currentStep] = [lessonFor(state), currentLessonStep(state)];
  return (lesson && currentStep && faultLabelOfStep(lesson, currentStep)) || undefined;
}

/** The playhead. It is updated with every frame without a React render, and moves without a layout. */
function Playhead({ rangeUs }: { rangeUs: number }) {
  const line = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      controller.frames.subscribe(({ position }) => {
        if (line.current) line.current.style.translate = cssPercent(Math.min(position.us, rangeUs), rangeUs);
      }),
    [rangeUs],
  );
  return (
    <div className={styles.playheadTrack}>
      <div ref={line} className={styles.playhead} />
    </div>
  );
}

/** Marks the time at which the compared run diverges from this one. */
function DivergenceMark({ rangeUs }: { rangeUs: number }) {
  const atUs = useLab(divergenceUs);
  if (atUs === undefined) return null;
  return <div className={branches.divergence} style={{ left: cssPercent(atUs, rangeUs) }} />;
}
