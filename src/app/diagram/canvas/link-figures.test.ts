/** The figure on a link agrees with what a user works out on paper. */
import { expect, it } from 'vitest';
import { cardsOf } from '../../../scenario/cards/cards';
import { drawnLinks } from '../../../builder/links';
import { draw, tuned } from '../../../builder/testing/draw';
import { OFFERED } from '../../../builder/testing/random';
import { runSystem } from '../../../labs/testing/own-system';
import { builtIn as kinds } from '../../../scenario/model/parts';
import { packLinks } from '../../../frames/frame';
import { measureLinks, sentCounters } from './link-rates';
import { labelOf, linkStateOf } from '../../../drawing/diagram/link-state';
import { makeScene } from '../../../drawing/diagram/scene';
import { linkCurve } from '../../../drawing/testing/link-curve';

const SECONDS = 20;
/** Nearly every read asks for a new key, so caches miss. */
const LOAD = {
  'clients.ratePerSec': 40,
  'clients.writeRatio': 0.25,
  'clients.keys': 1_000_000,
  'clients.arrivals': 'even',
};
const box = (x: number) => ({ x, y: 0, width: 100, height: 100 });

/** The parts of a drawing, and each of its links with its label. `r` and `w` are the reads and writes of a second. */
const PAPER: [parts: string, links: (r: number, w: number) => Record<string, number | string>][] = [
  [
    'clients cdn limiter api-gateway balancer service*2 database autoscaler',
    (r, w) => ({
      'clients>cdn': r + w,
      'cdn>limiter': r + w,
      'limiter>gateway': r + w,
      'gateway>lb': r + w,
      'lb>api': r + w,
      'api>db': r + w,
      'scaler>api': '',
    }),
  ],
  [
    'clients service queue worker*2 key-value',
    (r, w) => ({ 'clients>api': r + w, 'api>jobs': w, 'jobs>worker': w, 'worker>store': w }),
  ],
  [
    'clients service topic worker*2 push shard',
    // Each group gets every message of a topic.
    (r, w) => ({
      'clients>api': r + w,
      'api>news': w,
      'news>worker': w,
      'news>push': w,
      'worker>db': w,
    }),
  ],
  [
    'clients service*2 cache replica',
    // A read that misses asks the cache and fills it. A write deletes its entry.
    (r, w) => ({ 'clients>api': r + w, 'api>db': r + w, 'api>cache': 2 * r + w }),
  ],
  ['clients cache object-store', (r, w) => ({ 'clients>cache': r + w, 'cache>files': r + w })],
  ['clients service*2 partner', (r, w) => ({ 'clients>api': r + w, 'api>partner': r + w })],
  [
    'clients queue worker search',
    (r, w) => ({ 'clients>jobs': r + w, 'jobs>worker': r + w, 'worker>search': r + w }),
  ],
  ['clients service job queue worker', (r, w) => ({ 'clients>api': r + w, 'job>jobs': 1, 'jobs>worker': 1 })],
  // An idle worker polls twice a second.
  ['clients service queue worker', (r, w) => ({ 'clients>api': r + w, 'jobs>worker': '2 control msg/s' })],
];

const drawingOf = ([parts, links]: (typeof PAPER)[number]) =>
  tuned(draw([parts, ...Object.keys(links(0, 0))].join(' ')), LOAD);

it('the drawings have every part of the palette, and every type of link', () => {
  const all = PAPER.map(drawingOf);
  expect(new Set(all.flatMap((one) => cardsOf(one).map(({ part }) => part)))).toEqual(new Set(OFFERED));
  expect(new Set(all.flatMap((one) => drawnLinks(kinds, one).map(({ type }) => type)))).toEqual(
    new Set(['requests', 'data', 'events', 'own', 'members']),
  );
});

it.each(PAPER)('the links of %s', (parts, paper) => {
  const scenario = drawingOf([parts, paper]);
  const { sim, model } = runSystem(scenario, SECONDS).session;
  const links = packLinks(sim);
  const { rates } = measureLinks(null, SECONDS * 1e6, sentCounters(links), {
    fromUs: 0,
    toUs: SECONDS * 1e6,
  });
  const cards = cardsOf(scenario).flatMap(({ name, nodes }) => nodes.map(({ id }) => [id, name] as const));
  const cardOf = new Map(cards);
  const { bundles } = makeScene(
    [...model.links],
    model.links.map(() => [linkCurve(box(0), box(300))]),
    cardOf,
  );
  for (const [link, wanted] of Object.entries(paper(30, 10))) {
    const ends = link.split('>');
    const bundle = bundles.find(([{ a, b }]) =>
      ends.every((end) => [cardOf.get(a), cardOf.get(b)].includes(end)),
    );
    const label = bundle ? labelOf(linkStateOf(bundle, { links }, rates), true) : '';
    if (typeof wanted === 'string') expect(label, link).toBe(wanted);
    // Chance decides which requests are writes: 200 ± 12 of 800.
    else
      expect(Math.abs(Number(label.replace(' msg/s', '')) / wanted - 1), `${link}: ${label}`).toBeLessThan(
        0.15,
      );
  }
});
