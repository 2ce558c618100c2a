/** The inside of an API's client: its dashboard, which reads only statuses, and what that misses. */
import { US_PER_S } from '../../../kernel/time';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { counted } from '../../serving/phrases';
import { API_CLIENT } from '../kinds';
import { LATELY_SEC } from '../observer';

function dashboard({ count }: Watched): Screen {
  const lately = (metric: string): number => count(metric, LATELY_SEC * US_PER_S);
  const errors = ['failed', 'rejected', 'timedOut'].reduce((sum, end) => sum + lately(`requests.${end}`), 0);
  const [hidden, retries] = [lately('hiddenFailures'), lately('retries')];
  const items: ScreenItem[] = [
    {
      id: 'errors',
      form: 'value',
      small: 'Errors seen',
      text: String(errors),
      state: errors > 0 ? 'waits' : 'good',
    },
  ];
  if (retries > 0)
    items.push({ id: 'retries', form: 'value', small: 'Retries', text: String(retries), state: 'harm' });
  if (hidden > 0)
    items.push({
      id: 'hidden',
      form: 'hole',
      text: `${counted(hidden, 'request')} got no data`,
      small: 'and nobody is told',
      state: 'harm',
    });
  return {
    is: 'screen',
    title: 'Monitor',
    of: '',
    who: `counts error statuses of the last ${String(LATELY_SEC)} s`,
    items,
    verdict:
      errors > 0 ? { text: 'Alarm: it fails.', stress: 'warns' } : { text: '“All is well.”', stress: 'calm' },
  };
}

export const inside = defineInside({ kind: API_CLIENT, parts: { dashboard } });
