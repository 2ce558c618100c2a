/** The state of the tool with which the user draws a partition line. */
import { create } from 'zustand';

interface Tool {
  /** Whether the tool is active, so that the next drag draws a line. */
  armed: boolean;
  /** The number of diagrams on screen on which a line can be drawn. */
  diagrams: number;
}

export const usePartitionTool = create<Tool>(() => ({ armed: false, diagrams: 0 }));

/** Registers a diagram on which a line can be drawn. @returns a function that unregisters it */
export function registerDiagram(): () => void {
  const add = (more: number): void => {
    usePartitionTool.setState(({ diagrams }) => ({ diagrams: diagrams + more }));
  };
  add(1);
  return () => {
    add(-1);
  };
}

export function disarmPartition(): void {
  usePartitionTool.setState({ armed: false });
}
