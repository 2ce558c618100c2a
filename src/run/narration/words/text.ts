/** Joins the sentences of the chosen facts into the narration's text, with and without its running numbers. */
import type { Input } from '../../../kernel/shared/input';
import {
  capitalizeSentence,
  claim,
  exactForm,
  joinSentences,
  MAX_LENGTH,
  say,
  textOf,
} from '../../shared/narration-parts';
import { describeOpenFaults } from '../action-words';
import { withDiagramNames } from '../as-drawn';
import type { NarrationContext } from '../context';
import type { Fact } from '../facts';
import { affectedNodes } from '../group-faults';
import type {
  BriefSentence,
  Narration,
  NarrationPart,
  Opening,
  PlacedSentence,
  Statement,
} from '../narration';
import { isCause, placeOf, ruleOf } from '../ranking';
import { factWords } from './index';
import type { Scene, Tightness } from './onset';

/** The places around those of the facts. A kind's words on a node that is down call it "it", so they follow the action. */
const PLACES = { action: -4, remark: -3, downtime: -2, otherFaults: -1, last: 100 };
const TIGHTNESSES: readonly Tightness[] = [0, 1, 2];
/** So many facts are told even if the text is too long, and the cause beside them. */
const MIN_FACTS = 2;

/** What the user did: the newest input with its sentence, other faults that are open, and closing sentences. */
export interface Frame {
  subject: Input;
  opening: Opening;
  open: readonly Input[];
  last: readonly NarrationPart[][];
}

type PlacedStatement = Statement & Omit<PlacedSentence, keyof BriefSentence>;

export type NarrationText = Pick<Narration, 'parts' | 'brief'> & { facts: readonly Fact[] };

function sceneOf(context: NarrationContext, facts: readonly Fact[], tightness: Tightness): Scene {
  const { action, actionUs, session, charts } = context;
  const hasReaction = facts.some((fact) => ruleOf(fact) === 'reaction');
  return { action, actionUs, session, charts, hasReaction, tightness };
}

function sentenceOf(
  { session, action }: Scene,
  { subject }: Frame,
  parts: readonly NarrationPart[],
): NarrationPart[] {
  return say`${capitalizeSentence(withDiagramNames(session, [subject, ...action.alsoOpen], parts))}.`;
}

function otherFaultWords({ tightness }: Scene, frame: Frame, facts: readonly Fact[]): NarrationPart[][] {
  // A cause that names the nodes of a fault shows that it is still there.
  const named = tightness > 1 ? facts.filter(isCause).flatMap(({ nodes = [] }) => nodes) : [];
  const open = frame.open.filter(
    (fault) => fault.action === 'partition' || !affectedNodes(fault).every((id) => named.includes(id)),
  );
  return open.length === 0 ? [] : [describeOpenFaults(open)];
}

/** All that follows the first sentence, in reading order. */
function statementsOf(scene: Scene, frame: Frame, facts: readonly Fact[]): PlacedStatement[] {
  return [
    ...otherFaultWords(scene, frame, facts).map((parts) => ({ parts, place: PLACES.otherFaults })),
    ...facts.map((fact) => ({
      ...factWords(scene, fact),
      place: fact.kind === 'downtime' ? PLACES.downtime : placeOf(fact, facts),
      topic: [fact.kind, ...(fact.nodes ?? [])].join(' '),
      metrics: fact.metrics?.length ? fact.metrics.join() : undefined,
    })),
    ...frame.last.map((parts) => ({ parts, place: PLACES.last })),
  ].sort((a, b) => a.place - b.place);
}

function pausedText(scene: Scene, frame: Frame, facts: readonly Fact[]): NarrationPart[] {
  const statements = [frame.opening, ...statementsOf(scene, frame, facts)];
  return joinSentences(statements.map(({ parts }) => sentenceOf(scene, frame, exactForm(parts))));
}

function playingText(
  scene: Scene,
  frame: Frame,
  facts: readonly Fact[],
  measured: readonly Fact[],
): Narration['brief'] {
  const [{ branch, playheadUs }, { action, remark }] = [scene.session, frame.opening];
  const briefOf = ({ parts, brief = claim(parts) }: Statement): BriefSentence => ({
    ...brief,
    parts: sentenceOf(scene, frame, brief.parts),
  });
  const statements: PlacedStatement[] = [
    { parts: [], brief: action, place: PLACES.action },
    ...(remark ? [{ parts: [], brief: remark, place: PLACES.remark }] : []),
    ...statementsOf(scene, frame, facts),
  ];
  const allTrue = TIGHTNESSES.flatMap((tightness) =>
    statementsOf({ ...scene, tightness }, frame, measured),
  ).flatMap((one) => [one, ...(one.alsoTrue ?? []).map((parts) => ({ parts }))]);
  return {
    lastInput: branch.inputs.findLast(({ atUs, muted }) => !muted && atUs <= playheadUs + 1)?.id ?? '',
    sentences: statements.map((one) => ({
      ...briefOf(one),
      place: one.place,
      topic: one.topic,
      metrics: one.metrics,
    })),
    alsoTrue: [...new Set(allTrue.map((one) => textOf(briefOf(one).parts)))],
  };
}

/**
 * Leaves out details, and then the least important facts, until the text fits. The cause is worth more than a count.
 * @param facts the most important first
 * @param measured all that hold, whether they are told or not
 */
export function tellFacts(
  context: NarrationContext,
  frame: Frame,
  facts: readonly Fact[],
  measured: readonly Fact[],
): NarrationText {
  // A kind's words on a node that is down take the place of a wait.
  const cause = facts.find(isCause) ?? facts.find(({ kind }) => kind === 'downtime');
  const least = facts.slice(MIN_FACTS).findLast((fact) => fact !== cause);
  const levels = cause && !least ? TIGHTNESSES : TIGHTNESSES.slice(0, -1);
  const texts = levels
    .map((tightness) => sceneOf(context, facts, tightness))
    .map((scene) => ({ scene, parts: pausedText(scene, frame, facts) }));
  const fitting = texts.find(({ parts }) => textOf(parts).length <= MAX_LENGTH);
  if (!fitting && least)
    return tellFacts(
      context,
      frame,
      facts.filter((fact) => fact !== least),
      measured,
    );
  const { scene, parts } = fitting ?? texts[texts.length - 1];
  return { facts, parts, brief: playingText(scene, frame, facts, measured) };
}
