/** A hook that accumulates the operation history across the worker's responses. */
import { useState } from 'react';
import type { HistoryView } from '../../../protocol/messages';
import { useLab } from '../../state/run/store';
import { NOTHING, remember, type Memory } from './memory';

/** The operations seen so far. They are kept when the user goes back in time. */
export function useMemory(answer: HistoryView | null): Memory {
  const log = useLab((state) => state.log);
  const [memory, setMemory] = useState(NOTHING);
  if (answer === null || memory.answer === answer) return memory;
  const next = remember(memory, answer, log);
  setMemory(next);
  return next;
}
