/** The workloads of the coding exercises, by name. */
import type { WorkloadName } from '../shared/rules';
import { broadcast } from './broadcast';
import { counter } from './counter';
import { election } from './election';
import { keyValue } from './key-value';
import type { Workload } from './operation';
import { payment } from './payment';
import { rateLimit } from './rate-limit';
import { echo, uniqueIds } from './simple';

export const workloads: Readonly<Record<WorkloadName, Workload>> = {
  echo,
  // Maelstrom's clients send no other values.
  'echo-strings': {
    ...echo,
    askFurther: undefined,
    ask: (number) => ({ type: 'echo', echo: `hello ${number}` }),
  },
  'unique-ids': uniqueIds,
  broadcast,
  'g-counter': counter,
  register: keyValue(false),
  'lin-kv': keyValue(true),
  election,
  'rate-limit': rateLimit,
  payment,
};
