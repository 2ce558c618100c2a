/** What the user says that a box or an arrow is: in the table of an import, or in a comment of the flowchart. */
import * as v from 'valibot';
import type { Checked } from '../../patterns/reading/checked';
import { readJson } from '../../patterns/reading/json';
import { nodeForm } from '../../scenario/formats/scenarios/schema';
import type { ScenarioNode } from '../../scenario/system/types';
import type { Kinds } from '../kinds';
import { MANAGEABLE, PALETTE, partById } from '../../scenario/cards/palette';
import type { Arrow, Diagram } from './diagram';
import { PASS_THROUGH } from './roles';

export const LEFT_OUT = 'left-out';

export interface Choice {
  /** A key of `BOX_CHOICES` or of `ARROW_CHOICES`. */
  is?: string;
  count?: number;
  /** A question mark after the count keeps it a guess. */
  isCountGuessed?: boolean;
  /** Stands in place of a count. */
  isManaged?: boolean;
  /** The nodes of a box, where the palette cannot draw the system. */
  nodes?: readonly ScenarioNode[];
}

/** By the id of a box, or the key of an arrow. */
export type Choices = ReadonlyMap<string, Choice>;

export const BOX_CHOICES: ReadonlyMap<string, string> = new Map([
  ...PALETTE.filter(({ family }) => family).map(({ id, title }) => [id, title] as const),
  [PASS_THROUGH, 'Pass-through'],
  [LEFT_OUT, 'Left out'],
]);

export const ARROW_CHOICES: ReadonlyMap<string, string> = new Map([
  ['needed', 'Required'],
  ['not-needed', 'Optional'],
  ['turned', 'Reversed'],
  [LEFT_OUT, 'Left out'],
]);

export const arrowKey = ({ from, to }: Pick<Arrow, 'from' | 'to'>): string => `${from} --> ${to}`;

export const commentOf = (key: string, is: string, count?: number | 'managed'): string =>
  `%% faultline: ${key} is ${is}${count === undefined ? '' : count === 'managed' ? ' managed' : ` x${count}`}`;

const COMMENT =
  /^(\S+?)(?: ?(?:--+>|-\.->|[–—]-?>) ?(\S+))? is (?:an? )?(.+?)(?: [x×] ?(\d+)(\?)?|,? (managed))?\.?$/i;

const NODE = /^(\S+)\s+has\s+(\{.*)$/;

function nodeIn(kinds: Kinds, text: string): ScenarioNode | undefined {
  const json = readJson(text);
  const node = json.ok ? v.safeParse(nodeForm, json.value.value) : undefined;
  return node?.success && kinds.kind(node.output.kind) ? node.output : undefined;
}

/** @param arrows those between boxes */
export function choicesIn(
  kinds: Kinds,
  { comments, boxes }: Diagram,
  arrows: readonly Arrow[],
): Checked<Choices> {
  const choices = new Map<string, Choice>();
  const keys = new Set([...boxes.map(({ id }) => id), ...arrows.map(arrowKey)]);
  for (const comment of comments) {
    const wrong = (why: string): Checked<Choices> => ({
      ok: false,
      problem: `The comment “${comment.slice(0, 60)}” ${why}.`,
    });
    const has = NODE.exec(comment);
    if (has) {
      const [node, old] = [nodeIn(kinds, has[2]), choices.get(has[1])];
      if (!node) return wrong('holds no node of a known kind: export the system again, or remove it');
      choices.set(has[1], { ...old, nodes: [...(old?.nodes ?? []), node] });
      continue;
    }
    const found = COMMENT.exec(comment.replace(/\s+/g, ' ').slice(0, 500));
    if (!found) return wrong(`needs a form such as: ${commentOf('api', 'service', 3)}`);
    const [from, to, word, count] = [found[1], found.at(2), found[3].toLowerCase(), found.at(4)];
    const [key, offered] = to ? [arrowKey({ from, to }), ARROW_CHOICES] : [from, BOX_CHOICES];
    if (!keys.has(key))
      return wrong(`names no ${to ? 'arrow' : 'box'} of the diagram: correct its id, or remove it`);
    const is = [...offered].find(([id, title]) => id === word || title.toLowerCase() === word)?.[0];
    if (!is) return wrong(`needs one of these after “is”: ${[...offered.keys()].join(', ')}`);
    const isCountGuessed = found.at(5) !== undefined;
    const isManaged = found.at(6) !== undefined;
    if (isManaged && !partById(is)?.hosting)
      return wrong(`can say “managed” only of: ${MANAGEABLE.map(({ id }) => id).join(', ')}`);
    choices.set(key, {
      is,
      count: count === undefined ? undefined : Number(count),
      isCountGuessed,
      isManaged,
    });
  }
  return { ok: true, value: choices };
}
