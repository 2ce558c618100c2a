/** Boxes that are members of one part: a store and its replicas, numbered twins, or a person and their device. */
import type { Choices } from './choices';
import type { Arrow } from './diagram';
import { renumber, weighInstances, withoutMarks } from './numbering';
import { doubt, isAmong, isDrawn, neighboursIn, type Guess } from './parts';
import { BROKERS, SOURCES, STORES } from './roles';
import { affirmedWords, COPY, isBareNumber, ORIGINAL, plainWords, textIn } from './words';

/** "Service A" and "Service B" are more often two services than two instances. */
const ANY_SERVICE = /^\P{L}*(?:micro-?)?(?:service|svc)$/iu;
const REPLICATES = /replica|stand ?by/;

/** These words do not say which data a store holds. */
const OF_ANY_STORE = /^(?:\d+(?:st|nd|rd|th)?|[a-z]|db|database|read|only|hot|warm|a?sync)?$/;

const isNumbered = ({ box }: Guess): boolean => box?.numbered?.includes(textIn(box)) ?? false;
const markedLast = ({ label, renumbered }: Guess): string => renumbered?.label ?? label;
const unmarked = (guess: Guess): string => withoutMarks(markedLast(guess), isNumbered(guess));
const stemOf = (guess: Guess): string => unmarked(guess) || guess.label;
const wordsOf = ({ box }: Guess): string =>
  affirmedWords(box?.lines.join(' , ') ?? '').replaceAll(' , ', ' ');

/** "Followers DB" and "Secondary store" are replicas only beside a primary. */
const isNamedCopy = (store: Guess, stores: readonly Guess[]): boolean =>
  COPY.test(wordsOf(store)) &&
  (!/follower|secondar/.test(wordsOf(store)) ||
    REPLICATES.test(wordsOf(store)) ||
    stores.some((one) => ORIGINAL.test(wordsOf(one))));

/** Whether a label says that it is a replica, and names nothing that the original does not. */
function isStatedCopy(copy: Guess, original: Guess): boolean {
  const [own, known] = [copy, original].map((one) => wordsOf(one).split(/[^\p{L}\d]+/u));
  return (
    REPLICATES.test(wordsOf(copy)) &&
    own.every((word) => COPY.test(word) || OF_ANY_STORE.test(word) || known.includes(word))
  );
}

/** Of twins, "Web 1" names the group wherever it is written. */
const byLabel = (a: Guess, b: Guess): number => Number(a.label > b.label) - Number(a.label < b.label);

/** @param adds the guest raises the count of the host */
type Join = (host: Guess, guest: Guess, because: string, adds?: boolean) => void;

export function merge(guesses: readonly Guess[], arrows: readonly Arrow[], counted: Choices): void {
  const join: Join = (host, guest, because, adds = true) => {
    Object.assign(guest, { host, because: [because] });
    if (adds && counted.get(host.key)?.count === undefined)
      host.count = (host.count ?? 1) + (guest.count ?? 1);
  };
  for (const guess of guesses) mergeCluster(guess, join);
  const stores = guesses.filter((one) => isAmong(STORES, one) && !one.host && !one.cluster).sort(byLabel);
  const isReplicated = (from: Guess, to: Guess): boolean =>
    arrows.some(
      (one) =>
        one.from === from.key &&
        one.to === to.key &&
        (REPLICATES.test(affirmedWords(one.text)) || (one.text === '' && to.box && isBareNumber(to.box))),
    );
  const isSameSort = (a: Guess, b: Guess): boolean =>
    a !== b && (a.part === b.part || (a.part === 'replica' && b.part === 'database'));
  const copies = stores.filter(
    (one) =>
      !one.isChosen &&
      !ORIGINAL.test(wordsOf(one)) &&
      (isNamedCopy(one, stores) ||
        stores.some(
          (from) =>
            isSameSort(from, one) &&
            isReplicated(from, one) &&
            !(isReplicated(one, from) && stores.indexOf(one) < stores.indexOf(from)),
        )),
  );
  for (const copy of copies) {
    const originals = stores.filter((one) => !copies.includes(one) && isSameSort(one, copy));
    const host = originalOf(
      copy,
      originals.filter((one) => !one.isChosen || one.part !== 'database'),
      guesses,
      arrows,
    );
    if (!host) continue;
    if (host.part === 'database') {
      host.part = 'replica';
      host.because.push('Another box is its replica.');
    }
    const hasCopies = isAmong(['replica', 'key-value'], host);
    const clue = copy.box && isBareNumber(copy.box) ? 'Its number suggests' : 'A word says';
    join(host, copy, `${clue} that it is a replica of “${host.label}”.`, hasCopies);
    if (!hasCopies) doubt(copy, 'That component is drawn without replicas.');
    else if (!isStatedCopy(copy, host)) doubt(copy, 'It may hold other data, and be unable to take over.');
  }
  for (const one of stores)
    if (isDrawn(one) && !one.isChosen && one.part === 'database' && isNamedCopy(one, stores)) {
      one.part = 'replica';
      one.because.push('A word says that it has replicas.');
    }
  mergeBrokers(guesses, arrows, join);
  mergeTwins(guesses, arrows, join);
  mergePeople(guesses, arrows, join);
  // A replica may have joined a box that is now a member itself.
  for (const guess of guesses) guess.host = guess.host?.host ?? guess.host;
}

/** The servers keep the names of their boxes, so that an input can crash the leader alone. */
function mergeCluster(leader: Guess, join: Join): void {
  const servers = leader.cluster ?? [];
  if (servers.length < 2) return;
  for (const server of servers.slice(1)) join(leader, server, `It is in one cluster with “${leader.label}”.`);
  if (leader.isChosen) return;
  leader.memberLabels = servers.map(({ label }) => label);
  leader.label = 'cluster';
}

/** A broker that only gets the replication of another one is a node of its cluster. */
function mergeBrokers(guesses: readonly Guess[], arrows: readonly Arrow[], join: Join): void {
  const around = neighboursIn(guesses, arrows);
  const isCopy = (guess: Guess): boolean => {
    const incoming = arrows.filter(({ to }) => to === guess.key);
    return incoming.length > 0 && incoming.every(({ text }) => /replica|mirror/i.test(text));
  };
  for (const copy of guesses.filter((one) => isAmong(BROKERS, one) && !one.isChosen && isCopy(one))) {
    const host = around(copy)
      .callers.filter((one) => one.part === copy.part && !isCopy(one))
      .sort(byLabel)
      .at(0);
    if (host) join(host, copy, `It replicates “${host.label}”.`, false);
  }
}

function weighTwins(twins: readonly Guess[], callers: readonly Guess[]): ReturnType<typeof weighInstances> {
  // Shards split their data, and brokers become one instance. Neither adds redundancy.
  if (isAmong(['shard', ...BROKERS], twins[0])) return 'stated';
  const isBalanced = callers.some(({ part }) => part === 'balancer');
  const evidence = weighInstances(
    twins.map((one) => ({ label: markedLast(one), stem: unmarked(one) })),
    isBalanced,
  );
  // "Worker 1" above "mail" and "Worker 2" above "video" do different work.
  const differs = new Set(twins.map(({ box }) => keyOfLines(box?.lines.slice(1) ?? []))).size > 1;
  if (differs) return evidence === 'stated' ? 'guessed' : 'none';
  return evidence === 'stated' && twins.some(({ renumbered }) => renumbered?.isDoubtful)
    ? 'guessed'
    : evidence;
}

/** Twins become a group. */
function mergeTwins(guesses: readonly Guess[], arrows: readonly Arrow[], join: Join): void {
  const around = neighboursIn(guesses, arrows);
  const names = guesses.map((one) => ({ label: one.label, isNumbered: isNumbered(one) }));
  for (const [i, renumbered] of renumber(names).entries()) guesses[i].renumbered = renumbered;
  for (const twins of twinsIn(guesses, arrows).filter(({ length }) => length > 1)) {
    const [host, ...guests] = twins;
    const calleesOf = (twin: Guess): string[] =>
      around(twin)
        .callees.filter((one) => !twins.includes(one))
        .map((one) => twinName(one.host ?? one));
    const hasOwnCallee = (a: Guess, b: Guess): boolean =>
      calleesOf(a).some((one) => !calleesOf(b).includes(one));
    const isUnlike = (twin: Guess): boolean => hasOwnCallee(twin, host) || hasOwnCallee(host, twin);
    const hasOtherJob = (twin: Guess): boolean =>
      calleesOf(twin).length > 0 &&
      calleesOf(host).length > 0 &&
      !calleesOf(twin).some((one) => calleesOf(host).includes(one));
    const competes = around(host).callers.some((one) => isAmong(BROKERS, one));
    if (!isAmong([...STORES, ...BROKERS], host) && !competes && guests.some(hasOtherJob)) {
      for (const guest of guests.filter(({ isChosen }) => !isChosen))
        doubt(guest, `It is named like “${host.label}”, but their callees differ, so it stays apart.`);
      continue;
    }
    const evidence = weighTwins(twins, around(host).callers);
    if (evidence === 'none') {
      for (const guest of guests)
        doubt(
          guest,
          `It is named like “${host.label}”, but nothing says that they are instances of one component.`,
        );
      continue;
    }
    const unlike = isAmong([...STORES, ...BROKERS], host) ? [] : guests.filter(isUnlike);
    for (const guest of guests) {
      join(
        host,
        guest,
        `It is named like “${host.label}”, and has the same callers.`,
        !isAmong(BROKERS, host),
      );
      guest.isDoubtful = host.part === 'database' || ANY_SERVICE.test(stemOf(host));
      if (evidence === 'guessed') doubt(guest, 'That one can stand in for the other is a guess.');
      if (unlike.includes(guest)) doubt(guest, 'Their callees differ, and the group calls them all.');
    }
    if (host.part === 'database') {
      host.part = 'replica';
      doubt(host, 'Its twins are taken for its replicas.');
    }
    // Released imports had these as separate components, and an input may name them so.
    const isPlainGroup = !isAmong(['shard', 'replica', ...BROKERS], host) && host.count === guests.length + 1;
    const isBalanced = !isAmong(STORES, host) && around(host).callers.some(({ part }) => part === 'balancer');
    const wereApart = host.renumbered !== undefined || (host.part !== 'worker' && !isBalanced);
    if (isPlainGroup && wereApart && guests.every(({ label }) => label !== host.label))
      host.memberLabels = twins.map(({ key, label, renumbered }) =>
        renumbered && !/^[a-z]/i.test(label) ? key : label,
      );
    host.label = stemOf(host);
  }
}

/** A person joins the device that sends their requests. */
function mergePeople(guesses: readonly Guess[], arrows: readonly Arrow[], join: Join): void {
  const around = neighboursIn(guesses, arrows);
  const isDevice = (one: Guess): boolean =>
    one.part === 'clients' && around(one).callees.some(({ part }) => part !== 'clients');
  for (const person of guesses.filter((one) => one.part === 'clients' && !one.isChosen && !isDevice(one))) {
    const device = around(person).callees.filter(isDevice).sort(byLabel).at(0);
    if (device) join(device, person, `Its requests are those of “${device.label}”.`, false);
  }
}

/** The store that an arrow, its callers or its words tie most closely to a copy. None when two are as close. */
function originalOf(
  copy: Guess,
  originals: readonly Guess[],
  guesses: readonly Guess[],
  arrows: readonly Arrow[],
): Guess | undefined {
  const around = neighboursIn(guesses, arrows);
  const { callers, callees } = around(copy);
  const words = wordsOf(copy).split(' ');
  const closeness = (one: Guess): number =>
    ([...callers, ...callees].includes(one) ? 100 : 0) +
    4 *
      wordsOf(one)
        .split(' ')
        .filter((word) => words.includes(word)).length +
    (ORIGINAL.test(wordsOf(one)) ? 2 : 0) +
    (around(one).callers.some((caller) => callers.includes(caller)) ? 1 : 0);
  const [best, next] = originals
    .map((one) => ({ one, near: closeness(one) }))
    .sort((a, b) => b.near - a.near);
  return originals.length === 1 || (originals.length > 1 && best.near > next.near) ? best.one : undefined;
}

const keyOfLines = (lines: readonly string[]): string =>
  plainWords(lines.map((line) => withoutMarks(line)).join(' ')).replace(/[^\p{L}\d]/gu, '');

/** Equal for twins. "Lambda" above "orders" is no twin of "Lambda" above "billing", so details count without a mark. */
function twinName(guess: Guess): string {
  const details = stemOf(guess) === guess.label ? (guess.box?.lines.slice(1) ?? []) : [];
  return keyOfLines([unmarked(guess), ...details]) || guess.label;
}

function twinsIn(guesses: readonly Guess[], arrows: readonly Arrow[]): Guess[][] {
  const around = neighboursIn(guesses, arrows);
  const names = new Map(guesses.map((one) => [one, twinName(one)]));
  const groups = new Map<string, Guess[]>();
  for (const guess of guesses.filter((one) => isDrawn(one) && !one.cluster).sort(byLabel)) {
    const { callers, callees } = around(guess);
    const isTwin = (one: Guess): boolean => names.get(one) === names.get(guess);
    // An arrow with a share, or with a path of its own, tells its box from the others.
    const labels = arrows.filter(({ to }) => to === guess.key).map(({ text }) => text);
    const hasShare = labels.some((text) => text.includes('%'));
    const paths = labels.flatMap((text) => text.match(/(?<=^|\s)\/\w\S*/g) ?? []);
    const keepsData = isAmong([...STORES, ...BROKERS], guess);
    const isChained = !keepsData && [...callers, ...callees].some(isTwin);
    // Numbered topics and buckets hold different things. Numbered brokers are one cluster.
    const isDistinct =
      isAmong([...BROKERS, 'object-store'], guess) && !/broker|node|kafka/i.test(guess.label);
    if (hasShare || isChained || isDistinct || isAmong([...SOURCES, 'partner', 'autoscaler'], guess))
      continue;
    const balancers = keepsData ? [] : callers.filter(({ part }) => part === 'balancer');
    const isOpen =
      ANY_SERVICE.test(stemOf(guess)) &&
      balancers.length === 0 &&
      !callers.some(({ part }) => part === 'queue');
    if (isOpen && callees.length === 0) continue;
    // Each service may have a database of its own. The servers of two zones have twins as their callers.
    const ends = (some: readonly Guess[], exact: boolean): unknown[] =>
      [
        ...new Set(some.filter((one) => !isTwin(one)).map((one) => (exact ? one.key : names.get(one)))),
      ].sort();
    const key = JSON.stringify([
      guess.part,
      names.get(guess),
      [...new Set(paths)].sort(),
      guess.part === 'shard' ? [] : ends(balancers.length > 0 ? balancers : callers, keepsData),
      isOpen && ends(callees, true),
    ]);
    if (!guess.isChosen || !groups.has(key)) groups.set(key, [...(groups.get(key) ?? []), guess]);
  }
  return [...groups.values()];
}
