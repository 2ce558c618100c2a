import { create } from 'zustand';

interface Tool {
  armed: boolean;
  /** How many pictures on screen take a drawn line. */
  pictures: number;
}

export const usePartitionTool = create<Tool>(() => ({ armed: false, pictures: 0 }));

/** Counts a picture that takes a drawn line. @returns what to call when it leaves the screen */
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
