/** The draft of a guide: what the author has typed and chosen. The browser keeps one for each lab, with its run. */
import * as v from 'valibot';
import type { InputLog } from '../../protocol/messages';
import type { Fact } from '../../scenario/guide';
import { checkMoment, writeMoment, type Moment } from '../../scenario/moment';
import { recall, remember, type Form } from '../storage';
import { placesOf, type Choices } from './make';

export interface Draft {
  title: string;
  choices: Choices;
}

const FORM: Form = { subject: 'draft of a guide', version: 1, migrations: {} };

// Only the shape is checked here: a draft may be unfinished. The guide that is made of it is checked in full.
const [text, number] = [v.optional(v.string()), v.optional(v.number())];
const fact = v.custom<Fact>((content) => typeof content === 'object' && content !== null);
const answer = v.object({ text: v.string(), node: text, when: v.array(fact) });
const aim = v.object({
  says: v.string(),
  metric: v.string(),
  stat: v.picklist(['failed', 'count', 'last', 'mean', 'p95', 'broken']),
  atLeast: number,
  atMost: number,
});
const choice = v.object({
  caption: text,
  task: text,
  notes: text,
  right: number,
  question: v.optional(v.object({ asks: v.string(), answers: v.array(answer) })),
  goal: v.optional(
    v.object({ says: v.string(), aims: v.array(aim), knobs: v.optional(v.array(v.string())), most: number }),
  ),
});
const stored = v.object({ title: v.string(), choices: v.record(v.string(), choice), moment: v.unknown() });

function nameOf(lab: string): string {
  return `faultline.guide-draft.${lab}`;
}

export function keptDraft(lab: string): (Draft & { moment: Moment }) | null {
  const read = v.safeParse(stored, recall(nameOf(lab), FORM));
  const moment = read.success ? checkMoment(read.output.moment) : null;
  return read.success && moment?.ok ? { ...read.output, moment: moment.value } : null;
}

/** Captions that are notes of bookmarks by now are left out: they may be changed there. */
export function keepDraft({ title, choices }: Draft, moment: Moment): void {
  const rest = { ...choices };
  for (const { us, note } of moment.log.bookmarks ?? [])
    if (rest[us]?.caption === note) rest[us] = { ...rest[us], caption: undefined };
  remember(nameOf(moment.lab), FORM, { title, choices: rest, moment: writeMoment(moment) });
}

/** Tells whether a draft was made for a run with this log: they have a stop in common. */
export function belongsTo(moment: Moment, log: InputLog): boolean {
  const times = new Set(placesOf(moment.log).map(({ us }) => us));
  return placesOf(log).some(({ us }) => times.has(us));
}
