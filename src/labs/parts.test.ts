/** Whole systems: their folded groups, and the parts that open as labs of their own. */
import { describe, expect, it } from 'vitest';
import { buildModel } from '../scenario/model/build';
import { builtIn } from '../scenario/model/parts';
import { labEntries } from './index';
import { openLab } from './testing/open-lab';

describe.each(labEntries.filter(({ family }) => family === 'systems'))('$id', ({ id }) => {
  it('folds only groups whose members are of one kind', async () => {
    const { folded = [], scenario } = (await openLab(id)).lab;
    const kindsOf = (group: string) =>
      new Set(scenario.nodes.filter((node) => node.group === group).map(({ kind }) => kind));
    expect(folded.filter((group) => kindsOf(group).size !== 1)).toEqual([]);
  });

  it('has parts whose settings are knobs of their own labs, and fit there', async () => {
    const { parts = [], scenario } = (await openLab(id)).lab;
    const { nodes } = buildModel(builtIn, scenario);
    const named = (name: string) => nodes.filter((node) => node.id === name || node.group === name);
    const valueOf = (target: string) => {
      const [name, param] = target.split('.');
      return param === 'present'
        ? named(name).filter(({ present }) => present).length
        : named(name)[0].params[param];
    };
    expect(parts).not.toEqual([]);
    for (const part of parts) {
      const { lab } = await openLab(part.lab);
      const knobs = Object.entries(part.knobs).map(([theirs, ours]) => [theirs, valueOf(ours)] as const);
      expect(named(part.of), part.of).not.toEqual([]);
      expect(lab.knobs.map(({ target }) => target)).toEqual(expect.arrayContaining(Object.keys(part.knobs)));
      expect(() => buildModel(builtIn, lab.scenario, Object.fromEntries(knobs)), part.lab).not.toThrow();
    }
  });
});
