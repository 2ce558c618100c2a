/** The detail view of a topic. It keeps nothing, so it only says what it does. */
import { kindName } from '../../../kernel/index';
import { defineDetail } from '../../serving/details/contract';
import { NO_NUMBER } from '../../serving/details/notes';
import type { Slots } from '../../serving/details/slots';

function rule(): Slots {
  const note = ['to all but the sender', 'to the others'];
  return {
    is: 'slots',
    slots: [{ id: 'rule', title: 'fans out messages', state: 'loading', note }],
    more: 0,
  };
}

export const detail = defineDetail<object, unknown>({
  kind: kindName<object>('topic'),
  head: () => ({ said: NO_NUMBER }),
  parts: { rule },
});
