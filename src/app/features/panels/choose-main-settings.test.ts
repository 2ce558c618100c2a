import { describe, expect, it } from 'vitest';
import { paramProblem } from '../../../kernel/shared/params';
import { loadLesson } from '../../../labs/lessons';
import { loadLab } from '../../../labs/index';
import { outages } from '../../../labs/outages/index';
import { testedLabs } from '../../../labs/testing/open-lab';
import { inputsOf } from '../../../labs/testing/runs';
import { clipsOf, createLog } from '../../../run/shared/log';
import { buildModel } from '../../../scenario/model/build';
import { builtIn } from '../../../scenario/model/parts';
import { switchOf } from '../../../scenario/lab/variants';
import { describeRun } from '../../../frames/opened';
import { enterLesson, lessonFor } from '../../state/lesson/store';
import { variantDiagram } from '../../state/lesson/variant';
import { knobSpec } from '../../state/run/knob-spec';
import { EMPTY_RUN, useLab, type LabState } from '../../state/run/store';
import { mainChoices, spikeLabel, trafficKnob, trafficSetting } from './choose-main-settings';
import { sliderStops } from './slider-stops';

async function stateOf(labId: string, knobs = {}): Promise<LabState> {
  const [lab, lesson] = [await loadLab(labId), await loadLesson(labId)];
  if (!lab) throw new Error(`There is no lab called ${labId}.`);
  const spec = {
    scenario: lab.scenario,
    knobs: { ...lesson?.opening, ...knobs },
    seed: 1,
    invariants: [],
    log: createLog(),
  };
  const opened = describeRun(buildModel(builtIn, lab.scenario, spec.knobs), []);
  enterLesson(lab, lesson, true);
  useLab.setState({ ...EMPTY_RUN, labId, lab, opened, spec });
  return useLab.getState();
}

const ids = [...testedLabs.map(({ id }) => id), ...outages.map(({ id }) => `outages/${id}`)];

describe('the settings of the first screen', () => {
  it.each(['sync', 'async'])('set the traffic of %s while only those clients are drawn', async (clients) => {
    const ofBoth = await stateOf('sync-vs-async', { 'async.ratePerSec': 10 });
    expect(trafficSetting(ofBoth, [clients, 'stock'])).toMatchObject({ clients });
  });

  it.each(ids)(
    'are Traffic and the main choice in %s, and each slider has valid, rising values',
    async (id) => {
      const state = await stateOf(id);
      const [traffic, lesson] = [trafficSetting(state), mainChoices(state)[0]];
      expect(traffic?.inputFor?.(traffic.value)).toMatchObject({ action: 'set' });
      const taught = lessonFor(state);
      const toggle = taught && switchOf(taught);
      if (!taught) expect(lesson.inputFor?.(lesson.value)).toMatchObject({ action: 'set' });
      else expect(lesson.spec.type).toBe(taught.variants ? 'choice' : 'switch');
      if (toggle) {
        const spec = state.spec && { ...state.spec, knobs: { ...state.spec.knobs, ...toggle.knobs } };
        const values = [state, { ...state, spec }].map((one) => mainChoices(one).at(-1)?.value);
        expect(values).toEqual([toggle.opensOn, !toggle.opensOn]);
        expect(toggle.title).toMatch(/^.{3,26}$/);
      }
      expect(lesson.target).not.toBe(traffic?.target);
      for (const spec of [traffic?.spec, ...(state.lab?.knobs ?? []).map((knob) => knobSpec(state, knob))]) {
        if (spec?.type !== 'number') continue;
        const stops = sliderStops(spec);
        expect(stops).toEqual([...new Set(stops)].sort((a, b) => a - b));
        expect(stops.flatMap((stop) => paramProblem(spec.title, spec, stop) ?? [])).toEqual([]);
      }
    },
  );

  it.each(ids)('name the rate of requests as the panel of settings does in %s', async (id) => {
    const state = await stateOf(id);
    const shown = variantDiagram(state)?.cards;
    const { target, spec } = trafficSetting(state, shown) ?? expect.fail(id);
    const knob = trafficKnob(state, shown) ?? expect.fail(id);
    // A factor on the think time is another quantity than the time itself.
    if (spec.type === 'number' && spec.unit !== '×') expect(knobSpec(state, knob)?.title).toBe(spec.title);
    else expect(target).not.toMatch(/ratePerSec$/);
  });

  it('are the rate of the clients and what the fix turns', async () => {
    const state = await stateOf('load-balancing');
    expect(trafficSetting(state)).toMatchObject({ target: 'clients.ratePerSec', value: 40 });
    expect(mainChoices(state)[0].target).toBe('variant');
  });

  it('have a factor for clients without a rate, which divides their pause', async () => {
    const traffic = trafficSetting(await stateOf('raft'));
    const [usualMs, shorterMs] = [1, 2].map((factor) =>
      Number([traffic?.inputFor?.(factor)].flat()[0]?.args[0]),
    );
    expect(traffic).toMatchObject({ target: 'clients.thinkTimeMs', value: 1 });
    expect(shorterMs).toBe(usualMs / 2);
  });

  it('name a spike of the traffic while it lasts', async () => {
    const state = await stateOf('load-balancing');
    const clips = clipsOf(inputsOf(['1s spike clients 10x 2s']), []);
    const at = (us: number) =>
      [trafficSetting(state), mainChoices(state)[0]].map(
        (setting) => setting && spikeLabel({ ...state, clips, position: { ...state.position, us } }, setting),
      );
    expect([at(2_000_000), at(4_000_000)]).toEqual([
      ['spike ×10', ''],
      ['', ''],
    ]);
  });

  it('have no Traffic without clients', async () => {
    const { opened, ...state } = await stateOf('gossip');
    const nodes = opened?.nodes.filter(({ isSource }) => !isSource) ?? [];
    expect(trafficSetting({ ...state, opened: opened && { ...opened, nodes } })).toBeNull();
  });
});
