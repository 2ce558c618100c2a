/** The state of the tool with which the user draws a partition line. */
import { create } from 'zustand';

interface Tool {
  armed: boolean;
  /** The number of diagrams on screen on which a line can be drawn. */
  pictures: number;
}

export const usePartitionTool = create<Tool>(() => ({ armed: false, pictures: 0 }));

/** Registers a diagram on which a line can be drawn. @returns a function that unregisters it */
export function offerPicture(): () => void {
  const add = (more: number): void => {
    usePartitionTool.setState(({ pictures }) => ({ pictures: pictures + more }));
  };
  add(1);
  return () => {
    add(-1);
  };
}

export function disarmPartition(): void {
  usePartitionTool.setState({ armed: false });
}
