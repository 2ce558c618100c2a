/** The faults that the chart shows. */
import type { Clip } from '../../../protocol/messages';
import { isMoment } from '../slider/range';

/** The clips that get a band: without those that only ended another one, as its own end shows it. */
export function bandsFor(clips: readonly Clip[]): readonly Clip[] {
  const ended = new Set(clips.filter(({ closedEarly }) => closedEarly).map(({ endsAtUs }) => endsAtUs));
  return clips.filter(
    (clip) => !isMoment(clip) || clip.input.action === 'set' || !ended.has(clip.input.atUs),
  );
}
