/** The values on the card of an own node: its part in a failure, and `node.show` or else what is known from outside. */
import { diskOf, stateOf, US_PER_S } from '../../../kernel/index';
import type { Watched } from '../../serving/insides/contract';
import type { Chip, Values } from '../../serving/insides/values';
import { itemsOf, OWN_CLIENTS } from '../own-clients/state';
import { brief, isNested, oneLine, parsed } from '../words';
import { seconds } from '../workloads/operation';
import { diskFields, shownFields, type Field } from './look';
import { OWN_NODE } from './state';

const MOST = { fields: 12, chips: 40 };
/** On every card, a set begins so many items before the missing value. */
const LEAD = 3;

type List = Values['lists'][number];
type Part = List | Values['fields'][number];

/** `n2` comes before `n10`. */
const padded = (key: string): string => key.replace(/\d+/g, (digits) => digits.padStart(16, '0'));
const byKey = ([a]: Field, [b]: Field): number => (padded(a) < padded(b) ? -1 : 1);
const isNumbers = (value: unknown): boolean =>
  Array.isArray(value) && value.every((it) => typeof it === 'number');

/** What a failure means for this card at this moment. */
function stakeOf({ finding, node, world: { events } }: Watched) {
  const hasFailed = events >= (finding?.event ?? Infinity);
  const lack = finding?.lack && events >= finding.lack.sinceEvent ? finding.lack : undefined;
  const hasGot = events >= (lack?.arrivals.get(node.id) ?? Infinity);
  const deed = hasFailed ? finding?.deeds.find((one) => one.node === node.id) : undefined;
  return {
    lack,
    hasGot,
    deed,
    // Code may send a value in a form in which nobody else recognizes it.
    isTraced: Boolean(finding?.messages.length),
    isFlood: finding?.nodes.length === 0,
    isLacking: lack !== undefined && (lack.node === node.id || (hasFailed && !hasGot)),
    sought: finding?.value ? (parsed(finding.value) ?? undefined) : undefined,
    wrong: deed && deed === finding?.deeds[0] ? parsed(deed.value) : undefined,
  };
}
type Stake = ReturnType<typeof stakeOf>;

/** Its last items, or those around the value at stake. @param isSet it should hold the missing value, and is sorted */
function listOf(name: string, value: object, { sought, wrong, isLacking }: Stake, isSet: boolean): List {
  const items: Field[] = Object.entries(value);
  const [isList, count] = [Array.isArray(value), items.length];
  if (isSet) items.sort(([, a], [, b]) => Number(a) - Number(b));
  if (!isList) items.sort(byKey);
  const wrongAt = items.findIndex(([, one]) => one === wrong);
  let at = wrongAt < 0 ? items.findIndex(([, one]) => one === sought) : wrongAt;
  let is: Chip['is'] = wrongAt < 0 ? 'sought' : 'wrong';
  if (isSet && at < 0) {
    at = items.filter(([, one]) => Number(one) < Number(sought)).length;
    is = isLacking ? 'missing' : undefined;
    if (isLacking) items.splice(at, 0, ['', sought]);
  }
  const first = Math.min(items.length - MOST.chips, at < 0 ? Infinity : at - MOST.chips / 2);
  const before = Math.max(0, isSet ? at - LEAD : first);
  const chips = items.slice(before, before + MOST.chips).map(([key, one], i): Chip => ({
    text: isList ? brief(one, 20) : `${oneLine(key, 8)}: ${brief(one, 12)}`,
    ...(before + i === at && is && { is }),
  }));
  return { name, count, before, chips, ...(at >= 0 && { focus: at - before }) };
}

function partsOf(fields: readonly Field[], stake: Stake): Part[] {
  const set = stake.lack && fields.find(([, value]) => isNumbers(value))?.[1];
  return fields.slice(0, MOST.fields).map(([key, value]) => {
    const name = oneLine(key, 16);
    return isNested(value) ? listOf(name, value, stake, value === set) : { name, text: brief(value, 60) };
  });
}

/** Whether a message has brought it the value that is missing. */
function arrival({ sought, hasGot, isLacking }: Stake): List {
  const chips: Chip[] =
    hasGot || isLacking ? [{ text: brief(sought, 20), is: hasGot ? 'sought' : 'missing' }] : [];
  const note = hasGot ? 'arrived' : isLacking ? 'did not arrive' : 'not here yet';
  return { name: `value ${brief(sought, 8)}`, note, count: 0, before: 0, chips };
}

/** The last value that a client has got from it, with its age. One from before a missing value tells nothing about that. */
function lastAnswer({ node, world, nowUs }: Watched, stake: Stake): Part[] {
  const log = world.nodes.map((one) => diskOf(one, OWN_CLIENTS)).find(Boolean)?.ops;
  const op =
    log && itemsOf(log).findLast((one) => one.node === node.id && one.end === 'ok' && one.got.some(Boolean));
  const { lack, deed, isTraced } = stake;
  if (lack && isTraced && (op?.event ?? 0) < (lack.arrivals.get(node.id) ?? lack.sinceEvent))
    return [arrival(stake)];
  if (!op || deed) return [];
  const age = ((nowUs - op.atUs) / US_PER_S).toFixed(1);
  const note = age === '0.0' ? 'just now' : `${age} s ago`;
  const [part] = partsOf([['answered', parsed(op.got.join(', '))]], stake);
  return 'chips' in part ? [{ ...part, note }] : [part, { name: note, text: '' }];
}

function partInFailure({ node }: Watched, { deed, wrong, isFlood }: Stake): Part[] {
  const { sent = 0, starts = 0 } = diskOf(node, OWN_NODE) ?? {};
  if (isFlood) return [{ name: 'messages sent', text: String(sent) }];
  if (!deed) return [];
  return [
    { name: deed.did, text: brief(parsed(deed.value), 60), is: wrong === undefined ? 'sought' : 'wrong' },
    ...(starts > 1 && node.up ? [{ name: 'restarted at', text: seconds(node.sinceUs) }] : []),
  ];
}

export function values(seen: Watched): Values {
  const [state, stake] = [stateOf(seen.node, OWN_NODE), stakeOf(seen)];
  const shown = state ? shownFields(state) : [];
  const fields =
    shown.length > 0
      ? shown
      : diskFields(seen.node)
          .sort(byKey)
          .map(([key, value]): Field => [`disk ${key}`, value]);
  const parts = [...partInFailure(seen, stake), ...partsOf(fields, stake)];
  if (state && shown.length === 0) {
    const printed = state.durable.printed.slice(-1).map(({ text }): Field => ['printed', text]);
    parts.push(...lastAnswer(seen, stake), ...partsOf(printed, stake));
  }
  if (parts.length === 0)
    parts.push(
      state ? { name: 'messages sent', text: String(state.durable.sent) } : { name: 'disk', text: 'empty' },
    );
  return {
    is: 'values',
    fields: parts.filter((part) => 'text' in part),
    lists: parts.filter((part) => 'chips' in part),
    more: Math.max(0, fields.length - MOST.fields),
  };
}
