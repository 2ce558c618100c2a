import { useEffect, useMemo, useRef, type ReactNode } from 'react';
import { beatNumber, beatOn, useBeats } from '../../state/beats/store';
import { mendOnScreen } from '../../state/resilience/on-screen';
import { useOpenedRun } from '../../state/resilience/opened';
import { useSize } from '../../../ui/use-size';
import { useLab } from '../../state/run/store';
import { useMedia } from '../../../ui/use-media';
import { titledClips } from '../bands';
import { feedStory } from './feed';
import { cachesOf } from './lanes';
import { LOW, SLIM, TALL } from './layout';
import { Numbers } from './numbers';
import { usePointed } from '../../state/pointed';
import { pictureOf } from './picture';
import { Plot } from './plot';
import { useStoryChart } from './shot';
import styles from './story-chart.module.css';
import { subjectOf } from './subject';
import { WholeRun, type WholeRunProps } from './whole-run';

interface StoryChartProps extends Pick<WholeRunProps, 'Flags'> {
  /** The clock and its buttons: they stand at the left, above the numbers. Not shown where there is little room. */
  children?: ReactNode;
  /** Only the requests are shown, from the start of the run, and nothing can be dragged. */
  isBare?: boolean;
  /** One row without numbers and lanes, where the verdict of a check needs the room. */
  isSlim?: boolean;
}

/** Narrower than this the chart has the low heights, as on a phone. */
const NARROW = 480;

/**
 * The requests of the run at the time they were asked, with what the user did and how the system felt. It is the
 * timeline, too.
 */
export function StoryChart({ children, isBare = false, isSlim = false, Flags }: StoryChartProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const width = size?.width ?? 0;
  const isLow = useMedia('(max-height: 799px)') || width < NARROW || isBare;
  const lab = useLab((state) => state.lab);
  const shot = useStoryChart((state) => state.shot);
  const cursorUs = useStoryChart((state) => state.cursorUs);
  const flag = useStoryChart(({ focus }) => (isSlim ? focus?.flag : undefined));
  const untitled = useLab((state) => state.clips);
  const headUs = useLab((state) => state.headUs);
  const marks = useLab((state) => (state.step === null ? undefined : state.marks));
  const told = useLab((state) => state.told);
  const showsLosses = usePointed(({ at }) => at !== null && 'asked' in at);
  const shownUs = useLab((state) => state.position.us);
  const staged = useLab(beatOn);
  // Experiments and talks are about requests, and a bare chart has no words for anything else.
  const isPlain = useLab(({ trial }) => trial !== null) || (isBare && !staged);
  const beats = useBeats((state) => (state.lab === lab && !isPlain ? state.beats : null));
  const left = useLab((state) => Math.max(0, state.spec ? (beatNumber() ?? 0) - 1 : 0));
  const opened = useLab((state) => state.opened);
  const clips = useMemo(() => titledClips(untitled, opened?.nodes), [untitled, opened]);
  const mend = useOpenedRun((state) => state.opened?.mend);
  const unmended = useLab((state) => mend && mendOnScreen(state)?.ghost);
  const subject = useMemo(
    () => ({
      ...subjectOf(lab, cachesOf(opened), beats, staged, left),
      ...(isSlim && { lanes: [] }),
      unmended,
    }),
    [lab, opened, beats, staged, left, isSlim, unmended],
  );
  const heights = isSlim ? SLIM : isLow ? LOW : TALL;
  useEffect(() => {
    useStoryChart.setState({ width, isWhole: isBare });
  }, [width, isBare]);
  useEffect(() => feedStory(subject), [subject]);
  const picture = useMemo(
    () =>
      shot && width > 0
        ? pictureOf({ shot, width, heights, clips, headUs, told, showsLosses, shownUs, flag, marks })
        : null,
    [shot, width, heights, clips, headUs, told, showsLosses, shownUs, flag, marks],
  );
  if (isBare) {
    return (
      <div ref={box} inert style={{ height: heights.bottom + 4, overflow: 'clip' }}>
        {picture && <Plot picture={picture} />}
      </div>
    );
  }
  if (isSlim)
    return (
      <div className={styles.slim}>
        {children}
        <div ref={box} style={{ height: heights.all }}>
          {picture && <Plot picture={picture} />}
        </div>
      </div>
    );
  return (
    <div className={styles.story}>
      <div className={styles.parts}>
        {children !== undefined && <div className={styles.side}>{children}</div>}
        {picture && shot ? (
          <Numbers picture={picture} shot={shot} playheadUs={shownUs} atUs={cursorUs ?? shownUs} />
        ) : (
          <div style={{ height: heights.all }} />
        )}
        <div ref={box}>{picture && <Plot picture={picture} />}</div>
        {picture && <WholeRun axis={picture.axis} isInBeat={staged !== null} Flags={Flags} />}
      </div>
    </div>
  );
}
