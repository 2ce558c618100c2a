/** Adds what a diagram takes for granted: somebody who asks, somebody who takes the messages, and so on. */
import { doubtForArrow, drop, isChangeFeed, isKept, type Link } from './arrows';
import { LEFT_OUT, type Choices } from './choices';
import { CHANGES } from './directions';
import { doubt, isAmong, isDrawn, retake, type Guess } from './parts';
import { BROKERS, FORWARDERS, PASS_THROUGH, SERVICES, SOURCES, STORES } from './roles';
import { CALLED_SERVICE } from './words';

/** The components and links of an import, to which more can be added. */
export class Draft {
  readonly guesses: Guess[];
  readonly links: Link[];
  private readonly choices: Choices;

  constructor(guesses: Guess[], links: Link[], choices: Choices) {
    this.guesses = guesses;
    this.links = links;
    this.choices = choices;
  }

  linksFrom(guess: Guess): Link[] {
    return this.links.filter((one) => isKept(one) && one.from === guess);
  }

  isCalled(guess: Guess): boolean {
    return this.links.some((one) => isKept(one) && one.to === guess);
  }

  /** Adds each key once. @returns undefined if the user has left it out */
  add(key: string, label: string, part: string, because: string, isGuess = true): Guess | undefined {
    const { is, count } = this.choices.get(key) ?? {};
    const isDoubtful = isGuess && !is;
    const fresh = { key, label, part: is ?? part, count, because: [because], isDoubtful, isChosen: !!is };
    const guess = this.guesses.find((one) => one.key === key) ?? fresh;
    if (guess === fresh) this.guesses.push(guess);
    return isDrawn(guess) ? guess : undefined;
  }

  link(from: Guess | undefined, to: Guess | undefined): void {
    if (from && to) this.links.push({ from, to, is: 'needed' });
  }
}

function addWriter(draft: Draft, store: Guess): Guess[] {
  const writer = draft.add(
    `writer of ${store.key}`,
    'writer',
    'service',
    `Nothing changes “${store.label}”.`,
  );
  if (!writer) return [];
  draft.link(writer, store);
  addClients(draft, writer);
  return [writer];
}

/** No store of the palette has a change feed, so those who write to it publish its changes. */
export function publishChanges(draft: Draft): void {
  for (const feed of draft.links.filter((one) => isKept(one) && isChangeFeed(one, draft.links))) {
    const { from: store, to } = feed;
    const writers = draft.links.filter(
      (one) => isKept(one) && one.to === store && one.from !== to && isAmong(['service', 'worker'], one.from),
    );
    const isCaptured = CHANGES.test(feed.arrow?.text ?? '') || /debezium|\bcdc\b/i.test(to.label);
    const publishers = writers.map(({ from }) => from);
    if (isCaptured && !draft.isCalled(store)) publishers.push(...addWriter(draft, store));
    if (publishers.length === 0) continue;
    const topic = isAmong(BROKERS, to)
      ? to
      : draft.add(
          `changes of ${store.key}`,
          'changes',
          'topic',
          `It carries the changes of “${store.label}”.`,
        );
    drop(feed, `It is a change feed and no call: those who write to “${store.label}” publish the changes.`);
    for (const from of publishers) draft.link(from, topic);
    if (topic !== to) draft.link(topic, to);
    if (to.part === 'service' && !to.isChosen && !CALLED_SERVICE.test(to.label)) to.part = 'worker';
  }
}

/** A queue that leads to stores, and to no service, is drawn in place of the worker behind it. */
const standsForItsWorker = ({ part }: Guess, targets: readonly Guess[]): boolean =>
  part === 'queue' &&
  targets.some((one) => isAmong(STORES, one)) &&
  targets.every((one) => isAmong([...STORES, 'partner'], one));

/** Only the members of one group compete for messages. */
export function fanOut(draft: Draft): void {
  for (const guess of draft.guesses.filter(({ part, isChosen }) => part === 'queue' && !isChosen)) {
    const targets = [...new Set(draft.linksFrom(guess).map(({ to }) => to))];
    if (targets.length < 2 || standsForItsWorker(guess, targets)) continue;
    const because = 'Different services consume from it, so each gets every message.';
    guess.part = 'topic';
    // A broker such as RabbitMQ has topics too.
    if (/mq|rabbit|bus|broker|message/i.test(guess.box?.lines.join() ?? '')) guess.because.push(because);
    else doubt(guess, because);
  }
}

function addClients(draft: Draft, door: Guess): void {
  draft.link(draft.add(`before ${door.key}`, 'clients', 'clients', `Nothing calls “${door.label}”.`), door);
}

/** For a component without links of its own that needs one. */
function addTarget(draft: Draft, guess: Guess): void {
  const [key, nowhere] = [`behind ${guess.key}`, `“${guess.label}” leads nowhere.`];
  if (isAmong(BROKERS, guess)) {
    const own = draft.links.find(({ from, to }) => from === guess && isAmong(SERVICES, to))?.to;
    const because = own
      ? `It stands for the consumer in “${own.label}”, which would publish each message again.`
      : `No consumer reads from “${guess.label}”.`;
    draft.link(guess, draft.add(key, 'worker', 'worker', because));
  } else if (!isAmong([...FORWARDERS, ...SOURCES], guess) || guess.part === PASS_THROUGH) return;
  else if (!guess.isChosen && !draft.isCalled(guess)) retake(guess, LEFT_OUT, 'It calls no component.');
  else if (guess.part === 'cdn') draft.link(guess, draft.add(key, 'origin', 'object-store', nowhere));
  else draft.link(guess, draft.add(key, 'api', 'service', nowhere));
}

/** For links that their tail cannot have. */
function addBetween(draft: Draft, guess: Guess, own: readonly Link[]): void {
  const { key, label, part } = guess;
  const hasSeveral = own.some(({ to }) => to !== own[0].to);
  const hasOneWorker =
    hasSeveral &&
    standsForItsWorker(
      guess,
      own.map(({ to }) => to),
    );
  for (const one of own) {
    const between = `between ${key} ${one.to.key}`;
    const moveTo = (tail: Guess | undefined, otherwise: string): void => {
      if (tail) one.from = tail;
      else drop(one, otherwise);
    };
    if (hasOneWorker || (isAmong(BROKERS, guess) && !isAmong([...SERVICES, PASS_THROUGH], one.to))) {
      const because = `It brings the messages of “${label}” to “${one.to.label}”.`;
      const worker = draft.add(hasOneWorker ? `behind ${key}` : between, 'worker', 'worker', because);
      draft.link(guess, worker);
      moveTo(worker, 'Only a worker or a service consumes messages.');
    } else if (isAmong(SOURCES, guess) && one.to !== own[0].to) {
      const because = `“${label}” calls “${one.to.label}” too, and a source calls one component.`;
      moveTo(draft.add(between, label, part, because, false), 'A source calls one component.');
    } else if (hasSeveral && isAmong(['cdn', 'limiter'], guess)) {
      const because = `It routes the requests that “${label}” passes on. It is no machine of its own, so a report does not break it.`;
      const router = draft.add(`behind ${key}`, part === 'cdn' ? 'origins' : 'routes', 'balancer', because);
      if (router) router.isManaged = router.count === undefined;
      draft.link(guess, router);
      moveTo(router, `“${label}” leads to one component.`);
    }
  }
}

const isAsDrawn = ({ is, arrow }: Link): boolean => is !== 'turned' || arrow?.isUndirected === true;

export function fillGaps(draft: Draft): void {
  const drawn = draft.guesses.filter(isDrawn);
  const hasClients = drawn.some((one) => one.part === 'clients' && draft.linksFrom(one).some(isAsDrawn));
  // Where the diagram has clients, a service that nothing calls gets no requests, unless it is a publisher.
  const doors = hasClients ? FORWARDERS : [...FORWARDERS, 'service', 'partner'];
  for (const guess of drawn) {
    const own = draft.linksFrom(guess);
    const isFirst = own.some(isAsDrawn) && !draft.isCalled(guess);
    const publishes = guess.part === 'service' && own.some(({ to }) => isAmong(BROKERS, to));
    if (isFirst && (publishes || isAmong(doors, guess))) addClients(draft, guess);
    if (own.length === 0) addTarget(draft, guess);
    else addBetween(draft, guess, own);
  }
  const door = drawn.find((one) => isDrawn(one) && one.part !== 'autoscaler' && !draft.isCalled(one));
  if (
    door &&
    !draft.guesses.some((one) => (isDrawn(one) && isAmong(SOURCES, one)) || one.key.startsWith('before '))
  )
    addClients(draft, door);
}

/** Tells of each component that will have nothing to do. It is doubtful if it may be a tool, or has lost its arrows. */
export function markUnused(guesses: readonly Guess[], links: readonly Link[]): void {
  const used = new Set(guesses.filter((one) => isAmong(SOURCES, one)));
  for (const part of used) for (const one of links) if (isKept(one) && one.from === part) used.add(one.to);
  for (const guess of guesses)
    if (isDrawn(guess) && !used.has(guess) && guess.part !== 'autoscaler') {
      guess.because.push('No request reaches it.');
      for (const { from, to } of links)
        if (
          to === guess &&
          from.part === LEFT_OUT &&
          links.some((one) => one.to === from && used.has(one.from))
        )
          doubtForArrow(from);
      const incoming = links.filter(({ to }) => to === guess);
      const isFirst = !incoming.some(isKept);
      guess.isDoubtful ||=
        guess.part === 'service' || (isFirst && (incoming.length > 0 || isAmong(SERVICES, guess)));
    }
}
