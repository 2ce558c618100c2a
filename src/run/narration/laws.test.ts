// @slow
/**
 * The line on random drawings with random faults: its numbers are the run's, it tells an outage whole, and names what
 * was drawn.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { cardOf, cardsOf, groupOf } from '../../scenario/cards/cards';
import { setParam } from '../../builder/edits';
import { made } from '../../builder/testing/draw';
import { drawings, pick } from '../../builder/testing/random';
import { US_PER_S } from '../../kernel/shared/time';
import { inputsOf } from '../../labs/testing/runs';
import { buildModel } from '../../scenario/model/build';
import { builtIn as kinds } from '../../scenario/model/parts';
import { onNodes } from '../../scenario/model/targets';
import type { Scenario } from '../../scenario/system/types';
import { createLog } from '../shared/log';
import { runViewOf } from '../metrics/view';
import { Session } from '../session';
import { narrate, narrateWithFacts } from './index';
import { isCause } from './ranking';
import { textOf } from '../shared/narration-parts';
import { askedIn, wrongFigures, type NarrationSample } from './testing/figures';

const numRuns = isLong ? 1000 : 100;
const LOOKS_SEC = [3, 5.5, 6.5, 9.5, 12];
const ON_NODES = ['crash #', 'kill #', 'pause #', 'isolate #', 'slow # 5', 'slow # 30'];
const ON_LINKS = ['cut #', 'loss # 0.02', 'loss # 0.3', 'latency # 400ms'];

const number = fc.noBias(fc.nat(9999));
const fault = fc.record({ what: number, where: number, when: number, isOfGroup: fc.boolean() });
type Fault = typeof fault extends fc.Arbitrary<infer T> ? T : never;

function faultIn({ nodes, links }: Scenario, { what, where, when, isOfGroup }: Fault, i: number): string {
  const present = nodes.filter((node) => node.present !== false);
  const nameOf = (id: string): string =>
    isOfGroup ? (nodes.find((node) => node.id === id)?.group ?? id) : id;
  const words = pick([...ON_NODES, ...ON_LINKS, 'spike clients 5'], what);
  const target = ON_LINKS.includes(words)
    ? pick(links, where).between.map(nameOf).join('<->')
    : nameOf(pick(present, where).id);
  const times = i === 0 ? ['2s', '2s..7s'] : ['2s', '2s..7s', '5s', '5s..7s'];
  return `${pick(times, when)} ${words.replace('#', target)}`;
}

function sessionOf(scenario: Scenario, faults: readonly string[]): Session {
  const log = createLog(onNodes(buildModel(kinds, scenario), inputsOf(faults)));
  const spec = { scenario, knobs: {}, seed: scenario.seed, invariants: [], log };
  return new Session(kinds, spec, { clockMs: () => 0 });
}

/** The names that the builder made up, and a fault of a router that is told as one of its card. */
function undrawn(scenario: Scenario, faults: readonly string[], text: string): string[] {
  const drawn = cardsOf(scenario).flatMap(({ name, members }) => [name, ...members.map(({ id }) => id)]);
  const hidden = scenario.nodes.map(groupOf).filter((name) => !drawn.includes(name));
  const [first] = text.split(' ');
  const isRouter = cardOf(scenario, first)?.part?.trio && cardOf(scenario, first)?.name === first;
  const [target] = faults[0].split(' ').slice(2);
  const isTorn =
    faults.length === 1 &&
    /is still (down|paused|slow|cut|isolated|partitioned)|still has a fault|All faults/.test(text);
  return [
    ...hidden.filter((name) => text.includes(name)).map((name) => `nobody has drawn ${name}`),
    ...(isRouter && !text.startsWith(`${first} and`) ? [`only the router of ${first} was hit`] : []),
    ...(isTorn ? [`the fault of ${target} is told as several`] : []),
  ];
}

/** The time since which clients ask and get no answer, if that is 3 s or more, and requests have failed. */
function outageSince({ session }: NarrationSample): number | null {
  const { lastSec, untilSec, count } = runViewOf(session);
  const since = lastSec('requests.completed');
  const isAsked = count('requests.arrived', untilSec - 1) > 10;
  return isAsked && since >= 1.5 && since <= untilSec - 3 && askedIn({ session, text: '' }, since).givenUp > 0
    ? since
    : null;
}

function untold(heard: NarrationSample): string[] {
  const { session, text } = heard;
  const { count, untilSec, rate } = runViewOf(session);
  const since = outageSince(heard);
  if (since === null)
    return /no request succeeds/i.test(text) && count('requests.completed', untilSec - 0.5) > 0
      ? ['answers come']
      : [];
  // Only a cause may take the place of the count.
  const hasCause = narrateWithFacts(session)?.facts.some(isCause) && /no request succeeds\.( |$)/i.test(text);
  if (!hasCause && !/no request succeeds: [\d,]+ requests? /i.test(text)) return ['the outage is not told'];
  if (askedIn(heard, heard.fromSec).givenUp < askedIn(heard, since).givenUp)
    return ['the outage began earlier'];
  if (session.branch.inputs.some(({ untilUs }) => (untilUs ?? Infinity) > session.playheadUs)) return [];
  const { retry, to } = session.model.nodes[0].params;
  const called = session.model.nodes.filter(({ group }) => group === to);
  const load = (from: number, until?: number): number =>
    called.reduce((all, { id }) => all + rate(`${id}.requests.arrived`, from, until), 0);
  return retry && untilSec >= 12 && load(untilSec - 5) > 2 * load(0, 2) && !text.includes('retry storm')
    ? ['the retries are not told']
    : [];
}

it('the line agrees with the figures, tells an outage whole, and names only what was drawn', async () => {
  let outages = 0;
  const holds = (drawn: Scenario, picked: Fault[], retries: boolean): void => {
    const scenario = made(setParam(kinds, drawn, 'clients', 'retry', retries));
    const faults = picked.map((one, i) => faultIn(scenario, one, i));
    const session = sessionOf(scenario, faults);
    for (const sec of LOOKS_SEC) {
      session.advance(sec * US_PER_S);
      const { parts = [] } = narrate(session) ?? {};
      const [fromUs = 0] = parts.flatMap(({ link }) => (link && 'asked' in link ? link.asked : []));
      const text = textOf(parts);
      const heard = { session, text, fromSec: fromUs / US_PER_S };
      if (outageSince(heard) !== null) outages++;
      const wrong = [...wrongFigures(heard), ...untold(heard), ...undrawn(scenario, faults, text)];
      expect(wrong, `${faults.join(', ')}, at ${sec} s: ${text}`).toEqual([]);
    }
  };
  const faults = fc.array(fault, { minLength: 1, maxLength: 2 });
  await fc.assert(fc.property(drawings, faults, fc.boolean(), holds), { numRuns, seed: 1 });
  expect(outages).toBeGreaterThan(numRuns / 5);
}, 3_600_000);
