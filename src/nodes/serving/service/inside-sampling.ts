/** Head sampling in a service: its last requests, and which of them it has chosen to trace. */
import type { Seen } from '../insides/contract';
import type { Piece } from '../insides/instruments';
import { remark } from '../insides/notes';
import { triesOf, type Try } from '../insides/tries';
import type { Vessel } from '../insides/vessel';
import type { ServiceState } from './state';
import type { ServiceContext } from './context';
import { contextOf } from './telemetry';

type Service = Seen<ServiceState, ServiceContext['params']>;

const SHOWN = 80;

export function samplingWords({ params }: Service): string {
  return params.sampleRatio < 1 ? 'head sampling' : 'traces all';
}

/** It is shown only on request. */
export function sampling(seen: Service): Vessel | null {
  const { node, params, shows } = seen;
  if (!shows.includes('sampling')) return null;
  const pieceOf = ({ message, bar: { end } }: Try): Piece => {
    const id = `${message.link} ${message.number}`;
    const isTraced = contextOf(seen, message).isSampled;
    const hasFailed = end !== undefined && end !== 'answer';
    return { id, text: '', look: isTraced ? 'asks' : hasFailed ? 'wrong' : 'dim' };
  };
  const items = triesOf(seen, ({ to, role }) => to === node.id && role === 'request')
    .slice(-SHOWN)
    .map(pieceOf);
  const ratio = params.sampleRatio;
  const share = ratio === 0 ? 'none' : ratio < 1 ? `about 1 in ${Math.round(10 / ratio) / 10}` : 'all';
  const missed = items.some(({ look }) => look === 'wrong') ? '. Orange: failed, not traced' : '';
  const note = remark('calm', `Blue: traced (${share})${missed}`, `Blue: traced${missed}`);
  return {
    is: 'vessel',
    name: 'last requests',
    holds: 'items',
    level: items.length,
    limit: null,
    items,
    note,
  };
}
