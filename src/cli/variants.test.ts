// @quick
/** `--variant` and the library's option run the system of a variant's address. */
import { expect, it } from 'vitest';
import { labsWithVariants } from '../labs/testing/variants';
import { labs, linkTo, run, type RunResult } from '../library/main';
import { knobsOfVariant } from '../scenario/lab/variants';
import { fileOf, sim } from './testing/sim';

async function printed(...words: string[]): Promise<RunResult & { link: string }> {
  const { out, err } = await sim('run', ...words, '--json');
  expect(err).toBe('');
  return JSON.parse(out) as RunResult & { link: string };
}

it('lists every variant, and starts it with the settings of its address', async () => {
  const { out } = await sim('list');
  for (const { id: labId, lesson, variants } of await labsWithVariants()) {
    expect(labs().find(({ id }) => id === labId)?.variants).toEqual(
      variants.map(({ id, title }) => ({ id, title })),
    );
    expect(out).toContain(variants.map(({ id }) => id).join(', '));
    for (const variant of variants) {
      const result = await printed(labId, '--variant', variant.id, '--until=100ms');
      expect(result.knobs).toEqual(knobsOfVariant(lesson, variant));
      expect(run(labId, { variant: variant.id, until: '100ms' })).toEqual({ ...result, notes: [] });
    }
  }
});

it('applies --set on top of a variant, also of one that an address names', async () => {
  const address = 'https://example.org/#/rate-limiting/embed/dark/variant/leaky-bucket';
  const { knobs } = await printed(address, '--until=1s', '--set=gateways.limiter=false');
  expect(knobs).toMatchObject({ 'gateways.limiterAlgorithm': 'leakyBucket', 'gateways.limiter': false });
});

it('counts the clients of a variant that no setting tells apart, and so does its link', async () => {
  const options = { until: '4s', inputs: ['1s crash cp1', '1s crash cp2', '1s crash cp3'], signals: true };
  const [ap, cp] = ['ap', 'cp'].map((variant) => run('cap', { ...options, variant }));
  expect(cp.traceHash).toBe(ap.traceHash);
  expect([ap, cp].map(({ signals }) => signals?.errorRate.at(-1))).toEqual([0, 1]);
  expect((await printed(linkTo(cp), '--signals')).signals).toEqual(cp.signals);
});

it.each([
  ['cap', /^The lab cap has no variant called “x”; it has ap, cp, ca\.\n$/],
  ['slack-2022', /^slack-2022 has no variants\.\n$/],
  [fileOf('variant.scenario.json', '{}'), /^A variant needs the name of a lab/],
])('refuses a variant that its system lacks: %#', async (system, sentence) => {
  const { code, err } = await sim('run', system, '--variant=x');
  expect(code).toBe(2);
  expect(err).toMatch(sentence);
});

it.each([
  [['load-balancing', '--variant=ip-hash'], 'ip-hash', 'variant ip-hash\n'],
  [
    ['load-balancing', '--variant=ip-hash', '--input=1ms set lb.strategy random'],
    'random',
    'variant random\n',
  ],
  [['load-balancing'], 'round-robin', 'variant round-robin, with other settings than on the page;'],
  [['load-balancing', '--set=lb.strategy=moduloHash'], null, 'variant none: these settings select none'],
  [['zab'], null, 'variant none: this lab has no variants'],
])('run %j names its variant', async (words, variant, line) => {
  expect((await sim('run', ...words, '--until=10ms')).out).toContain(line);
  expect(JSON.parse((await sim('run', ...words, '--until=10ms', '--json')).out)).toMatchObject({ variant });
});
