/** A hook that lists the clips of the timeline: the user's inputs, each with the time span in which it applies. */
import { useMemo } from 'react';
import type { Clip } from '../../../protocol/messages';
import { mutedClipsOf } from '../../../run/history/log';
import { useLab } from '../../state/run/store';

/** The clips of the current branch, including muted ones, ordered by their start. */
export function useTimelineClips(): readonly Clip[] {
  const clips = useLab((state) => state.clips);
  const inputs = useLab(({ log }) => log?.branches.find(({ id }) => id === log.current)?.inputs);
  return useMemo(
    () => [...clips, ...mutedClipsOf(inputs ?? [])].sort((a, b) => a.input.atUs - b.input.atUs),
    [clips, inputs],
  );
}
