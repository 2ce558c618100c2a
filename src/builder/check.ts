/** The one thing to say of a drawing: what it lacks, a trap, or who would be full first. */
import type { Scenario } from '../scenario/system/types';
import { add } from './add';
import { cardsOf, type DrawnCard } from '../scenario/cards/cards';
import { connect, hostFor, linkProblem, portFor } from './connect';
import { forMe, type Finding, type Rule } from './finding';
import { specOf, valuesOf, type Kinds } from './kinds';
import { drawnLinks, portsOf, usedCards } from './links';
import { loadFinding } from './overload';
import { andThen, type Edit } from './settle';
import { cardsInCycles, firstTrap } from './traps';

/** So many callers are tried for a part that nobody uses. */
const TRIED = 4;

const rankOf = ({ part }: DrawnCard): number => part?.rank ?? 0;
const isWorker = (card: DrawnCard): boolean => card.part?.isFed ?? false;
const gap = (says: string, hint: string, edit?: Edit): Finding => ({
  about: 'gap',
  says,
  hint,
  fixes: forMe(edit),
});

/** Adds a part, and links it: null stands for it. */
function withNew(
  kinds: Kinds,
  scenario: Scenario,
  part: string,
  from: string | null,
  to: string | null,
): Edit {
  return andThen(add(kinds, scenario, part), (next) => {
    const name = cardsOf(next).at(-1)?.name ?? '';
    return connect(kinds, next, from ?? name, null, to ?? name);
  });
}

const nobodyAsks: Rule = (kinds, scenario) => {
  const cards = cardsOf(scenario);
  if (cards.some(({ front, part }) => !part || specOf(kinds, front).isSource)) return undefined;
  const edit = add(kinds, scenario, 'clients');
  return cards.length === 0
    ? gap('Nothing is here yet.', 'Begin with Clients: they send the requests.', edit)
    : gap('Nothing flows yet: no client sends requests.', 'Add Clients.', edit);
};

const freePort: Rule = (kinds, scenario) => {
  const links = drawnLinks(kinds, scenario);
  const cards = cardsOf(scenario).toSorted((a, b) => rankOf(a) - rankOf(b));
  for (const card of cards) {
    const port = portsOf(kinds, scenario, card).find(({ required }) => required)?.id;
    if (!port || valuesOf(kinds, card.front).isOrigin === true) continue;
    if (links.some((link) => link.from === card.name && [port, '.routes'].includes(link.port))) continue;
    const to = cards.find(
      (other) =>
        rankOf(other) > rankOf(card) &&
        !isWorker(other) &&
        (port !== 'members' || other.front.kind === 'service') &&
        other.part?.id !== 'partner' &&
        specOf(kinds, other.front).takes === 'requests' &&
        linkProblem(kinds, scenario, card, port, other) === null,
    );
    const says =
      port === 'members'
        ? `{${card.name}} has no group to scale.`
        : `The requests of {${card.name}} have nowhere to go, and would fail.`;
    return to
      ? gap(
          says,
          `Drag from its ${port} port to {${to.name}}.`,
          connect(kinds, scenario, card.name, port, to.name),
        )
      : gap(
          says,
          `Add a Service, and draw a link from the ${port} port to it.`,
          withNew(kinds, scenario, 'service', card.name, null),
        );
  }
  return undefined;
};

const noWorkers: Rule = (kinds, scenario) => {
  const [links, cards] = [drawnLinks(kinds, scenario), cardsOf(scenario)];
  const isTaken = (name: string): boolean =>
    links.some(({ from, to, type }) => from === name || (to === name && type === 'own'));
  const queue = cards.find(
    ({ name, front }) => specOf(kinds, front).takes === 'events' && !isTaken(name),
  )?.name;
  if (!queue) return undefined;
  const idle = cards.find((card) => isWorker(card) && !links.some(({ to }) => to === card.name))?.name;
  const says = `No consumer reads from {${queue}}.`;
  return idle
    ? gap(says, `Drag from its events port to {${idle}}.`, connect(kinds, scenario, queue, null, idle))
    : gap(
        says,
        'Add a Worker, and draw a link from the events port to it.',
        withNew(kinds, scenario, 'worker', queue, null),
      );
};

/** The likeliest callers of a card first: those that usually stand just before it. */
function callersFor(kinds: Kinds, scenario: Scenario, card: DrawnCard, used: Set<string>): DrawnCard[] {
  const distance = (other: DrawnCard): number =>
    (rankOf(other) < rankOf(card) ? 0 : 10) + Math.abs(rankOf(card) - rankOf(other));
  return cardsOf(scenario)
    .filter(
      ({ name, front }) => used.has(name) && (specOf(kinds, front).takes === 'events') === isWorker(card),
    )
    .filter(
      (other) => linkProblem(kinds, scenario, other, portFor(kinds, scenario, other, card), card) === null,
    )
    .sort((a, b) => distance(a) - distance(b));
}

/** What is good to know before a link is drawn. */
function remarkOn(kinds: Kinds, scenario: Scenario, from: DrawnCard, to: DrawnCard): string {
  const host = hostFor(kinds, scenario, from, to);
  if (host) return ` It will join {${host.name}}: one card with ${host.count + to.count} servers.`;
  const isBeside = to.front.kind === 'cache' && from.front.kind === 'service' && !to.front.params?.database;
  return isBeside ? ` A cache goes beside the database: link {${from.name}} to both.` : '';
}

const unused: Rule = (kinds, scenario) => {
  const idleIn = (one: Scenario): DrawnCard[] => {
    const used = usedCards(kinds, one);
    return cardsOf(one).filter(({ name }) => !used.has(name));
  };
  const idle = idleIn(scenario).sort((a, b) => rankOf(a) - rankOf(b));
  if (idle.length === 0) return undefined;
  const [card] = idle;
  const says = `It runs, and {${card.name}} has nothing to do.`;
  const helps = (next: Scenario): boolean =>
    idleIn(next).length < idle.length && cardsInCycles(kinds, next) <= cardsInCycles(kinds, scenario);
  for (const caller of callersFor(kinds, scenario, card, usedCards(kinds, scenario)).slice(0, TRIED)) {
    const port = portFor(kinds, scenario, caller, card);
    const edit = connect(kinds, scenario, caller.name, port, card.name);
    if (edit.ok && !port.startsWith('.') && helps(edit.value))
      return gap(
        says,
        `Drag from the ${port} port of {${caller.name}} to {${card.name}}.${remarkOn(kinds, scenario, caller, card)}`,
        edit,
      );
  }
  return isWorker(card)
    ? gap(
        says,
        'Add a Queue, and draw a link from its events port.',
        withNew(kinds, scenario, 'queue', null, card.name),
      )
    : gap(says, 'Draw a link to it, or delete it.');
};

export function check(kinds: Kinds, scenario: Scenario): Finding {
  const lack = [nobodyAsks, freePort, noWorkers].reduce<Finding | undefined>(
    (found, rule) => found ?? rule(kinds, scenario),
    undefined,
  );
  if (lack) return lack;
  const idle = unused(kinds, scenario);
  if (idle && idle.fixes.length > 0) return idle;
  // An idle part that no press can link must not hide what would fail.
  const next = firstTrap(kinds, scenario) ?? loadFinding(kinds, scenario);
  return next.about === 'ready' ? (idle ?? next) : next;
}
