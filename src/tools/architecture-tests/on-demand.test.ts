/** Pages without own code load nothing that serves only own code, and a command loads only the kinds that it runs. */
import { expect, it } from 'vitest';
import { importsOf, sources } from './testing/sources';

const ONLY_FOR_OWN_CODE = [
  /^(exercises|nodes\/own-code|app\/(pages\/exercise|state\/programs|diagram\/sketch))\//,
  /^drawing\/(widgets\/values\/|layout\/(crowd|facing|for-programs)$)/,
  /^app\/(state\/exercise|features\/share\/linked-code)$/,
  /^run\/(failure-helpers|history\/failure|stepping\/(losses|trail|trail-step)|trace\/case-story)$/,
  /^worker\/(checks|editor-help|heartbeats|programs)$/,
];
/** The names on the map, the format of a program in a scenario, and the way to the rest. */
const FOR_ALL = ['exercises/shared/titles', 'nodes/own-code/guest/program', 'app/state/programs/load'];
const IN_NODE = ['tools', 'cli', 'library'];

const isOwn = (name: string): boolean =>
  !FOR_ALL.includes(name) && ONLY_FOR_OWN_CODE.some((one) => one.test(name));

it('other files of page and worker import what serves own code only on demand', () => {
  const wrong = sources
    .filter(
      ({ isTest, layer, path }) => !isTest && !IN_NODE.includes(layer) && !isOwn(path.replace(/\.\w+$/, '')),
    )
    .flatMap((source) =>
      importsOf(source)
        .filter(({ target, loads, isOnDemand }) => loads && !isOnDemand && isOwn(target))
        .map(({ target }) => `${source.path} imports ${target}`),
    );
  expect(wrong).toEqual([]);
});

it('the command line does not import all labs and kinds at its start', () => {
  const byName = new Map(sources.map((source) => [source.path.replace(/\.\w+$/, ''), source]));
  const loaded = new Set(['cli/main']);
  for (const name of loaded) {
    const source = byName.get(name);
    for (const { target, loads, isOnDemand } of source ? importsOf(source) : [])
      if (loads && !isOnDemand) loaded.add(target);
  }
  expect(loaded).toContain('library/run');
  expect(loaded).not.toContain('library/at-hand');
});
