/** Actions on a clip, for pointer, keyboard and menu. A clip is an input, such as a fault, shown on the timeline. */
import { create } from 'zustand';
import type { Clip } from '../../../protocol/messages';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { changeLog } from '../../state/run/log-changes';
import { notify, useLab } from '../../state/run/store';
import { movedSpan, type ClipPart, type Span } from './clip-times';
import { timelineRange } from '../../charts/slider/timeline-range';

/** The copied clip. */
const useClipboard = create<{ id: string | null; words: string }>(() => ({ id: null, words: '' }));

/** Changes the start and end of a clip. Quick changes with the same `undoGroup` are undone in one step. */
export function setSpan({ input, words: label }: Clip, span: Span, undoGroup = ''): void {
  const keepsLength =
    span.untilUs === null
      ? input.untilUs === null
      : input.untilUs !== null && span.untilUs - span.atUs === input.untilUs - input.atUs;
  void changeLog(
    `${keepsLength ? 'move' : 'stretch'} “${label}”`,
    { kind: 'time', id: input.id, ...span },
    undoGroup,
  );
}

/** Moves a clip or one of its ends by a time. Quick repetitions are undone in one step. */
export function nudge(clip: Clip, part: ClipPart, byUs: number): void {
  if (part === 'end' && !clip.lasts) {
    notify(`“${clip.words}” has no duration, so it has no end.`);
    return;
  }
  const state = useLab.getState();
  const span = movedSpan(clip, part, byUs, state.headUs, timelineRange(state));
  if (span) setSpan(clip, span, `${part} ${clip.input.id}`);
}

export function toggleMute({ input, words: label }: Clip): void {
  const muted = !input.muted;
  void changeLog(`${muted ? 'mute' : 'unmute'} “${label}”`, { kind: 'mute', id: input.id, muted });
}

export function remove({ input, words: label }: Clip): void {
  void changeLog(`delete “${label}”`, { kind: 'delete', id: input.id });
}

/** Repeats the clip directly after its end. If the clip has no end, the copy begins one second later. */
export function duplicate({ input, words: label, endsAtUs }: Clip): void {
  const gapUs = endsAtUs === null || endsAtUs <= input.atUs ? 1_000_000 : endsAtUs - input.atUs;
  void changeLog(`copy “${label}”`, { kind: 'copy', id: input.id, atUs: input.atUs + gapUs });
}

export function copyClip({ input, words: label }: Clip): void {
  useClipboard.setState({ id: input.id, words: label });
  notify(`Copied “${label}”. Paste puts it at the playhead.`);
}

/** Inserts the copied clip at the playhead. */
export function pasteClip(): void {
  const { id, words: label } = useClipboard.getState();
  if (id === null) {
    notify('No fault or change has been copied.');
    return;
  }
  const atUs = (controller.frames.latest?.position.us ?? useLab.getState().position.us) + 1;
  void changeLog(`paste “${label}”`, { kind: 'copy', id, atUs });
}

/** One action on a clip, with its text in the menu. */
export interface ClipAction {
  title: string;
  shortcut?: string;
  /** Why the action is disabled. */
  refusal?: string;
  run: () => void;
}

export function clipActions(clip: Clip): ClipAction[] {
  const { input, endsAtUs, lasts: hasDuration } = clip;
  const playheadUs = controller.frames.latest?.position.us ?? useLab.getState().position.us;
  const noEnd = hasDuration ? undefined : 'This change has no duration.';
  const pastEndReason =
    endsAtUs !== null && hasDuration && playheadUs >= endsAtUs
      ? 'The playhead is after the end of this fault or change.'
      : undefined;
  return [
    {
      title: `Go to ${formatMoment(input.atUs)}`,
      shortcut: 'Enter',
      run: () => void controller.seek(input.atUs),
    },
    {
      title: 'Begin at the playhead',
      refusal: pastEndReason,
      run: () => {
        setSpan(clip, { atUs: playheadUs + 1, untilUs: hasDuration ? input.untilUs : null });
      },
    },
    {
      title: 'End at the playhead',
      refusal:
        noEnd ??
        (playheadUs <= input.atUs
          ? 'The playhead is before the beginning of this fault or change.'
          : undefined),
      run: () => {
        setSpan(clip, { atUs: input.atUs, untilUs: playheadUs });
      },
    },
    {
      title: 'Remove its end',
      refusal: noEnd ?? (input.untilUs === null ? 'This fault or change has no end of its own.' : undefined),
      run: () => {
        setSpan(clip, { atUs: input.atUs, untilUs: null });
      },
    },
    {
      title: input.muted ? 'Unmute' : 'Mute',
      shortcut: 'M',
      run: () => {
        toggleMute(clip);
      },
    },
    {
      title: 'Duplicate',
      shortcut: 'D',
      run: () => {
        duplicate(clip);
      },
    },
    {
      title: 'Copy',
      shortcut: 'Ctrl C',
      run: () => {
        copyClip(clip);
      },
    },
    {
      title: 'Delete',
      shortcut: 'Del',
      run: () => {
        remove(clip);
      },
    },
  ];
}
