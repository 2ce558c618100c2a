/** The chart at one moment: everything that is drawn, and what has been seen of the time after it. */
import { create } from 'zustand';
import type { Answer, InputLog } from '../../protocol/messages';
import type { Axis } from './axis';

type Story = Answer<'story'>;

export interface StoryShot {
  axis: Axis;
  story: Story;
  /**
   * The same run as it was when it had come further: it is drawn faint after the playhead, so that one who went
   * back sees where to return to.
   */
  ahead: Ahead | null;
}

export interface Ahead {
  story: Story;
  /** The run whose future it is: another input makes another one. */
  log: InputLog | null;
}

interface StoryChart {
  shot: StoryShot | null;
  /** Width of the drawing in pixels. */
  width: number;
  /** The axis always begins at 0. */
  isWhole: boolean;
  /** The time that is pointed at. */
  cursorUs: number | null;
}

export const useStoryChart = create<StoryChart>(() => ({
  shot: null,
  width: 0,
  isWhole: false,
  cursorUs: null,
}));

/** The end of what a story tells. */
export function endOf({ columns }: Story): number {
  return columns.fromUs + columns.asked.length * columns.columnUs;
}

/** The shot after a new answer of the worker. */
export function nextShot(
  axis: Axis,
  story: Story,
  log: InputLog | null,
  before: StoryShot | null,
): StoryShot {
  const known = before?.ahead;
  const stays =
    known?.log === log &&
    known.story.columns.columnUs === story.columns.columnUs &&
    endOf(known.story) > endOf(story);
  return { axis, story, ahead: stays ? known : { story, log } };
}
