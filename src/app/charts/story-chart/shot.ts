/** The chart at one moment: everything that is drawn, and what has been seen of the time after it. */
import { create } from 'zustand';
import type { InputLog, Opened, Story } from '../../../protocol/messages';
import type { Axis } from './axis';
import type { Subject } from './subject';

export interface StoryShot {
  axis: Axis;
  subject: Subject;
  story: Story;
  /** The playhead when the story was asked for. */
  atUs: number;
  /** The other run of the beat on screen, whole. */
  ghost: Story | null;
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
  /** What a slim chart is about: the run up to a time, and perhaps one moment in it. */
  focus: { untilUs: number; flag?: { atUs: number; text: string } } | null;
  /** The axis of an opened link, with the run, the time and the speed to which it belongs. */
  brought: { axis: Axis; opened: Opened | null; us: number; speed: number } | null;
  /** The time that is pointed at. */
  cursorUs: number | null;
}

export const useStoryChart = create<StoryChart>(() => ({
  shot: null,
  width: 0,
  isWhole: false,
  focus: null,
  brought: null,
  cursorUs: null,
}));

/** The end of what a story tells. */
export function endOf({ columns }: Story): number {
  return columns.fromUs + columns.asked.length * columns.columnUs;
}

/** The shot after a new answer of the worker. */
export function nextShot(
  fresh: Omit<StoryShot, 'ahead'>,
  log: InputLog | null,
  before: StoryShot | null,
): StoryShot {
  const { story } = fresh;
  const known = before?.subject === fresh.subject ? before.ahead : null;
  const stays =
    known?.log === log &&
    known.story.columns.columnUs === story.columns.columnUs &&
    endOf(known.story) > endOf(story);
  return { ...fresh, ahead: stays ? known : { story, log } };
}
