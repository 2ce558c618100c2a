import { describe, expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { loadLab } from '../../labs/index';
import { lab } from '../../labs/load-balancing/lab';
import type { KnobValues } from '../../scenario/model/build';
import type { Goal, Guide } from '../../scenario/formats/guides/guide';
import { builtIn, loadParts } from '../../scenario/model/parts';
import { machinesOf } from '../cards/summaries';
import { GoalJudge } from './goal';
import { suggestQuestions } from './questions';
import { runToCompletion, findCorrectAnswers, visitStops } from './run-guide';
import { everyNth } from '../../kernel/testing/effort';
import { testedLabs } from '../../labs/testing/open-lab';

const NO_FAILURE = { says: 'requests failed', metric: '*', stat: 'failed', atMost: 0 } as const;

function guideOf(
  inputs: readonly string[],
  goal: Partial<Goal> = {},
  knobs: KnobValues = {},
  atSec = 10,
): Guide {
  const stops = [
    { run: { inputs, knobs }, atSec: 2, caption: 'Calm.' },
    { atSec, caption: 'Broken.', goal: { says: 'None.', fromSec: 2, aims: [NO_FAILURE], ...goal } },
  ];
  return { id: 'own', title: 'A task', stops };
}

async function judged(knobs: KnobValues, guide = guideOf(['3s crash s2'])) {
  await loadParts(lab.scenario, lab.invariants);
  return runToCompletion(new GoalJudge(builtIn, lab, guide, 1).judge(knobs));
}

describe('a goal', () => {
  it('is missed untouched, and met with retries', async () => {
    expect((await judged({})).figures[0]).toBeGreaterThan(5);
    expect(await judged({ 'clients.retry': true })).toMatchObject({ isMet: true, figures: [0] });
  });

  it.each([0, 9_000])('is not met by waiting %i ms for a dead server', async (ms) => {
    const { isMet, figures, hung } = await judged({ 'clients.timeoutMs': ms, 'lb.serverTimeoutMs': ms });
    expect([isMet, Number(figures[0]) > 5, hung > 5]).toEqual([false, true, ms === 0]);
  });

  it.each([
    [{ 'clients.ratePerSec': 1 }, 'is part of the traffic'],
    [{ 's2.failureRatio': 0 }, 'is a fault'],
    [{ 'servers.serviceTimeMs': 1 }, 'is part of the workload'],
    [{ 'links.latencyMs': 0 }, 'is part of the network'],
    [{ 'servers.present': 1 }, 'does not happen as in the task'],
    [{ 'lb.servers': 's1' }, 'is not a setting of this task'],
    [{ 'lb.strategy': 'magic' }, 'must be one of'],
  ])('does not count %o', async (knobs, why) => {
    const { isMet, refusal } = await judged(knobs);
    expect(isMet).toBe(false);
    expect(refusal).toContain(why);
  });

  it('is missed, and no rule is broken, when its aims hold but few requests succeed', async () => {
    const guide = guideOf(['3s crash s2'], { aims: [{ ...NO_FAILURE, atMost: 1e6 }] });
    expect((await judged({}, guide)).isMet).toBe(true);
    const { isMet, refusal, shortfall } = await judged({ 'clients.timeoutMs': 1 }, guide);
    expect([isMet, refusal]).toEqual([false, null]);
    expect(shortfall).toContain('at least half must stay');
  });

  it('keeps to the knobs of its author', async () => {
    const refusal = async (knobs: KnobValues, goal: Partial<Goal>) =>
      (await judged(knobs, guideOf(['3s set s2.workers 1'], goal))).refusal;
    expect(await refusal({ 'servers.workers': 9 }, {})).toContain('is set by the guide');
    expect(await refusal({ 'lb.probes': false }, { knobs: ['lb.strategy'] })).toContain(
      'not a setting of this task',
    );
    expect(await refusal({ 'lb.probes': false, 'lb.breaker': true }, { most: 1 })).toContain('at most 1');
  });
});

async function opened(id: string) {
  const [own, lesson] = await Promise.all([loadLab(id), loadLesson(id)]);
  if (!own) throw new Error(`No lab ${id}.`);
  await loadParts(own.scenario, own.invariants);
  return { own, lesson };
}

describe.each(everyNth(testedLabs, 4, 3).map(({ id }) => id))('in %s', (id) => {
  it('an offered question has its one answer, and the state of a node is its role', async () => {
    const { own } = await opened(id);
    const victim = own.scenario.nodes.findLast(({ present }) => present !== false)?.id ?? '';
    const guide = guideOf([`2100ms crash ${victim}`], {}, {}, 5);
    const [offered] = runToCompletion(suggestQuestions(builtIn, own, guide));
    const roles = new Map<string, string>();
    const rights = offered.map(() => -1);
    runToCompletion(
      visitStops(builtIn, own, guide, ({ sim }, index) => {
        if (index === 1)
          for (const node of sim.world.nodes) {
            const role = machinesOf(sim, node).find(({ chart }) => /role$|^replica$/.test(chart.id));
            const title = role?.chart.modes.find((mode) => mode.id === role.mode)?.title;
            roles.set(node.id, node.up ? (title ?? 'no role') : 'Down');
          }
      }),
    );
    const all = { asks: '', answers: offered.flatMap(({ answers }) => answers) };
    const held = runToCompletion(
      findCorrectAnswers(builtIn, own, {
        ...guide,
        stops: [{ ...guide.stops[0], question: all }, guide.stops[1]],
      }),
    )[0];
    let first = 0;
    for (const [i, { asks, answers, right }] of offered.entries()) {
      rights[i] = first + right;
      first += answers.length;
      const node = /^In which state will ([\w-]+) be\?$/.exec(asks)?.[1];
      if (node !== undefined) expect(answers[right].text, asks).toBe(roles.get(node));
    }
    expect(held).toEqual(rights);
    expect(new Set(offered.map(({ asks }) => asks)).size).toBe(offered.length);
  });
});

it.each(testedLabs.map(({ id }) => id))('the knobs of the fix are fair in %s', async (id) => {
  const { own, lesson } = await opened(id);
  const cure = lesson && 'cure' in lesson ? (lesson.cure.knobs ?? {}) : {};
  const guide = guideOf([], { knobs: Object.keys(cure), fromSec: 0 }, lesson?.opening, 0.1);
  const { refusal } = runToCompletion(new GoalJudge(builtIn, own, guide, 1).judge(cure));
  // That lab is fixed by sending its traffic the other way.
  expect(refusal).toBe(
    id === 'sync-vs-async' ? 'Changing sync.ratePerSec is not allowed: it is part of the traffic.' : null,
  );
});

it('asks what a balancer thinks of a server, and not for its own state', async () => {
  await loadParts(lab.scenario, lab.invariants);
  const [offered] = runToCompletion(suggestQuestions(builtIn, lab, guideOf(['3s crash s2'])));
  const answers = Object.fromEntries(offered.map(({ asks, answers, right }) => [asks, answers[right].text]));
  expect(answers).toMatchObject({
    'Will any request fail?': 'Yes',
    'What will lb think of s1?': 'Healthy',
    'What will lb think of s2?': 'Unhealthy',
  });
  expect(answers).not.toHaveProperty(['In which state will lb be?']);
});
