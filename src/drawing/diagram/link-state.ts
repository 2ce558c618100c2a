/** The traffic and faults of a drawn line, and its label. A line to a group represents the links of all its members. */
import { LINK_FRAME_STRIDE, type Traffic } from '../../protocol/messages';
import { formatGlance, formatNumber, formatSpan } from '../text/format';
import type { Bundle } from './scene';

export interface LinkState {
  /** `there` is the direction from the cable's `a` to its `b`, and `back` the reverse. */
  cutThere: boolean;
  cutBack: boolean;
  /** Such as `1 of 6 links cut`, when the line as a whole is not cut; else empty. */
  partlyCut: string;
  delayUs: number;
  loss: number;
  /** The probability that a message is duplicated. */
  twice: number;
  /** The probability that a message is reordered. */
  overtaken: number;
  /** Messages per second, in the direction that has more. */
  rate: number;
  /** The same without responses, acknowledgements, polls and health checks. */
  payloadRate: number;
}

const FIELD = { cut: 3, delayUs: 4, loss: 5, twice: 6, overtaken: 7 };

/**
 * Rates are summed over the links of the line, and each fault takes its worst value.
 * @param rates in the order of `sentCounters`
 */
export function linkStateOf(bundle: Bundle, frame: Pick<Traffic, 'links'>, rates: Float64Array): LinkState {
  const read = (link: number, field: number): number =>
    link < 0 ? 0 : (frame.links[link * LINK_FRAME_STRIDE + field] ?? 0);
  const worst = (field: number): number =>
    bundle.reduce((most, { there, back }) => Math.max(most, read(there, field), read(back, field)), 0);
  const total = (counter: number): number =>
    bundle.reduce(
      (sum, { there, back }) =>
        sum + Math.max(rates[2 * there + counter] ?? 0, rates[2 * back + counter] ?? 0),
      0,
    );
  const isCut = (link: number): boolean => read(link, FIELD.cut) > 0;
  const cutThere = bundle.every(({ there }) => isCut(there));
  const cutBack = bundle.every(({ back }) => isCut(back));
  const cutCount =
    cutThere || cutBack ? 0 : bundle.filter(({ there, back }) => isCut(there) || isCut(back)).length;
  return {
    cutThere,
    cutBack,
    partlyCut: cutCount > 0 ? `${cutCount} of ${bundle.length} links cut` : '',
    delayUs: worst(FIELD.delayUs),
    loss: worst(FIELD.loss),
    twice: worst(FIELD.twice),
    overtaken: worst(FIELD.overtaken),
    rate: total(0),
    payloadRate: total(1),
  };
}

/** Below this rate, a line has carried only responses and control messages in its window. */
const MIN_PAYLOAD_RATE = 0.02;

export const isControlOnly = ({ payloadRate }: LinkState): boolean => payloadRate < MIN_PAYLOAD_RATE;

function rateLabel(state: LinkState): string | false {
  const [rate, unit] = isControlOnly(state) ? [state.rate, 'control msg/s'] : [state.payloadRate, 'msg/s'];
  return Math.round(rate) >= 1 && `${formatGlance(Math.round(rate))} ${unit}`;
}

/** @param isFlow individual messages are not drawn, so the label includes their rate */
export function labelOf(state: LinkState, isFlow: boolean): string {
  const percentLabel = (value: number, word: string): string | false =>
    value > 0 && `${formatNumber(value * 100)} % ${word}`;
  return [
    isFlow && rateLabel(state),
    state.partlyCut,
    state.delayUs > 0 && `+${formatSpan(state.delayUs)}`,
    percentLabel(state.loss, 'lost'),
    percentLabel(state.twice, 'duplicated'),
    percentLabel(state.overtaken, 'reordered'),
  ]
    .filter(Boolean)
    .join(', ');
}
