/** The jobs whose acknowledgement has not come, as arrows: to their consumer, and again to another one. */
import type { Arrow } from '../../serving/insides/arrows';
import type { Watched } from '../../serving/insides/contract';
import { answerOf, sentOf, type Sent } from '../../serving/insides/sent';
import type { DeliveryBody } from '../../serving/messages';
import { counted } from '../../serving/phrases';
import { messageName } from '../pieces';
import type { QueueContext } from './state';

/** A job stays in sight for so many real seconds after it was sent. */
const HELD_SEC = 8;

const bodyOf = ({ message }: Sent): DeliveryBody => message.body as DeliveryBody;

function namesOf(jobs: readonly Sent[]): string {
  const names = jobs.map((one) => messageName(bodyOf(one).id));
  return `${names.join(', ')}|${names[0]} … ${names[names.length - 1]}|${counted(jobs.length, 'job')}`;
}

export function troubledJobs(seen: Watched<QueueContext['params']>): Arrow[] {
  const { node, params, named, nowUs, secondUs } = seen;
  const deliveries = sentOf(seen).filter(
    ({ message: { type, from, sentAtUs } }) =>
      type === 'delivery' && from === node.id && sentAtUs > nowUs - HELD_SEC * secondUs,
  );
  const isAcknowledged = params.delivery !== 'atMostOnce';
  return named(params.consumers).flatMap(({ id, up }): Arrow[] => {
    const own = deliveries.filter(({ message }) => message.to === id);
    const [there, back] = [
      { from: node.id, to: id },
      { from: id, to: node.id },
    ];
    const unheard = own.filter(({ reply }) => isAcknowledged && up && reply?.fate === 'lost');
    if (unheard.length > 0)
      return [
        { ...there, text: 'jobs', look: 'asks' },
        { ...back, text: '“done” is lost|done', look: 'answers', fate: 'lost' },
      ];
    if (!up && own.some(({ reply }) => !reply)) {
      const note = isAcknowledged ? 'no “done” comes back|no “done”' : 'sent, and forgotten|forgotten';
      return [{ ...there, text: 'jobs', look: 'asks', note }];
    }
    const again = own.filter((one) => bodyOf(one).attempt > 1);
    if (again.length === 0 || !up) return [];
    const resent: Arrow = { ...there, text: 'sent again|again', look: 'repeat', note: namesOf(again) };
    const isDone = again.some((one) => answerOf(one)?.status === 'completed');
    return isDone ? [resent, { ...back, text: 'done', look: 'answers' }] : [resent];
  });
}
