/** Laws of the narration in free play: every lab as it opens, with its cards and charts, and two random faults. */
import { beforeAll, expect, it } from 'vitest';
import { createStreams, nextBelow, streamOffset } from '../kernel/random';
import { isLong } from '../kernel/testing/effort';
import { US_PER_S } from '../kernel/time';
import { narrate } from '../run/narration/index';
import type { Narration } from '../run/narration/narration';
import { textOf } from '../run/narration/parts';
import type { Session } from '../run/session';
import { loadAllParts } from '../scenario/parts';
import { scopeOf, type SignalScope } from '../scenario/signals';
import { loadLab } from './index';
import { loadLesson } from './lessons';
import { falsehoodsOf } from './testing/narration';
import { testedLabs } from './testing/open-lab';
import { sessionOf } from './testing/runs';

const PAIRS = isLong ? 20 : 1;
/** The second fault begins during the first, and outlasts it. */
const TIMES = ['4s..10s', '7s..13s'];
/** One fault is active, then both, then the second, then none. */
const LOOKS_SEC = [4.5, 6.3, 7.5, 9.3, 11.3, 14.5, 19.3];

function isDrawn({ model }: Session, { shown }: SignalScope, id: string): boolean {
  const group = model.nodes.find((node) => node.id === id)?.group ?? id;
  return !shown || shown.includes(id) || shown.includes(group);
}

function randomPairs(id: string, session: Session, scope: SignalScope): string[][] {
  const { nodes, links } = session.sim.world;
  const drawn = nodes.filter((node) => node.present && isDrawn(session, scope, node.id));
  const streams = createStreams();
  const offset = streamOffset(streams, 1, id);
  const pick = <T>(from: readonly T[]): T => from[nextBelow(streams.words, offset, from.length)];
  const randomFault = (): string => {
    const node = pick(drawn);
    const peers = links.filter(({ from, to }) => from === node.index && drawn.includes(nodes[to]));
    return pick([
      ...['crash', 'kill', 'pause', 'isolate'].map((action) => `${action} ${node.id}`),
      session.sim.kindOf(node).isSource === true ? `spike ${node.id} 4x` : `slow ${node.id} 10`,
      ...(peers.length > 0 ? [`cut ${node.id}<->${nodes[pick(peers).to].id}`] : []),
    ]);
  };
  return Array.from({ length: PAIRS }, () => TIMES.map((time) => `${time} ${randomFault()}`));
}

/** The narration leads with the newest fault, says when that was rejected, and names only what is drawn. */
function wrongSubjects(session: Session, { parts, aboutInput }: Narration, scope: SignalScope): string[] {
  const { model, branch, playheadUs, refusals } = session;
  const newest = branch.inputs.findLast(
    ({ atUs, untilUs }) => atUs <= playheadUs && playheadUs < (untilUs ?? 0),
  );
  const groupOf = (id: string): string | undefined => model.nodes.find((node) => node.id === id)?.group;
  const hitGroups = branch.inputs.flatMap(({ target }) => target.split('<->')).map(groupOf);
  const hidden = parts
    .flatMap(({ link }) => (link && 'node' in link ? [link.node] : []))
    .filter((id) => !isDrawn(session, scope, id) && !hitGroups.includes(groupOf(id)));
  const reason = refusals.reasonFor(aboutInput);
  const isOverlooked = newest && newest.id !== aboutInput && refusals.reasonFor(newest.id) === undefined;
  return [
    ...hidden.map((id) => `${id} is not drawn`),
    ...(isOverlooked && reason === undefined ? ['a newer fault is active'] : []),
    ...(/^“[^.]* was rejected: /.test(textOf(parts)) === (reason !== undefined)
      ? []
      : [`rejection: ${reason}`]),
  ];
}

beforeAll(loadAllParts, 120_000);

it.each(testedLabs.map(({ id }) => id))(
  'the narration of %s is true after random faults',
  { timeout: isLong ? 1_800_000 : 60_000 },
  async (id) => {
    const lab = (await loadLab(id)) ?? expect.fail(id);
    const knobs = { ...(await loadLesson(id))?.opening };
    const scope = scopeOf(lab, lab.opening?.cards);
    const problems = randomPairs(id, sessionOf(lab, { knobs }), scope).flatMap((inputs) => {
      const session = sessionOf(lab, { knobs, inputs });
      return LOOKS_SEC.flatMap((sec) => {
        session.advance(sec * US_PER_S);
        const narration = narrate(session, { scope, step: null }) ?? expect.fail('There is no narration.');
        return [...falsehoodsOf(session, narration, scope), ...wrongSubjects(session, narration, scope)].map(
          (problem) => `${inputs.join(', ')}, at ${sec} s: “${textOf(narration.parts)}” But: ${problem}`,
        );
      });
    });
    expect(problems).toEqual([]);
  },
);

it('says nothing of the second system of a comparison while that is not drawn', async () => {
  const lab = (await loadLab('cap')) ?? expect.fail();
  const session = sessionOf(lab, { inputs: ['2s crash cp3', '2s crash ap3', '5s crash cp1'] });
  const scope = scopeOf(lab, ['north-cp', 'cp1', 'cp2', 'cp3', 'south-cp']);
  const [first, second] = [4, 8].map((sec) => {
    session.advance(sec * US_PER_S);
    return textOf(narrate(session, { scope, step: null })?.parts ?? []);
  });
  expect(first).toMatch(/^cp3 crashed\.(?!.*ap\d)/);
  expect(second).toMatch(/^cp1 crashed\. cp3 is still down\.(?!.*ap\d)/);
});
