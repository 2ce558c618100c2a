/** Selects the inputs that the charts mark, and labels them. A clip is an input together with its duration. */
import { isSentRequest } from '../../kernel/shared/sent-request';
import type { Clip } from '../../protocol/messages';
import { faultTag, inputLabel, type Naming } from '../../scenario/text/input-label';
import { isMoment } from './slider-range';

/** Each action in a paused run comes a microsecond after the one before. */
const SAME_TIME_US = 1_000;

/** The clips that a lesson step marks. An input that only ends another is omitted, as that band's end shows it. */
export function bandsFor(clips: readonly Clip[]): readonly Clip[] {
  const earlyEndTimes = new Set(
    clips.filter(({ closedEarly }) => closedEarly).map(({ endsAtUs }) => endsAtUs),
  );
  return clips.filter(
    (clip) =>
      !isSentRequest(clip.input) &&
      (!isMoment(clip) ||
        ['set', 'traffic'].includes(clip.input.action) ||
        !earlyEndTimes.has(clip.input.atUs)),
  );
}

/** Clips that share one label. */
export interface ClipGroup {
  clips: Clip[];
  label: string;
}

/** Tells whether two clips are the same action at the same time on different nodes, or on different links. */
function areAlike(a: Clip, b: Clip): boolean {
  const keyOf = ({ input: { action, target, args, muted } }: Clip): string =>
    [action, muted, target.includes('->'), ...args].join();
  const isNear = (x: number | null, y: number | null): boolean =>
    x === y || Math.abs((x ?? Infinity) - (y ?? Infinity)) < SAME_TIME_US;
  return (
    isNear(a.input.atUs, b.input.atUs) &&
    isNear(a.endsAtUs, b.endsAtUs) &&
    keyOf(a) === keyOf(b) &&
    a.input.target !== b.input.target &&
    // Settings, partitions, messages and *Heal everything* have labels of their own.
    [a, b].every(({ input }) => !['set', 'traffic'].includes(input.action) && /^[^|#*]+$/.test(input.target))
  );
}

/**
 * Labels the clips, and gives alike ones a common label, such as `Slow 8 nodes ×5`.
 * @param minSize fewer alike clips than this keep a label each, unless they are one spike on a group of clients
 */
export function groupClips(clips: readonly Clip[], naming: Naming, minSize = 2): ClipGroup[] {
  const groups: { members: [Clip, ...Clip[]]; shared?: string }[] = [];
  for (const clip of clips) {
    const shared = naming.sharedLabel?.(clip.input);
    const belongsWith = (member: Clip): boolean =>
      shared === undefined ? areAlike(member, clip) : member.input.atUs === clip.input.atUs;
    const group = groups.findLast((one) => one.shared === shared && one.members.every(belongsWith));
    if (group) group.members.push(clip);
    else groups.push({ members: [clip], shared });
  }
  return groups.flatMap(({ members, shared }): ClipGroup[] => {
    const { input } = members[0];
    if (shared === undefined && members.length < minSize && input.action !== 'spike')
      return members.map((clip) => ({
        clips: [clip],
        label: inputLabel(clip.input, naming, [clip.input.target]),
      }));
    const targets = members.map((clip) => clip.input.target);
    return [{ clips: members, label: shared ?? inputLabel(input, naming, targets) }];
  });
}

/** One clip for each group, with the group's label. */
export function titledClips(clips: readonly Clip[], naming: Naming): Clip[] {
  return groupClips(clips, naming).flatMap(({ clips: [first], label }) =>
    first ? { ...first, words: label } : [],
  );
}

/** The label of a fault without its targets, where that is shorter. Settings and a kind's own actions have none. */
export function briefLabelOf({ input, words }: Clip): string | undefined {
  const tag = ['set', 'do', 'traffic'].includes(input.action) ? words : faultTag(input);
  return tag.length < words.length ? tag.charAt(0).toUpperCase() + tag.slice(1) : undefined;
}

/** Keeps only the clips whose input id is in `names`, and labels each with that name. */
export function namedClips(clips: readonly Clip[], names: ReadonlyMap<string, string>): Clip[] {
  return clips.flatMap((clip) => {
    const label = names.get(clip.input.id);
    return label === undefined ? [] : { ...clip, words: label };
  });
}
