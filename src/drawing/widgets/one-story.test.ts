/** Cards agree with the charts and the narration, over random faults in the variants. */
import { describe, expect, it } from 'vitest';
import { localTimeUs } from '../../kernel/node/lifecycle';
import { US_PER_S } from '../../kernel/shared/time';
import { everyNth, isLong } from '../../kernel/testing/effort';
import { displayOf } from '../../nodes/display/index';
import { detailsOf } from '../../frames/details';
import { sessionOf } from '../../labs/testing/runs';
import { randomTrial, variantRuns, type VariantRun } from '../../labs/testing/variant-trials';
import type { DetailsView } from '../../protocol/messages';
import { viewOfSummary } from '../../run/cards/summaries';
import { DERIVED_METRICS } from '../../run/metrics/metrics-of';
import { countIn, signalsNow, storedWindows, type Span } from '../../run/metrics/signals';
import { narrate } from '../../run/narration/index';
import type { Session } from '../../run/session';
import { waitAt } from '../../run/why/waits';
import { PLAIN_GRID } from '../../scenario/lab/signals';
import { loadAllParts } from '../../scenario/model/parts';
import { cardSummary } from '../diagram/group-summary';
import { drawDetail, type CardInput } from './card';
import { flattenMarks } from './marks';
import { loadRenderers } from './renderers';
import { detailsRequestOf } from './testing/look';

const SEEDS = isLong ? [1, 2, 3] : [1];
const WIDE = { width: 530, height: 430 };

await loadAllParts();

const chartWindow = (session: Session, { scope }: VariantRun): Span => signalsNow(session, scope, PLAIN_GRID);

async function cardsOf(session: Session, run: VariantRun): Promise<DetailsView> {
  const example = narrate(session, { scope: run.scope, step: null })?.example;
  const request = detailsRequestOf(run.lab, session, run.opened);
  const details = await detailsOf(session, request, () => undefined, { example, isFreePlay: true });
  await loadRenderers(details);
  return details;
}

function inputsOf({ model, sim, playheadUs }: Session, details: DetailsView): CardInput[] {
  return Object.keys(details.cards).flatMap((id) => {
    const members = (model.groups.get(id) ?? []).map((i) =>
      viewOfSummary(sim, sim.world.nodes[i], playheadUs),
    );
    const summary = cardSummary(id, members);
    return summary ? { ...WIDE, summary: { ...summary, id }, fault: '', details } : [];
  });
}

/** The rates of closed cards that differ from their counter, summed over the charts' own windows. */
function wrongRates(session: Session, { fromUs, toUs }: Span): string[] {
  const { model, sim, playheadUs } = session;
  const windows = storedWindows(session, fromUs).filter((one) => one.fromUs >= fromUs && one.fromUs < toUs);
  const count = (names: readonly string[]): number =>
    countIn(
      windows,
      names.map((name) => model.catalog.places.get(name)?.index ?? expect.fail(name)),
    );
  return sim.world.nodes.flatMap((node) => {
    if (!node.up) return [];
    const { id, state, params, policies } = node;
    const declared = displayOf(sim.kindOf(node)).summary(
      state,
      params,
      policies,
      sim.world.nodes,
      localTimeUs(node, playheadUs),
    );
    const shown = viewOfSummary(sim, node, playheadUs);
    const values = [shown.headline.value, ...shown.meters.map(({ text }) => text)];
    return [declared.headline.value, ...declared.meters.map(({ text }) => text)].flatMap((reading, i) => {
      if (typeof reading !== 'object' || reading.stat !== 'rate') return [];
      const { metric, times = 1 } = reading;
      const name = model.catalog.places.has(`${id}.${metric}`) ? `${id}.${metric}` : metric;
      const { plus, minus } = DERIVED_METRICS[name] ?? { plus: [name], minus: [] };
      const rate = (times * (count(plus) - count(minus)) * US_PER_S) / (toUs - fromUs);
      return Math.abs(Number(values[i]) - rate) < 1e-6
        ? []
        : `${name} is ${rate}/s, and shown as ${values[i]}`;
    });
  });
}

/** The rates that opened cards and their links print, by their place and words. */
function printedRates(session: Session, details: DetailsView): Map<string, string> {
  const texts = [
    ...inputsOf(session, details).flatMap((input) => {
      const words = flattenMarks(drawDetail(input)).flatMap((mark) => (mark.is === 'text' ? mark.text : []));
      // A large number is a mark of its own, before its unit.
      return words.map((text, i) => [
        input.summary.id,
        /^[\d.,]+k?$/.test(words[i - 1]) ? `${words[i - 1]} ${text}` : text,
      ]);
    }),
    ...details.arrows.map(({ from, to, text, note }) => [`${from}→${to}`, `${text} ${note ?? ''}`]),
    ...details.wires.map(({ from, to, said }) => [`${from}→${to}`, `${said?.value} ${said?.says}`]),
  ];
  const rates = new Map<string, string>();
  for (const [place, text] of texts)
    for (const [, value] of text.matchAll(/(\d[\d.,]*k?) ?[a-z]*(?:\/s| a second| per second)\b/g)) {
      const key = `${place}: ${text.replaceAll(/\d[\d.,]*k?/g, '#')}`;
      rates.set(key, `${rates.get(key) ?? ''} ${value}`);
    }
  return rates;
}

function undatedExamples({ cards }: DetailsView): string[] {
  return Object.entries(cards).flatMap(([id, card]) =>
    card?.follows !== undefined && card.widgets.length > 0 && !card.period
      ? `${id} follows ${card.follows}, and does not say when`
      : [],
  );
}

it.each(everyNth(await variantRuns(), 9, 4))(
  '$name: rates cover the window of the charts, and examples have a period',
  async (run) => {
    const flaws: string[] = [];
    for (const seed of SEEDS) {
      const { knobs, inputs, moments } = randomTrial(run, seed);
      const session = sessionOf(run.lab, { knobs, inputs, seed });
      for (const sec of moments.map(Math.floor)) {
        const rates: Map<string, string>[] = [];
        // The charts name the same window at both times, so no rate may change between them.
        for (const offset of [0.1, 0.9]) {
          session.advance((sec + offset) * US_PER_S);
          const [window, details] = [chartWindow(session, run), await cardsOf(session, run)];
          rates.push(printedRates(session, details));
          const [first, last] = [rates[0], rates[rates.length - 1]];
          const moved = [...last].flatMap(([key, value]) => {
            const before = first.get(key) ?? value;
            const isComparable = before.split(' ').length === value.split(' ').length;
            return isComparable && before !== value
              ? `${key} went from${before} to${value} in one window`
              : [];
          });
          for (const flaw of [...wrongRates(session, window), ...moved, ...undatedExamples(details)])
            flaws.push(`seed ${seed}, ${inputs.join('; ')}, at ${sec + offset} s: ${flaw}`);
        }
      }
    }
    expect(flaws).toEqual([]);
  },
  120_000,
);

describe.skipIf(process.env.FAULTLINE_LABS)('after a fault', async () => {
  const runs = await variantRuns();
  const play = (name: string, fault: string, ...later: string[]) => {
    const run = runs.find((one) => one.name === name) ?? expect.fail(`There is no variant ${name}.`);
    const session = sessionOf(run.lab, { knobs: run.knobs, inputs: [`5s ${fault}`, ...later] });
    session.advance(9 * US_PER_S);
    return { run, session };
  };

  it('a write waits for the database only if it has reached the cache', async () => {
    const waits = async (fault: string) => {
      const { run, session } = play('cache-patterns/write-through', fault);
      return JSON.stringify((await cardsOf(session, run)).cards.cache).includes('waits for db');
    };
    expect([await waits('isolate db'), await waits('cut app<->cache')]).toEqual([true, false]);
  });

  it('an error on a phone is gone once the charts show no more errors', async () => {
    const { run, session } = play('scaling/vertical', 'isolate clients', '9s heal');
    const phones = [];
    for (const sec of [9, 14]) {
      session.advance(sec * US_PER_S);
      const screen = (await cardsOf(session, run)).cards.clients?.widgets.find((one) => one.is === 'screen');
      const { errors } = signalsNow(session, run.scope, PLAIN_GRID);
      phones.push([screen?.verdict?.stress === 'hurts', errors > 0]);
    }
    expect(phones).toEqual([
      [true, true],
      [false, false],
    ]);
  });

  it('the lag of a coordinator that is down is a dash', async () => {
    const { name } = runs.find((one) => one.name.startsWith('partitioned-log')) ?? expect.fail();
    const { run, session } = play(name, 'crash group');
    const [input] = inputsOf(session, await cardsOf(session, { ...run, opened: [{ id: 'group' }] }));
    const texts = flattenMarks(drawDetail(input)).flatMap((mark) => (mark.is === 'text' ? mark.text : []));
    expect(texts).toEqual(expect.arrayContaining(['–', 'last known lag']));
  });

  it('only a router with a directory waits for a lookup', () => {
    const blamesLookup = (name: string) => {
      const { session } = play(name, 'isolate planner');
      const router = session.sim.world.nodes[session.sim.indexOf('router')];
      return waitAt(session.model, session.sim.world, router)?.reason === 'directoryAbsent';
    };
    expect(['sharding/directory', 'sharding/range'].map(blamesLookup)).toEqual([true, false]);
  });
});
