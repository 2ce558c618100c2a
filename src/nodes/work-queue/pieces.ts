/** The messages of a queue, as opened cards show them. */
import type { Message } from '../../kernel/index';
import type { Piece } from '../serving/details/instruments';
import type { DeliveryBody } from '../serving/messages';

export function messageName(id: number): string {
  return String(id % 1000);
}

export function deliveryPiece({ body }: Message): Pick<Piece, 'text' | 'look'> {
  const { id = 0, attempt = 1 } = (body ?? {}) as Partial<DeliveryBody>;
  return { text: messageName(id), look: attempt > 1 ? 'repeat' : 'asks' };
}
