import { expect, it } from 'vitest';
import { findNonPlainData } from '../../../kernel/plain';
import { inputsOf } from '../../../labs/testing/runs';
import { bytesOf } from '../../../run/history/checkpoints';
import { createLog } from '../../../run/shared/log';
import { Session } from '../../../run/session';
import { builtIn } from '../../../scenario/model/parts';
import { statesOf, tried, twoNodes } from '../testing/programs';
import { shownBy } from './past';

/** Its state is in closures, a generator and waiting promises. Looking at it would change it. */
const CODE = `
  const numbers = (function* () { for (let i = 0; ; i++) yield i + Math.random(); })();
  let [sum, rubbish] = [node.disk.get('sum') ?? 0, []];
  node.show(() => { node.send('n1', { type: 'unknown' }); return [sum++, numbers.next().value]; });
  node.on('ask', async () => { await sleep(5); return numbers.next(); });
  for (;;) {
    sum += (await node.rpc(node.peers[0], { type: 'ask', sum }, 50).catch(() => ({ value: 0 }))).value;
    rubbish = new Array(Math.floor(Math.random() * 2e4)).fill(sum);
    node.disk.set('sum', sum);
  }`;
const FAULTS = ['1s..1100ms crash n2', '2s..2200ms pause n1'];

function session(faults = FAULTS, budget = Infinity): Session {
  const spec = {
    scenario: twoNodes(CODE),
    invariants: [],
    knobs: {},
    seed: 1,
    log: createLog(inputsOf(faults)),
  };
  let ms = 0;
  return new Session(builtIn, spec, { clockMs: () => (ms += 3), budgetBytes: () => budget });
}

const seen = ({ sim }: Pick<Session, 'sim'>): string[] => [
  sim.hashHex(),
  ...statesOf(sim).map(({ past }) => shownBy(past)),
];

it('every jump gives the hash and the state of the first time, also while other runs use the guests', () => {
  const run = session();
  const first = Array.from({ length: 61 }, (_, i) => {
    run.advance(i * 50_000);
    return seen(run);
  });
  expect(new Set(first.map(String)).size).toBeGreaterThan(55);
  expect(findNonPlainData(run.sim.world)).toEqual([]);
  // That run makes no images, and nobody looks at it.
  expect(first[60]).toEqual(seen(tried(CODE, FAULTS)));
  for (let jump = 0; jump < 61; jump++) {
    const i = (jump * 23) % 61;
    run.seek(i * 50_000);
    if (jump % 10 === 0) tried('new Array(1e5).fill(7)');
    expect(seen(run)).toEqual(first[i]);
  }
});

it('two runs that take turns do not disturb each other', () => {
  const [run, { sim }] = [session(), tried(CODE, FAULTS)];
  for (let us = 3e6; us < 4e6; us += 100_000) {
    run.advance(us);
    sim.advance(us);
    expect(seen({ sim })).toEqual(seen(run));
  }
});

it('a branch in the past equals a fresh run with its inputs', () => {
  const run = session([]);
  run.advance(3_000_000);
  run.seek(1_500_000);
  const { input } = run.act({ action: 'crash', target: 'n1', args: [], lastsUs: 100_000 });
  run.advance(3_000_000);
  expect(seen(run)).toEqual(
    seen(tried(CODE, [`${input.atUs / 1_000}ms..${input.atUs / 1_000 + 100}ms crash n1`])),
  );
});

it('images share pages, and each page counts once towards the budget', () => {
  const [free, tight] = [Infinity, 4e6].map((budget) => {
    const run = session([], budget);
    for (let us = 0; us <= 20e6; us += 100_000) run.advance(us);
    const images = [...new Set(run.kept.flatMap(({ paged }) => paged.map(({ $pages }) => $pages)))];
    const inImages = bytesOf(run.kept) - bytesOf(run.kept.map((one) => ({ ...one, paged: [] })));
    return { inImages, held: new Set(images.flat()).size * 4_096, unshared: images.flat().length * 4_096 };
  });
  expect(free.held).toBeGreaterThan(4e6);
  expect(free.held).toBeLessThan(free.unshared);
  expect(free.inImages / free.held).toBeCloseTo(1.05, 2);
  expect(tight.held).toBeLessThan(4e6);
});
