/** The run that a canvas shows: the current run, or the pinned run beside it. */
import { createContext, useContext, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ShownFace } from '../../../protocol/messages';
import { usePinnedRun } from '../../state/run/pinned-run';
import { controller } from '../../state/run/controller';
import type { FrameBus } from '../../state/run/frame-bus';
import { useLab } from '../../state/run/store';
import { cardFace } from './group-face';

export type Side = 'own' | 'pinned';

export const SideContext = createContext<Side>('own');

export function useSide(): Side {
  return useContext(SideContext);
}

/** The frames of the run that a canvas shows. */
export function framesOf(side: Side): FrameBus {
  return side === 'own' ? controller.frames : controller.pinnedRun.frames;
}

/** The readings of a card: those of its node, or of its group together. */
export function useCardFace(id: string, members: readonly string[]): ShownFace | undefined {
  const pick = ({ faces }: { faces: Readonly<Record<string, ShownFace>> }) =>
    members.flatMap((member) => faces[member] ?? []);
  const own = useLab(useShallow(pick));
  const pinned = usePinnedRun(useShallow(pick));
  const faces = useSide() === 'own' ? own : pinned;
  return useMemo(() => cardFace(id, faces), [id, faces]);
}

/** Ids of the nodes with this life in the run of this canvas, in one text. */
function useIds(life: ShownFace['life']): string {
  const opened = useLab((state) => state.opened);
  const own = useLab((state) => state.faces);
  const pinned = usePinnedRun((state) => state.faces);
  const faces = useSide() === 'own' ? own : pinned;
  return (opened?.nodes ?? [])
    .filter(({ id, present }) => (faces[id]?.life ?? (present ? 'up' : 'absent')) === life)
    .map(({ id }) => id)
    .join(' ');
}

/** Ids of the nodes that are not there. */
export const useAbsent = (): string => useIds('absent');

/** Ids of the nodes that are down. */
export const useDown = (): string => useIds('down');
