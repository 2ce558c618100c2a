/** Selects the inputs that the charts mark, and labels them. A clip is an input together with its duration. */
import type { Clip } from '../../protocol/messages';
import type { RunDescription, NodeDescription } from '../../protocol/opened';
import { valueText } from '../../ui/value-text';
import { isMoment } from './slider/range';

/** The clips that get a shaded band. An input that only ends another is omitted, as that band's end shows it. */
export function bandsFor(clips: readonly Clip[]): readonly Clip[] {
  const earlyEndTimes = new Set(
    clips.filter(({ closedEarly }) => closedEarly).map(({ endsAtUs }) => endsAtUs),
  );
  return clips.filter(
    (clip) => !isMoment(clip) || clip.input.action === 'set' || !earlyEndTimes.has(clip.input.atUs),
  );
}

type Titles = Pick<RunDescription, 'params'> & {
  nodes: readonly Pick<NodeDescription, 'id' | 'group' | 'kind' | 'actions'>[];
};

/** The label of a clip. It uses the display title of the action or setting instead of its id. */
export function titleOf({ input: { action, target, args }, words }: Clip, { nodes, params }: Titles): string {
  const [name, param = ''] = action === 'set' ? target.split('.') : [target];
  const node = nodes.find(({ id, group }) => id === name || group === name);
  const spec = node && params[node.kind]?.[param];
  const [value] = args;
  if (spec && value !== undefined) return `${name ?? ''}: ${spec.title} → ${valueText(spec, value)}`;
  if (action === 'isolate') return `${target} isolated`;
  const title = action === 'do' ? node?.actions.find((one) => one.name === value)?.title : undefined;
  return title ? `${target}: ${title}` : words;
}

export function titledClips(clips: readonly Clip[], titles: Titles): Clip[] {
  return clips.map((clip) => ({ ...clip, words: titleOf(clip, titles) }));
}

/** Keeps only the clips whose input id is in `names`, and labels each with that name. */
export function namedClips(clips: readonly Clip[], names: ReadonlyMap<string, string>): Clip[] {
  return clips.flatMap((clip) => {
    const label = names.get(clip.input.id);
    return label === undefined ? [] : { ...clip, words: label };
  });
}
