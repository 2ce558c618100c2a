/** The second charge of an order, at the moment at which the bank gets it. */
import { diskOf, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import { BANK } from '../../messages';
import { itemsOf } from '../../own-clients/state';
import { OWN_NODE } from '../../own-node/state';
import { jsonOf } from '../../words';
import { bodyOf, textOf } from '../../workloads/answers';
import { seconds } from '../../workloads/operation';
import { chargesIn } from '../../workloads/payment';
import type { Facts } from './facts';
import type { FoundViolation, Memo, Passage } from './memo';
import { arrowOf, sent, type Reason } from './reason';

const fieldsOf = ({ message }: Pick<Passage, 'message'>) => bodyOf(jsonOf(message));

/** The first and the last charge of the order that the bank has just got. */
function pairIn(passages: readonly Passage[]): [Passage, Passage] {
  const charges = passages.filter(({ message, lost }) => message.to === BANK && !lost);
  const second = charges[charges.length - 1];
  return [charges.find((one) => fieldsOf(one).order === fieldsOf(second).order) ?? second, second];
}

export function secondCharge(
  { last, passages }: Memo,
  node: SeenNode,
  world: SeenWorld,
): FoundViolation | null {
  if (node.id !== BANK || last?.ended !== world.events) return null;
  const order = textOf(fieldsOf(last).order);
  if (chargesIn(diskOf(node, OWN_NODE)?.disk.get(`order ${order}`)).length < 2) return null;
  const [first, second] = pairIn(itemsOf(passages));
  const by = ({ message }: Passage): string => `${message.from} called at ${seconds(message.sentAtUs)}`;
  return {
    kind: 'answer',
    says: `The bank charged order ${order} twice: ${[first, second]
      .sort((a, b) => a.event - b.event)
      .map(by)
      .join(', and ')}.`,
    nodes: [second.message.from, first.message.from, BANK],
    line: 0,
    ops: [],
    symptom: 'charges again',
  };
}

/** What had become of the first charge when the second was sent. */
export function whyChargedAgain({ passages }: Facts): Reason {
  const [first, second] = pairIn(passages).sort((a, b) => a.event - b.event);
  const { from } = first.message;
  const answer = passages.find(
    (one) =>
      one.message.from === BANK &&
      one.message.to === from &&
      fieldsOf(one).in_reply_to === fieldsOf(first).msg_id &&
      !one.lost &&
      one.ended <= second.event,
  );
  const before = answer
    ? `The bank’s response to the first charge had reached ${from} after ${seconds(answer.atUs - first.message.sentAtUs)}`
    : `The bank’s response to the first charge had not reached ${from}`;
  const label = `charge order ${textOf(fieldsOf(second).order)}`;
  return {
    cause: sent(second, `. ${before}.`, 'the second charge'),
    arrows: [first, second].map((one) =>
      arrowOf(one, {
        label,
        isWrong: one === second,
        note: `${one === first ? 'first' : 'again'}, at ${seconds(one.message.sentAtUs)}`,
      }),
    ),
  };
}
