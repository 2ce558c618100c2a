/** Sends one request of the user's own, and follows it. */
import { formatSentRequest, SEND_REQUEST, type SentRequest } from '../../../kernel/shared/sent-request';
import { controller } from '../run/controller';
import { hasProtocol, stepAlongRequest } from '../run/steps';
import { useLab } from '../run/store';
import { followRequest } from './ask-why';
import { useWhy } from './store';

export async function sendRequest(client: string, request: SentRequest): Promise<void> {
  if (controller.leaveReplay) await controller.leaveReplay();
  const wasPlaying = controller.playing;
  controller.pause();
  let hasJumped = controller.watchForJump();
  // The response arrives after the frames of all pending ticks.
  await controller.tryRequest('stop', {});
  // After a look back at an earlier hop, the next request must not branch off there.
  if (useWhy.getState().replay) {
    await controller.seek(controller.frames.latest?.headUs ?? 0);
    hasJumped = controller.watchForJump();
  }
  const sentAtUs = (controller.frames.latest?.position.us ?? 0) + 1;
  const argument = formatSentRequest(request);
  await controller.act({
    action: 'do',
    target: client,
    args: [SEND_REQUEST, ...(argument ? [argument] : [])],
  });
  if (!hasJumped() && hasProtocol(useLab.getState()) && (await stepAlongRequest(sentAtUs))) return;
  if (!hasJumped()) await followRequest({ sentAtUs });
  if (!hasJumped() && wasPlaying && !useWhy.getState().replay) controller.play();
}
