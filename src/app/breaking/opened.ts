/** The run that a report or a rescue has put on screen, and what is said about it. */
import { create } from 'zustand';

interface OpenedRun {
  text: string;
  /** The dialog that it came from. */
  from: 'report' | 'rescue';
  /** The text is true only for this run with these inputs. */
  run: object;
  inputs: string;
}

export const useOpenedRun = create<{ opened: OpenedRun | null }>(() => ({ opened: null }));
