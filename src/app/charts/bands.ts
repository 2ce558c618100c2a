/** Which inputs the charts mark, and their names. */
import type { Clip } from '../../protocol/messages';
import type { OpenedNode } from '../../protocol/opened';
import { isMoment } from './slider/range';

/** The clips that get a band: without those that only ended another one, as its own end shows it. */
export function bandsFor(clips: readonly Clip[]): readonly Clip[] {
  const ended = new Set(clips.filter(({ closedEarly }) => closedEarly).map(({ endsAtUs }) => endsAtUs));
  return clips.filter(
    (clip) => !isMoment(clip) || clip.input.action === 'set' || !ended.has(clip.input.atUs),
  );
}

/** The clips, in which an action of a node has the title of its button in place of its name. */
export function titledClips(
  clips: readonly Clip[],
  nodes: readonly Pick<OpenedNode, 'id' | 'actions'>[] = [],
): Clip[] {
  return clips.map((clip) => {
    const { action, target, args } = clip.input;
    const actions = nodes.find(({ id }) => action === 'do' && id === target)?.actions;
    const title = actions?.find(({ name }) => name === args[0])?.title;
    return title ? { ...clip, words: `${target}: ${title}` } : clip;
  });
}

/** Only the clips that have a name, by the id of their input, each with that name. */
export function namedClips(clips: readonly Clip[], names: ReadonlyMap<string, string>): Clip[] {
  return clips.flatMap((clip) => {
    const words = names.get(clip.input.id);
    return words === undefined ? [] : { ...clip, words };
  });
}
