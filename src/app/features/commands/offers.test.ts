/** Menus and searches offer only what can do something in the run on screen. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { faultLabel } from '../../../drawing/diagram/fault-labels';
import type { ParamValue } from '../../../kernel/shared/params';
import { loadLab } from '../../../labs/index';
import { linkMenu, nodeMenu } from '../../diagram/canvas/menu-entries';
import type { ActionGroup } from '../../state/actions/action';
import { controller } from '../../state/run/controller';
import { labelOf } from '../../state/run/naming';
import { possibleOutcomes } from '../../state/run/possible-outcomes';
import { hasProtocol } from '../../state/run/steps';
import { useLab } from '../../state/run/store';
import { HostWorker } from '../../state/run/testing/host-worker';
import { unrelatedNodes } from '../resilience/unrelated-nodes';
import { failureSearchCommands } from './failure-search-commands';

const state = () => useLab.getState();
const titlesOf = (groups: ActionGroup[]) =>
  groups.flatMap(({ actions }) => actions.map(({ title }) => title));

async function open(id: string, knobs: Record<string, ParamValue> = {}): Promise<void> {
  await controller.openLab(id, (await loadLab(id)) ?? expect.fail());
  await controller.restart(knobs);
  controller.pause();
  await controller.seek(1_000_000);
}

beforeEach(() => {
  vi.stubGlobal('document', { addEventListener: () => undefined });
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
  vi.stubGlobal('Worker', HostWorker);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it.each([true, false])('has steps and outcomes of a breaker only with one: %s', async (hasBreaker) => {
  await open('circuit-breaker', { 'caller.breaker': hasBreaker });
  const titles = possibleOutcomes(state()).map(({ title }) => title);
  expect(titles.includes('A rejection by the breaker')).toBe(hasBreaker);
  expect(hasProtocol(state())).toBe(hasBreaker);
});

it('lists a stale read once, although both an outcome and an invariant describe it', async () => {
  await open('cache-patterns');
  const titles = possibleOutcomes(state()).map(({ title }) => title);
  expect(titles.filter((title) => title.includes('stale read'))).toEqual(['A stale read']);
});

it('says why a healthy run has no point of no return', async () => {
  await open('circuit-breaker');
  const command = failureSearchCommands(state()).find(({ title }) => title === 'Too late?');
  expect(command?.refusal).toMatch(/^No request is failing/);
});

it('begins the menu of a node with its faults, and omits those that change nothing', async () => {
  await open('raft');
  const details = await controller.request('inspect', { node: 's2' });
  const titles = titlesOf(nodeMenu(state().summaries.s2, details));
  expect(titles.slice(0, 2)).toEqual(['Crash host', 'Kill process']);
  expect(titles.filter((title) => /^(Skew|Heal)/.test(title))).toEqual([]);
});

it('gives a node each fault of its menu, names it on card and timeline, and offers its end', async () => {
  await open('load-balancing');
  const act = vi.spyOn(controller, 'act');
  for (const [title, onCard, onTimeline] of [
    ['Pause', 'paused', 'Pause s3'],
    ['Resume', '', 'Resume s3'],
    ['Isolate', 'isolated', 'Isolate s3'],
    ['Heal s3', '', 'Heal s3'],
    ['Crash', 'crashed', 'Crash s3'],
    ['Restart', '', 'Restart s3'],
    ['Kill process', 'killed', 'Kill s3'],
    ['Restart', '', 'Restart s3'],
  ]) {
    const menu = nodeMenu(state().summaries.s3, await controller.request('inspect', { node: 's3' }));
    const action = menu.flatMap(({ actions }) => actions).find((one) => one.title.startsWith(title));
    (action ?? expect.fail(title)).run();
    await act.mock.results.at(-1)?.value;
    await controller.seek(state().position.us + 10_000);
    const labels = state().clips.map(({ input }) => labelOf(input));
    expect([faultLabel(state().summaries.s3), labels.at(-1)]).toEqual([onCard, onTimeline]);
  }
});

it('offers to restore a link only after a fault', async () => {
  await open('load-balancing');
  const titles = () => titlesOf(linkMenu('clients', 'lb', () => undefined));
  expect(titles()).toContain('Packet loss…');
  expect(titles()).not.toContain('Restore');
  await controller.act({ action: 'cut', target: 'clients<->lb', args: [] });
  await controller.seek(2_000_000);
  expect(titles()).toContain('Restore');
});

it('leaves the nodes of another system out of the report', async () => {
  await open('retries');
  expect(unrelatedNodes(state(), ['clients', 'api'])).toEqual(expect.arrayContaining(['store']));
  expect(unrelatedNodes(state(), ['clients', 'api'])).not.toContain('api');
});
