/** Adds what a flowchart takes for granted: somebody who asks, and somebody who takes the messages. */
import { drop, isKept, type Link } from './arrows';
import { LEFT_OUT, type Choices } from './choices';
import { doubt, isAmong, isDrawn, retake, type Guess } from './parts';
import { BROKERS, FORWARDERS, SOURCES } from './words';

export function fillGaps(guesses: Guess[], links: Link[], choices: Choices): void {
  const from = (guess: Guess): Link[] => links.filter((one) => isKept(one) && one.from === guess);
  const isCalled = (guess: Guess): boolean => links.some((one) => isKept(one) && one.to === guess);
  const added = (key: string, label: string, part: string, because: string): Guess | undefined => {
    const { is, count } = choices.get(key) ?? {};
    const guess = {
      key,
      label,
      part: is ?? part,
      count,
      because: [because],
      isDoubtful: !is,
      isChosen: !!is,
    };
    guesses.push(guess);
    return isDrawn(guess) ? guess : undefined;
  };
  const link = (tail: Guess | undefined, head: Guess | undefined): void => {
    if (tail && head) links.push({ from: tail, to: head, is: 'needed' });
  };
  const askedBy = (door: Guess): void => {
    link(added(`before ${door.key}`, 'clients', 'clients', `Nothing calls “${door.label}”.`), door);
  };
  const drawn = guesses.filter(isDrawn);
  for (const guess of drawn) {
    const { key, label } = guess;
    const own = from(guess);
    const isFirst = own.some(({ is }) => is !== 'turned') && !isCalled(guess);
    if (isFirst && isAmong([...FORWARDERS, 'service', 'partner'], guess)) askedBy(guess);
    if (own.length === 0 && isAmong([...FORWARDERS, ...SOURCES], guess)) {
      if (guess.isChosen) link(guess, added(`behind ${key}`, 'api', 'service', `“${label}” leads nowhere.`));
      else if (isAmong(SOURCES, guess)) retake(guess, LEFT_OUT, 'It calls no component.');
      else retake(guess, 'partner', 'It leads nowhere, so it responds by itself.');
    } else if (own.length === 0 && isAmong(BROKERS, guess))
      link(guess, added(`behind ${key}`, 'worker', 'worker', `No consumer reads from “${label}”.`));
    for (const one of own) {
      const between = `between ${key} ${one.to.key}`;
      const isOther = one.to !== own[0].to;
      if (isAmong(BROKERS, guess) && !isAmong(['service', 'worker', 'partner', 'push'], one.to)) {
        const worker = added(
          between,
          'worker',
          'worker',
          `It brings the messages of “${label}” to “${one.to.label}”.`,
        );
        link(guess, worker);
        if (worker) one.from = worker;
        else drop(one, 'Only a worker or a service consumes messages.');
      } else if (isAmong(SOURCES, guess) && isOther) {
        const again = guesses.find((other) => other.key === between);
        const twin =
          again ??
          added(
            between,
            label,
            guess.part,
            `“${label}” calls “${one.to.label}” too, and a source calls one component.`,
          );
        if (twin && isDrawn(twin)) one.from = twin;
        else drop(one, 'A source calls one component.');
      }
    }
  }
  const door = drawn.find((one) => isDrawn(one) && one.part !== 'autoscaler' && !isCalled(one));
  if (door && !guesses.some((one) => isAmong(SOURCES, one) || one.key.startsWith('before '))) askedBy(door);
}

/** Tells of each part that will have nothing to do. */
export function markUnused(guesses: readonly Guess[], links: readonly Link[]): void {
  const used = new Set(guesses.filter((one) => isAmong(SOURCES, one)));
  for (const part of used) for (const one of links) if (isKept(one) && one.from === part) used.add(one.to);
  for (const guess of guesses)
    if (isDrawn(guess) && !used.has(guess) && guess.part !== 'autoscaler')
      doubt(guess, 'No request reaches it.');
}
