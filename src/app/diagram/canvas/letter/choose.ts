/** Selects a message, so that its bar opens. */
import { create } from 'zustand';
import { MESSAGE_STRIDE } from '../../../../protocol/messages';
import { controller } from '../../../state/run/controller';
import { notify, select, useLab } from '../../../state/run/store';
import type { Point } from '../geometry';

/** A message by the index of its link, and its number there. */
export interface MessageRef {
  link: number;
  number: number;
}

/** The message whose bar is open while it is selected, and the point of the window at which it was clicked. */
export const useChosen = create<{ message: MessageRef | null; at: Point | null }>(() => ({
  message: null,
  at: null,
}));

/** Pauses the run. If the message has arrived since the frame on screen, the run goes back to that frame. */
export async function chooseMessage({ link, number }: MessageRef, at: Point | null = null): Promise<void> {
  const seen = controller.playing ? controller.frames.latest?.position : undefined;
  controller.pause();
  if (seen && !(await controller.tryRequest('message', { link, number })))
    await controller.seek(seen.us, seen.events);
  const message = { kind: 'message', link, number } as const;
  useChosen.setState({ message, at });
  select(message);
}

/** Goes through the messages in flight in the order of their arrival, beginning with the letter. */
export function chooseNextMessage(): void {
  const { selection, step } = useLab.getState();
  const rows = controller.frames.latest?.messages ?? [];
  const all = Array.from({ length: rows.length / MESSAGE_STRIDE }, (_, row) => {
    const [link = 0, number = 0, , dueUs = 0] = rows.slice(row * MESSAGE_STRIDE, (row + 1) * MESSAGE_STRIDE);
    return { link, number, dueUs };
  })
    .sort((a, b) => a.dueUs - b.dueUs)
    .filter((one, i, sorted) => sorted.findIndex((other) => isSame(one, other)) === i);
  const next =
    selection?.kind === 'message'
      ? all[(all.findIndex((one) => isSame(one, selection)) + 1) % all.length]
      : (step?.next?.letter ?? all[0]);
  if (next) void chooseMessage(next);
  else notify('No single message is in flight.');
}

export function isSame(a: MessageRef, b: MessageRef | null | undefined): boolean {
  return a.link === b?.link && a.number === b.number;
}
