/** Test helpers that play a lab without a browser, and take the snapshots that the page would draw. */
import { US_PER_S } from '../../../kernel/shared/time';
import { sessionOf } from '../../../labs/testing/runs';
import { knobReaderOf, playVariant } from '../../../labs/testing/variants';
import type { DetailsView, SummaryView } from '../../../protocol/messages';
import { viewOfSummary } from '../../../run/cards/summaries';
import { createLog } from '../../../run/shared/log';
import { playLessonRun, type LessonRunResult } from '../../../run/lesson/play';
import { stageLessonStep } from '../../../run/lesson/stage';
import { Session } from '../../../run/session';
import { lessonStepsOf, ownPress, type Lesson } from '../../../scenario/lab/lesson';
import { builtIn } from '../../../scenario/model/parts';
import type { Lab } from '../../../scenario/lab/types';
import { diagramOf, switchOf } from '../../../scenario/lab/variants';
import { describeRun } from '../../../frames/opened';
import { lessonLayout, stepRequestOf } from '../../../app/state/lesson/layout';
import { paceOf, type PaceSpan } from '../../../app/state/lesson/pace';
import { cardSummary } from '../../diagram/group-summary';
import { sceneOf } from '../../diagram/scene';
import { diagramNodes, layOutDiagram } from '../../layout/lay-out-diagram';
import type { Card, Diagram, LayoutSpace } from '../../layout/types';
import { drawDetail } from '../card';
import type { Mark } from '../marks';
import { drawWires } from '../wires';
import { detailsAt, detailsRequestOf, roomsOf } from './look';

export const SNAPSHOTS_PER_SEC = 4;
/** In wall-clock seconds: how long a play is watched before and after its fault. */
const [HEALTHY_SEC, FAULTY_SEC] = [4, 8];

export interface Playback {
  name: string;
  /** The lab with the diagram of this play. */
  lab: Lab;
  /** A session at its start, with the inputs of the play. */
  session: Session;
  /** The simulated time of each snapshot. */
  times: number[];
}

function snapshotTimes(spans: readonly PaceSpan[]): number[] {
  const everyMs = 1_000 / SNAPSHOTS_PER_SEC;
  const times: number[] = [];
  let startMs = 0;
  for (const { fromUs, toUs, ms } of spans) {
    while (times.length * everyMs <= startMs + ms)
      times.push(Math.round(fromUs + ((toUs - fromUs) * (times.length * everyMs - startMs)) / ms));
    startMs += ms;
  }
  return times;
}

/** Each lesson step at its own pace, which hurries through waiting. */
export function* pacedPlaybacksOf(lab: Lab, lesson: Lesson, press = ownPress(lab)): Generator<Playback> {
  for (const [index, { id }] of lessonStepsOf(lesson).entries()) {
    const staged = stageLessonStep(
      sessionOf(lab),
      stepRequestOf(lab, { lesson, index, press }),
      () => undefined,
    );
    const spec = { ...lab, knobs: staged.now.knobs, seed: press.seed, log: createLog(staged.now.inputs) };
    yield {
      name: `${id}, paced`,
      lab: { ...lab, opening: lessonLayout(lesson, index + 1) ?? lab.opening },
      session: new Session(builtIn, spec, { clockMs: () => 0 }),
      times: snapshotTimes(paceOf(lesson, staged, lab.scenario.pace)),
    };
  }
}

/** Each lesson step, each further variant with its fault, the *Spike* button, and a crash of the last card. */
export function* playbacksOf(lab: Lab, lesson: Lesson | null, press = ownPress(lab)): Generator<Playback> {
  const secondUs = lab.scenario.pace * US_PER_S;
  const around = (atUs: number) => {
    const [fromUs, toUs] = [Math.max(0, atUs - HEALTHY_SEC * secondUs), atUs + FAULTY_SEC * secondUs];
    return {
      times: snapshotTimes([{ fromUs, toUs, ms: (1_000 * (toUs - fromUs)) / secondUs, tells: 'step' }]),
    };
  };
  const replay = ({ session: { spec, log }, atUs }: LessonRunResult) => ({
    session: new Session(builtIn, { ...spec, log }, { clockMs: () => 0 }),
    ...around(atUs),
  });
  const opening = (lesson && lessonLayout(lesson, 0)) ?? lab.opening;
  if (lesson) {
    for (const [i, { id, now }] of lessonStepsOf(lesson).entries()) {
      const drawn = { ...lab, opening: lessonLayout(lesson, i + 1) ?? lab.opening };
      yield { name: id, lab: drawn, ...replay(playLessonRun(builtIn, lab, now, press)) };
    }
    for (const { id } of lesson.variants?.list.slice(switchOf(lesson) ? 1 : 2) ?? []) {
      const played = playVariant(lab, lesson, id, { seed: press.seed });
      const drawn = { ...lab, opening: diagramOf(lab, lesson, knobReaderOf(played.session), id) };
      yield { name: id, lab: drawn, ...replay(played) };
    }
  }
  const knobs = lesson?.opening;
  const nodes = describeRun(sessionOf(lab, { knobs }).model, []).nodes.filter(({ present }) => present);
  const clients = nodes.find(({ isSource }) => isSource);
  const last = nodes.findLast(
    ({ id, group }) => opening?.cards?.some((one) => [id, group].includes(one)) ?? true,
  );
  for (const fault of [clients && `spike ${clients.group} 10x 5s`, last && `crash ${last.id}`]) {
    if (!fault) continue;
    const session = sessionOf(lab, { knobs, seed: press.seed, inputs: [`${press.atSec}s ${fault}`] });
    yield { name: fault, lab: { ...lab, opening }, session, ...around(press.atSec * US_PER_S) };
  }
}

export interface Snapshot {
  details: DetailsView;
  /** The marks are empty for a card that is not expanded. */
  cards: { card: Card; summary: SummaryView; marks: Mark[] }[];
  links: Mark[];
}

/** Returns the snapshots of the whole play for each of the spaces. */
export async function snapshotsOf(playback: Playback, spaces: readonly LayoutSpace[]): Promise<Snapshot[][]> {
  const { lab, session, times } = playback;
  const { opening = {} } = lab;
  const rooms = spaces.flatMap((space) => roomsOf(lab, { space }).map(([, room]) => room));
  const snapshots = rooms.map((): Snapshot[] => []);
  const layouts = new Map<string, Diagram[]>();
  for (const us of times) {
    session.advance(us);
    const { sim, model, playheadUs } = session;
    const { nodes, links } = describeRun(model, []);
    const summaries = sim.world.nodes.map((node) => viewOfSummary(sim, node, playheadUs));
    const absent = summaries.flatMap(({ id, life }) => (life === 'absent' ? id : []));
    const options = { cards: opening.cards ?? null, opening, opened: opening.opened ?? [], absent };
    const diagrams =
      layouts.get(absent.join()) ??
      rooms.map((room) => layOutDiagram(lab, diagramNodes(lab, nodes, options), links, room, opening));
    layouts.set(absent.join(), diagrams);
    const details = await detailsAt(session, detailsRequestOf(lab, session, options.opened));
    for (const [i, diagram] of diagrams.entries()) {
      const cards = diagram.cards.flatMap((card) => drawCard(card, summaries, details));
      snapshots[i].push({
        details,
        cards,
        links: drawWires(details, links, sceneOf(links, diagram), diagram),
      });
    }
  }
  return snapshots;
}

function drawCard(card: Card, summaries: readonly SummaryView[], details: DetailsView): Snapshot['cards'] {
  const members = summaries.filter(({ id }) => card.nodes.includes(id));
  const ofMembers = cardSummary(card.id, members);
  if (!ofMembers) return [];
  const summary = { ...ofMembers, id: card.id };
  const input = { ...card, summary, fault: '', details, isFast: true };
  return [{ card, summary, marks: card.level === 'opened' ? drawDetail(input) : [] }];
}
