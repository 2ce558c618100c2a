/** The inside of a gateway: the clients that want to get in, and those that have a connection. */
import { stateOf } from '../../../kernel/kinds';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd } from '../../serving/insides/crowd';
import { grouped } from '../../serving/phrases';
import { offlineOf, type CrowdState } from '../chat-crowd/state';
import { CHAT_CROWD, CHAT_GATEWAY } from '../kinds';
import { openCount } from './connections';
import type { GatewayContext, GatewayState } from './state';

type Gateway = Seen<GatewayState, GatewayContext['params']>;

const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0);

/** The crowds that may connect to this gateway. */
function crowdsOf({ world, node }: Gateway): Readonly<CrowdState>[] {
  const all = world.nodes.flatMap((one) => stateOf(one, CHAT_CROWD) ?? []);
  return all.filter(({ shares }) => shares.some(({ gateway }) => gateway === node.id));
}

/** The clients without a place at any gateway, of those crowds that turn to this one next. */
function door(seen: Gateway): Crowd {
  const { node, state, params, rate } = seen;
  const crowds = crowdsOf(seen);
  const coming = crowds.filter(({ shares, target }) => shares[target].gateway === node.id);
  const outside = (crowd: Readonly<CrowdState>): number =>
    crowd.clients - sum(crowd.shares.map(({ taken }) => taken));
  const untried = (crowd: Readonly<CrowdState>): number =>
    crowd.isRefused ? sum([...crowd.due.values()].map(({ first }) => first)) : outside(crowd);
  const waiting = sum(coming.map(untried));
  const refusedPerSec = rate('refused');
  return {
    is: 'crowd',
    noun: 'clients',
    size: sum(crowds.map(({ clients }) => clients)),
    form: refusedPerSec > 0 || state.isRefusing ? 'presses' : 'scattered',
    parts: [
      {
        state: 'harmed',
        count: sum(coming.map(outside)) - waiting,
        says: ['were refused, and try again', 'refused'],
      },
      {
        state: 'waits',
        count: waiting,
        says: ['wait for their own time to come back', 'come back later', 'wait'],
      },
    ],
    door: {
      inPerSec: Math.min(params.handshakesPerSec, rate('arrivals') - refusedPerSec),
      refusedPerSec,
      says: 'let in',
    },
  };
}

function connections(seen: Gateway): Crowd {
  const { state } = seen;
  const crowds = crowdsOf(seen);
  const ofCrowds = openCount(state) - state.devices.size;
  const share = sum(crowds.map(({ clients, shares }) => Math.ceil(clients / shares.length)));
  const more = Math.max(0, ofCrowds - share);
  return {
    is: 'crowd',
    noun: 'clients',
    size: sum(crowds.map(({ clients }) => clients)),
    form: 'fills',
    parts: [
      { state: 'calm', count: openCount(state) - more, says: ['are connected', 'online'] },
      { state: 'reached', count: more, says: ['more have come over', 'more'] },
      { state: 'waits', count: state.waiting, says: ['wait for their handshake', 'wait'] },
    ],
  };
}

export const inside = defineInside<GatewayState, GatewayContext['params']>({
  kind: CHAT_GATEWAY,
  head: (seen) => {
    const offline = sum(crowdsOf(seen).map(offlineOf));
    return {
      setting: `opens ${grouped(seen.params.handshakesPerSec)} connections a second`,
      said: { value: grouped(offline), says: 'clients offline', stress: offline > 0 ? 'warns' : 'calm' },
    };
  },
  parts: { door, connections },
});
