/** Selects a message in flight, which opens its action bar. */
import { create } from 'zustand';
import { MESSAGE_STRIDE } from '../../../../protocol/messages';
import { controller } from '../../../state/run/controller';
import { notify, select, useLab } from '../../../state/run/store';
import type { Point } from '../../../../drawing/geometry';

/** Identifies a message by the index of its link and its sequence number on that link. */
export interface MessageRef {
  link: number;
  number: number;
}

/** The selected message, and the window position at which it was clicked. */
export const useSelectedMessage = create<{ message: MessageRef | null; at: Point | null }>(() => ({
  message: null,
  at: null,
}));

/**
 * Pauses the run and selects a message. If it has been delivered since the frame on screen, seeks back to that frame.
 */
export async function selectMessage({ link, number }: MessageRef, at: Point | null = null): Promise<void> {
  const shownPosition = controller.playing ? controller.frames.drawn?.position : undefined;
  controller.pause();
  if (shownPosition && !(await controller.tryRequest('message', { link, number })))
    await controller.seek(shownPosition.us, shownPosition.events);
  const message = { kind: 'message', link, number } as const;
  useSelectedMessage.setState({ message, at });
  select(message);
}

/** Cycles through the messages in flight in order of arrival, starting with the one that the next step delivers. */
export function selectNextMessage(): void {
  const { selection, step } = useLab.getState();
  const rows = controller.frames.drawn?.messages ?? [];
  const inFlight = Array.from({ length: rows.length / MESSAGE_STRIDE }, (_, row) => {
    const [link = 0, number = 0, , dueUs = 0] = rows.slice(row * MESSAGE_STRIDE, (row + 1) * MESSAGE_STRIDE);
    return { link, number, dueUs };
  })
    .sort((a, b) => a.dueUs - b.dueUs)
    .filter((one, i, sorted) => sorted.findIndex((other) => isSameMessage(one, other)) === i);
  const next =
    selection?.kind === 'message'
      ? inFlight[(inFlight.findIndex((one) => isSameMessage(one, selection)) + 1) % inFlight.length]
      : (step?.next?.letter ?? inFlight[0]);
  if (next) void selectMessage(next);
  else notify('No single message is in flight.');
}

export function isSameMessage(a: MessageRef, b: MessageRef | null | undefined): boolean {
  return a.link === b?.link && a.number === b.number;
}

export function restoreSelectedMessage(message: MessageRef): void {
  useSelectedMessage.setState({ message, at: null });
}
