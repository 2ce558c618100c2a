/** A layer over the diagram that draws partitions as walls and, at a failure, the few messages that explain it. */
import { useViewportStore } from '@xyflow/react';
import { useLayoutEffect, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Sketch, CodeVerdict } from '../../../nodes/own-code/view';
import styles from '../canvas/canvas.module.css';
import type { Box } from '../../../drawing/geometry';
import { overrideDiagram } from '../canvas/overlay';
import { Drawing } from '../detail/drawing';
import type { Diagram } from '../../../drawing/layout/types';
import { controller } from '../../state/run/controller';
import { useHistory } from '../../state/run/history';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { useLab } from '../../state/run/store';
import { useExercise } from '../../state/exercise';
import { drawSketch, describeSketch, sketchUpTo } from './draw';
import { simplifyDiagram } from './simplify';
import { nodesCutOffBy } from '../../../drawing/layout/walls';

/** The failure sketch, while the run is paused at one of its events. */
function useSketch(): Sketch | null {
  const hasActed = useHistory(({ past }) => past.length > 0);
  const exerciseSketch = useExercise(({ watched }) => (hasActed ? null : watched?.failure?.sketch));
  const verdictView = useLab(
    ({ invariants }) => invariants.find(({ shows }) => shows?.name === 'own-verdict')?.shows,
  );
  const sketch = exerciseSketch ?? (verdictView?.picture as CodeVerdict['picture'] | undefined)?.sketch;
  const event = useLab(({ life, position: { events }, step }) => {
    // The next-message card needs its link, which the sketch would hide.
    const hasNextMessage = step?.size === 'protocol' && step.next?.letter && events !== sketch?.events[0];
    return life !== 'running' && !hasNextMessage && sketch?.events.includes(events) ? events : null;
  });
  return useMemo(() => (sketch && event !== null ? sketchUpTo(sketch, event) : null), [sketch, event]);
}

/** While a sketch is shown, its simplified layout replaces `placed` through `useOverlay`. */
export function SketchLayer({ placed }: { placed: Diagram }) {
  const [x, y, zoom] = useViewportStore(({ transform }) => transform);
  const sketch = useSketch();
  const activePartitions = useLab(
    useShallow((state) => activeClips(state).filter(({ input }) => nodesCutOffBy(input).length > 0)),
  );
  const causingFaults = useLab(
    useShallow(({ clips, position }) =>
      clips.filter(({ input }) => sketch?.faults.includes(input.id) && input.atUs <= position.us),
    ),
  );
  const { height } = placed;
  const { picture, marks, walls } = useMemo(() => {
    const faults = [...new Set([...causingFaults, ...activePartitions])];
    const displayed = sketch ? simplifyDiagram(placed, sketch, faults, height) : placed;
    return { picture: displayed, ...drawSketch({ ...displayed, height }, sketch, faults) };
  }, [placed, sketch, causingFaults, activePartitions, height]);
  useLayoutEffect(() => {
    overrideDiagram({ of: placed, picture }, marks);
    return () => {
      overrideDiagram(null);
    };
  }, [placed, picture, marks]);
  return (
    <svg className={styles.layer} style={{ zIndex: useLab(({ selection }) => (selection ? 0 : 2)) }}>
      <g transform={`translate(${x} ${y}) scale(${zoom})`} strokeLinecap="round" strokeLinejoin="round">
        <g
          {...(sketch
            ? { role: 'img', 'aria-label': describeSketch(sketch, causingFaults) }
            : { 'aria-hidden': true })}
        >
          <Drawing marks={marks} />
        </g>
        {walls
          .filter(({ fault }) => activePartitions.some(({ input }) => input === fault.input))
          .map(({ fault, boxes }) => (
            <HealButton key={fault.input.id} target={fault.input.target} boxes={boxes} />
          ))}
      </g>
    </svg>
  );
}

function HealButton({ target, boxes }: { target: string; boxes: readonly Box[] }) {
  const heal = (): void => void controller.act({ action: 'heal', target, args: [] });
  return (
    <path
      className={styles.partitionHit}
      style={{ strokeWidth: 12 }}
      d={boxes.map(({ x, y, width, height }) => `M${x} ${y}h${width}v${height}h${-width}z`).join('')}
      fill="none"
      role="button"
      tabIndex={0}
      aria-label={`Heal the partition ${target}`}
      onClick={heal}
      onKeyDown={(event) => {
        if (event.key === 'Enter') heal();
      }}
    />
  );
}
