import { describe, expect, it } from 'vitest';
import { createLog } from '../../../run/shared/log';
import type { Experiment } from '../../../scenario/lab/types';
import { animate, lab, openPage, installFakeBrowser } from './testing/page';

const experiment: Experiment = {
  id: 'front',
  title: 'No front',
  expect: 'Nobody is served.',
  untilSec: 1,
  inputs: ['0s crash front'],
  beside: { title: 'with more workers', knobs: { 'back.workers': 5 } },
};

installFakeBrowser();

describe('an experiment that is started while an older moment is on screen', () => {
  it('runs on the scenario of the lab, and leads back to that of the moment', async () => {
    const { state, done } = await openPage();
    const { loadLab } = await import('../../../labs/index');
    const { loadReleased } = await import('../../../run/shared/released-lab');
    const { labRevision } = await import('../../../scenario/formats/revision');
    const { labWith } = await import('../../../scenario/lab/fitted');
    const { useLab } = await import('./store');
    const { useShare } = await import('../share');
    const { controller } = await import('./controller');
    const { leaveExperiment, startExperiment } = await import('./experiments');
    const own = await loadLab('cap');
    const revision = own && labRevision(own);
    const released = revision && (await loadReleased('cap', own, '1e798322'));
    if (!released) throw new Error('There is no released scenario.');
    useShare.setState({ home: { id: 'cap', lab: own, revision } });
    const { scenario, invariants } = released;
    const { seed } = scenario;
    const spec = { scenario, knobs: {}, seed, invariants, log: createLog() };
    await done(controller.openUndoable('open the link', { spec }));
    useLab.setState({ lab: labWith(own, scenario) });
    await done(startExperiment(own.experiments[0]));
    expect(state().spec?.scenario).toBe(own.scenario);
    expect(state().lab).toBe(own);
    await done(leaveExperiment());
    expect(state().spec?.scenario).toBe(scenario);
    expect(state().lab?.scenario).toBe(scenario);
  });

  it('stays with a scenario of somebody’s own', async () => {
    const { state, done } = await openPage();
    const { useShare } = await import('../share');
    const { startExperiment } = await import('./experiments');
    const home = { ...lab, scenario: { ...lab.scenario, title: 'Of the lab' } };
    useShare.setState({ home: { id: 'chain', lab: home, revision: '' } });
    await done(startExperiment(experiment));
    expect(state().spec?.scenario).toBe(lab.scenario);
  });
});

describe('an experiment whose worker breaks', () => {
  it('is taken up again with the run beside it, and reaches its verdict', async () => {
    const { state, worker, done } = await openPage();
    const { watchExperiment: followTrial, startExperiment } = await import('./experiments');
    const end = followTrial();
    await done(startExperiment(experiment));
    await animate(20);
    const before = state().trial?.beside?.run;
    worker().throws('boom');
    await animate(1);
    expect(state()).toMatchObject({ life: 'running', trial: { experiment, verdict: null } });
    expect(state().trial?.beside?.run).toBeGreaterThan(before ?? Infinity);
    await animate(60);
    expect(state().trial?.verdict).toMatchObject({ held: true });
    end();
  });
});
