/** Makes a system of a flowchart. All that is guessed or left out is told in a note. */
import type { Checked } from '../../patterns/reading/checked';
import { checkScenario, LIMITS } from '../../scenario/schema';
import { emptyScenario, type Scenario } from '../../scenario/types';
import { add } from '../add';
import { cardOf, changed } from '../cards';
import { connectAll } from '../connect';
import { setNote } from '../edits';
import { specOf, type Kinds } from '../kinds';
import { drawnLinks } from '../links';
import { freeName, nameProblem, takenNames } from '../names';
import { partById } from '../palette';
import { readFlowchart, type Arrow, type Flowchart } from './flowchart';
import { guessParts, type Guess } from './parts';

export interface Imported {
  scenario: Scenario;
  notes: string[];
}

/** These pass all requests to one part. */
const FORWARDERS = ['balancer', 'api-gateway', 'limiter', 'cdn'];
const SOURCES = ['clients', 'job'];
const BROKERS = ['queue', 'topic'];
/** An arrow with such a word points at the queue, though the messages come from there. */
const TAKES = /\b(consum|poll|subscrib|pull|dequeu|listen|read)/i;
/** Its operations name whom it calls, and it holds no request back. */
const ROUTING = { workers: 200, calls: '', data: '', events: '' };
const MOST_NOTES = 8;

type Link = { from: Guess; to: Guess };

const isAmong = (parts: readonly string[], { part = '' }: Guess): boolean => parts.includes(part);

export function fromMermaid(kinds: Kinds, text: string): Checked<Imported> {
  const chart = readFlowchart(text);
  if (!chart.ok) return chart;
  const { title, boxes, hasMore } = chart.value;
  const arrows = betweenBoxes(chart.value);
  if (arrows.length > LIMITS.links)
    return { ok: false, problem: 'The arrows at subgraphs make more than 2,000 links: leave some out.' };
  if (boxes.length === 0)
    return { ok: false, problem: 'The flowchart has no boxes. Add some, as in: clients --> api.' };
  const guesses = guessParts(boxes, arrows);
  if (guesses.every(({ part = 'clients' }) => part === 'clients'))
    return {
      ok: false,
      problem:
        'These look like steps, not like parts. Name the boxes with words such as service, cache, queue or database.',
    };
  const notes = hasMore ? ['Only the first flowchart was read.'] : [];
  const links = withSources(guesses, linksOf(guesses, arrows), notes);
  const drawn = draw(
    kinds,
    emptyScenario(title.slice(0, LIMITS.titleLength) || undefined),
    guesses,
    links,
    notes,
  );
  if (notes.length > MOST_NOTES)
    notes.splice(
      MOST_NOTES - 1,
      Infinity,
      `There are ${notes.length - MOST_NOTES + 1} more such notes: compare the links with your flowchart.`,
    );
  return drawn.ok ? { ok: true, value: { scenario: drawn.value, notes } } : drawn;
}

/** An arrow at a subgraph is one at each of its boxes. The list ends soon after the limit. */
function betweenBoxes({ boxes, arrows }: Flowchart): Arrow[] {
  const at = (name: string): string[] =>
    boxes.filter(({ id, within }) => id === name || within.includes(name)).map(({ id }) => id);
  const all: Arrow[] = [];
  for (const { text, ...ends } of arrows)
    if (all.length <= LIMITS.links)
      for (const from of at(ends.from)) all.push(...at(ends.to).map((to) => ({ from, to, text })));
  return all;
}

/** Each link once. An arrow that goes back along another one is its answer. */
function linksOf(guesses: readonly Guess[], arrows: readonly Arrow[]): Link[] {
  const partAt = new Map(guesses.flatMap((guess) => guess.boxes.map(({ id }) => [id, guess])));
  const links: Link[] = [];
  for (const arrow of arrows) {
    const [tail, head] = [partAt.get(arrow.from), partAt.get(arrow.to)];
    if (!tail || !head || tail === head) continue;
    const isIdle = tail.part === 'worker' && !arrows.some(({ to }) => to === arrow.from);
    const [from, to] =
      isAmong(BROKERS, head) && (isIdle || TAKES.test(arrow.text)) ? [head, tail] : [tail, head];
    const has = (a: Guess, b: Guess): boolean => links.some((link) => link.from === a && link.to === b);
    const isAnswer = has(to, from) && !isAmong(BROKERS, from) && !isAmong(BROKERS, to);
    if (!has(from, to) && !isAnswer) links.push({ from, to });
  }
  return links;
}

/** Clients ask one part. So there are clients for each part that they ask, and some where the flowchart has none. */
function withSources(guesses: Guess[], links: readonly Link[], notes: string[]): Link[] {
  const more = (source: Guess, to: Guess): Link => {
    guesses.push(source);
    return { from: source, to };
  };
  if (!guesses.some((one) => isAmong(SOURCES, one))) {
    const door = guesses.find((one) => links.every(({ to }) => to !== one)) ?? guesses[0];
    notes.push(`The flowchart has no clients, so some were added in front of “${door.label}”.`);
    return [more({ boxes: [], label: 'clients', part: 'clients', count: 1 }, door), ...links];
  }
  return links.map((link, i) => {
    // In "user --> browser" the browser passes the requests on.
    if (link.from.part === 'clients' && link.to.part === 'clients') link.to.part = undefined;
    if (!isAmong(SOURCES, link.from) || links.findIndex(({ from }) => from === link.from) === i) return link;
    notes.push(`“${link.from.label}” is drawn once more, to ask “${link.to.label}” too.`);
    return more({ ...link.from }, link.to);
  });
}

/** The label where it can be a name, or else what is left of it. */
function nameOf({ label, boxes, part = 'service' }: Guess, scenario: Scenario): string {
  const short = label
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/\W+/g, '-')
    .slice(0, 24)
    .replace(/^-|-$/g, '');
  const wish = [label, short, boxes.at(0)?.id ?? ''].find((name) => nameProblem(name, []) === null);
  return freeName(wish ?? partById(part)?.name ?? part, takenNames(scenario));
}

function draw(
  kinds: Kinds,
  empty: Scenario,
  guesses: readonly Guess[],
  links: readonly Link[],
  notes: string[],
): Checked<Scenario> {
  let scenario = empty;
  const names = new Map<Guess, string>();
  const called = (guess: Guess): string => names.get(guess) ?? '';
  const routers = guesses.filter(
    (one) => isAmong(FORWARDERS, one) && links.filter(({ from }) => from === one).length > 1,
  );
  for (const guess of guesses) {
    const name = nameOf(guess, scenario);
    const part = routers.includes(guess) ? 'service' : (guess.part ?? 'service');
    const added = add(kinds, scenario, part, name, guess.count, { lane: 0, row: names.size });
    if (!added.ok)
      return { ok: false, problem: `At the box “${guess.label.slice(0, 40)}”: ${added.problem}` };
    const isWhole = guess.label.toLowerCase().replaceAll(' ', '-') === name.toLowerCase();
    const noted = setNote(added.value, name, isWhole ? '' : guess.label.slice(0, 200));
    scenario = noted.ok ? noted.value : added.value;
    names.set(guess, name);
  }
  const unknown = guesses.filter(({ part }) => !part).map(called);
  if (unknown.length > 0)
    notes.push(`Taken as services, since no word says what they are: ${unknown.join(', ')}.`);
  const { edit, notes: said } = connectAll(
    kinds,
    scenario,
    links.map(({ from, to }) => askerFirst(kinds, scenario, called(from), called(to))),
  );
  if (!edit.ok) return edit;
  scenario = edit.value;
  notes.push(...said);
  for (const router of routers) {
    const own = drawnLinks(kinds, edit.value).filter(({ from }) => from === called(router));
    scenario = spreading(
      scenario,
      called(router),
      own.map(({ to }) => to),
    );
    notes.push(
      `${called(router)} leads to different parts, so it is a service that sends an equal share to each.`,
    );
  }
  return checkScenario(scenario);
}

/** An arrow from a store to a service shows where the data goes. The service is the one that asks. */
function askerFirst(kinds: Kinds, scenario: Scenario, from: string, to: string): [string, string] {
  const [tail, head] = [from, to]
    .map((name) => cardOf(scenario, name))
    .map((card) => card && specOf(kinds, card.front).takes);
  return tail === 'data' && head === 'requests' ? [to, from] : [from, to];
}

function spreading(scenario: Scenario, name: string, targets: readonly string[]): Scenario {
  const ways = targets.map((to) => ({ steps: [{ calls: [{ to }] }] }));
  if (ways.length === 0) return scenario;
  return changed(scenario, cardOf(scenario, name)?.nodes ?? [], (node) => ({
    ...node,
    params: { ...node.params, ...ROUTING },
    operations: { read: ways, write: ways },
  }));
}
