/** The detail view of a topic. It keeps nothing, so it only says what it does. */
import { kindName } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../serving/details/contract';
import { NO_NUMBER } from '../../serving/details/notes';
import { isCutOff } from '../../serving/details/reach';
import type { Slots } from '../../serving/details/slots';

function rule({ world, node }: Watched): Slots {
  if (isCutOff(world, node))
    return { is: 'slots', slots: [{ id: 'rule', title: 'gets no messages', state: 'absent' }], more: 0 };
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
