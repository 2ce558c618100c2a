/** The texts that the expanded cards draw on their links, for the line of a partition to keep off. */
import { create } from 'zustand';
import type { Box } from '../../../drawing/geometry';

export const useWireTexts = create<{ boxes: readonly Box[] }>(() => ({ boxes: [] }));

export function setWireTexts(boxes: readonly Box[]): void {
  useWireTexts.setState({ boxes });
}
