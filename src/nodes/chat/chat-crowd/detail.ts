/** The detail view of crowds: the phone of one typical client. */
import { US_PER_S } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Period, type Watched } from '../../display/details/contract';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { hasFaultyLink } from '../../display/details/notes';
import { areConnected } from '../../display/details/reach';
import { CHAT_CROWD, CHAT_GATEWAY } from '../kinds';
import { typicalClient } from '../typical-client';

function seconds(us: number): string {
  return `${(us / US_PER_S).toFixed(us < 9.95 * US_PER_S ? 1 : 0)} s`;
}

function screen({ node, members, world, nowUs }: Watched): Screen | null {
  const client = typicalClient(members);
  if (!client) return null;
  const phone = {
    is: 'screen',
    title: 'Your chat',
    of: '',
    who: members.every(({ up }) => up) ? 'one of the idle clients' : `a client of ${node.id}`,
  } as const;
  const canReach = members.some(({ id }) => areConnected(world, id, client.gateway));
  if (!client.isOffline && !canReach)
    return {
      ...phone,
      items: [{ form: 'value', small: 'No response from', text: client.gateway, state: 'waits' }],
      verdict: { text: 'Nothing arrives.', stress: 'warns' },
    };
  if (!client.isOffline)
    return {
      ...phone,
      items: [{ form: 'value', small: 'Connected to', text: client.gateway }],
      verdict: { text: 'You are online.', stress: 'calm' },
    };
  const { next } = client;
  const gone = world.nodes.find(({ kind, present, up }) => kind === CHAT_GATEWAY && present && !up);
  const small = gone && `${seconds(nowUs - gone.sinceUs)} ago`;
  const items: ScreenItem[] = [{ form: 'row', text: 'Connection lost', small }];
  const failure =
    canReach && client.isRejected
      ? { text: 'Rejected', small: `by ${client.gateway}` }
      : { text: 'No connection', small: `to ${client.gateway}` };
  const hasFailed = next?.isAgain ?? client.isRejected;
  if (hasFailed) items.push({ form: 'row', ...failure, state: 'harm' });
  // An attempt keeps the form of the wait before it, or the rows above would jump at every retry.
  items.push({
    form: 'value',
    small: hasFailed ? 'Retries' : 'Tries to connect',
    text: next ? `in ${seconds(next.atUs - nowUs)}` : 'now',
    isLarge: true,
    state: 'waits',
  });
  const verdict: Screen['verdict'] =
    hasFailed || !canReach
      ? { text: 'You cannot connect.', stress: 'hurts' }
      : {
          text: node.params.jitterSec === 0 ? 'You are offline.' : 'You wait for your turn.',
          stress: 'warns',
        };
  return { ...phone, status: 'offline', items, verdict };
}

/** A crowd of a group gives no arrow of its own, since the group has one. */
function arrows({ members, node, world }: Watched): Arrow[] {
  const client = typicalClient(members);
  const isAll = members.length === world.nodes.filter(({ kind }) => kind === CHAT_CROWD).length;
  if (!isAll || !client || !areConnected(world, node.id, client.gateway)) return [];
  const there = { from: node.id, to: client.gateway };
  if (!client.isOffline)
    return hasFaultyLink(world, node) ? [] : [{ ...there, text: 'connected', look: 'asks' }];
  if (client.next?.isAgain === false || !client.isRejected) return [];
  return [
    { ...there, text: 'connect', look: 'repeat' },
    { from: client.gateway, to: node.id, text: 'rejected', look: 'wrong' },
  ];
}

function follows({ members }: Watched): string | undefined {
  const client = typicalClient(members);
  return client && `client ${client.share - client.behind} of ${client.share} to reconnect`;
}

/** The client is shown as it is now. */
const period = ({ node }: Watched): Period => ({ fromUs: node.sinceUs });

export const detail = defineDetail({ kind: CHAT_CROWD, lasting: { screen }, arrows, follows, period });
