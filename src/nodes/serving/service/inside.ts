/** The inside of a service: its workers, what they wait for, and its queue. */
import { US_PER_MS } from '../../../kernel/time';
import { defineInside, type Seen } from '../insides/contract';
import type { Inside } from '../insides/instruments';
import { lookOf } from '../insides/pieces';
import { seatsOf, type Seats } from '../insides/seats';
import { SERVICE } from '../kinds';
import { lasting } from '../phrases';
import type { ServiceContext, ServiceState } from './state';

type Service = Seen<ServiceState, ServiceContext['params']>;

function head({ params, rate }: Service): Pick<Inside, 'setting' | 'said'> {
  const setting = `${lasting(params.serviceTimeMs * US_PER_MS)} of work a request`;
  const [late, all] = [rate('servedLate'), rate('requests.completed')];
  if (late > all / 2)
    return { setting, said: { value: Math.round(late), says: 'answers/s for nobody', stress: 'hurts' } };
  return { setting, said: { value: Math.round(all - late), says: 'answers/s in time' } };
}

function seats({ state, params, nowUs }: Service): Seats {
  const room = { word: 'worker', limit: params.queueCapacity, nowUs };
  return seatsOf(state.station, room, (message, worker) => ({
    text: String(message.attempt),
    look: lookOf(message),
    ...(worker !== null && state.calls[worker] > 0 && { waitsFor: state.errands[worker].to }),
  }));
}

export const inside = defineInside<ServiceState, ServiceContext['params']>({
  kind: SERVICE,
  head,
  parts: { seats },
});
