/** What each box becomes: what the user or a comment says, or else what its clues say. */
import { cardsOf, type DrawnCard } from '../../scenario/cards/cards';
import { partById } from '../../scenario/cards/palette';
import { arrowClues } from './arrow-clues';
import { LEFT_OUT, type Choices } from './choices';
import type { Arrow, Box } from './diagram';
import { headIn, ownClues, ownRole, weighClues, type Clue, type Weighing } from './evidence';
import { ASIDE, BROKERS, ENTRANCES, PASS_THROUGH, RELAYS, SOURCES, STORES } from './roles';
import type { Renumbered } from './numbering';
import { overrule } from './overruling';
import { isSettled, riskOf } from './risks';
import { isProgramInCylinder, structureOf, type Placed, type Surroundings } from './structure';
import { countOfBox, labelOf, phrasesIn, titledPart, unnumbered, type Term } from './words';

export interface Guess {
  /** The id of its box, or a key for a part that was added. */
  key: string;
  box?: Box;
  label: string;
  /** Set if a number inside its label tells it from other boxes. */
  renumbered?: Renumbered;
  /** A key of `BOX_CHOICES`. Until the arrows are weighed it is a role, or empty. */
  part: string;
  /** What the box is, where a component only stands in for it. */
  role?: string;
  /** Undefined where the import may choose it. */
  count?: number;
  /** The count stays marked as a guess. */
  isCountGuessed?: boolean;
  /** It is self-hosted unless this is true. */
  isManaged?: boolean;
  because: string[];
  isDoubtful: boolean;
  /** The user or the file has said which part it is. */
  isChosen: boolean;
  /** The part of which this box is one member. */
  host?: Guess;
  /** The servers of the consensus cluster for which it stands, itself first. */
  cluster?: Guess[];
  /** The labels of the boxes that are its members, where these keep their names. */
  memberLabels?: string[];
  /** What comments hold of it, node by node. */
  card?: DrawnCard;
}

/** The name of the card of each component. */
export type Names = ReadonlyMap<Guess, string>;

export const isAmong = (parts: readonly string[], { part }: Guess): boolean => parts.includes(part);
export const isDrawn = ({ part, host }: Guess): boolean => part !== LEFT_OUT && !host;

export function doubt(guess: Guess, because: string): void {
  guess.because.push(because);
  guess.isDoubtful = true;
}

/** Overrules the words of a box, and never a choice. */
export function retake(guess: Guess, part: string, because: string): void {
  if (guess.isChosen) return;
  Object.assign(guess, { part, because: [] });
  doubt(guess, because);
}

export function leaveOutAsControl(guess: Guess): void {
  const role = guess.part === 'network' ? 'network' : 'control';
  const isUnsure = guess.box && guess.part === role && weighClues(ownClues(guess.box)).isDoubtful;
  Object.assign(guess, { part: LEFT_OUT, role, because: [sentence(ASIDE.get(role) ?? '')] });
  if (isUnsure) doubt(guess, 'It may stand for what runs there.');
}

/** Stands for a kind that the palette lacks. */
export const OTHER_KIND = 'other-kind';

/** Undefined for a box without nodes in comments, and for one that shall become another part. */
export function keptGuessOf(box: Box, written: Choices, chosen: Choices): Guess | undefined {
  const choice = { ...written.get(box.id), ...chosen.get(box.id) };
  const card = cardsOf({ nodes: choice.nodes ?? [] }).at(0);
  const part = card?.part?.family ? card.part.id : OTHER_KIND;
  if (!card || (choice.is ?? part) !== part) return undefined;
  const count = choice.count ?? Number(/× ?(\d+)/.exec(box.lines.join())?.[1] ?? 1);
  const because = ['A comment says so.'];
  return {
    key: box.id,
    box,
    label: box.lines[0],
    part,
    count,
    because,
    isDoubtful: false,
    isChosen: true,
    card,
  };
}

/** @param isTitled each box of the flowchart has the title of its part, so these titles are no guesses */
export function guessOf(box: Box, written: Choices, chosen: Choices, isTitled: boolean): Guess {
  const [byUser, byComment, byTitle] = [chosen.get(box.id)?.is, written.get(box.id)?.is, titledPart(box)];
  const text = byUser ?? byComment ?? (isTitled ? byTitle : undefined);
  const how = byUser ? 'You chose it.' : byComment ? 'A comment says so.' : 'Its second line says so.';
  const role = ownRole(box);
  // People write "Service" below a gateway too.
  const named = text ?? (byTitle === 'service' && role === 'api-gateway' ? undefined : byTitle);
  const titledCount = isTitled && !byUser ? (countOfBox(box)?.count ?? 1) : undefined;
  const count = chosen.get(box.id)?.count ?? written.get(box.id)?.count;
  return {
    key: box.id,
    box,
    label: labelOf(box),
    part: named ?? role,
    count: count ?? titledCount,
    isManaged: count === undefined ? written.get(box.id)?.isManaged === true || undefined : false,
    isCountGuessed: chosen.get(box.id)?.count === undefined && written.get(box.id)?.isCountGuessed,
    because: named ? [how] : [],
    isDoubtful: false,
    isChosen: text !== undefined,
  };
}

/** Reads the count in the label, once the part is known. */
export function readCount(guess: Guess): void {
  const found = guess.box && countOfBox(guess.box);
  if (!found || guess.count !== undefined || guess.part === LEFT_OUT) return;
  if (found.count === undefined || isAmong([...SOURCES, ...BROKERS, 'autoscaler'], guess))
    doubt(guess, `“${found.words}” is not taken as a count of servers.`);
  else {
    guess.count = found.count;
    guess.isManaged = false;
    guess.isCountGuessed = !found.isClear;
    if (found.isClear) guess.because.push(`“${found.words}” is its count.`);
    else doubt(guess, `“${found.words}” is taken as its count, and may count something else.`);
  }
}

/** A box that has the very name of its part needs no guess. */
export function isPlain({ label, part, isChosen }: Guess): boolean {
  const { title, name } = partById(part) ?? {};
  return (
    isChosen || [title?.toLowerCase(), name, part === 'clients' && 'users'].includes(label.toLowerCase())
  );
}

export interface Neighbours {
  callers: Guess[];
  callees: Guess[];
}

/** The boxes at the other ends of the arrows, without those that are left out. */
export function neighboursIn(
  guesses: readonly Guess[],
  arrows: readonly Arrow[],
): (guess: Guess) => Neighbours {
  const byKey = new Map(guesses.map((one) => [one.key, one]));
  const all = new Map(guesses.map((one): [Guess, Neighbours] => [one, { callers: [], callees: [] }]));
  for (const arrow of arrows) {
    const [from, to] = [byKey.get(arrow.from), byKey.get(arrow.to)];
    if (!from || !to || from === to || [from.part, to.part].includes(LEFT_OUT)) continue;
    all.get(from)?.callees.push(to);
    all.get(to)?.callers.push(from);
  }
  return (guess) => all.get(guess) ?? { callers: [], callees: [] };
}

type Standing = readonly [part: string, because?: string];

/** Such a frontend calls a hosted database directly. Others that use a store render on a server. */
const IN_BROWSER = /^(?:react|vue|angular|svelte|vite|spa|pwa)(?:js)?$/;

const isServer = ({ role, strength, word }: Term): boolean =>
  role === 'service' && strength !== 'weak' && !/^app(?:lication)?$/.test(word);

/** Browsers, apps and frontends send requests where they stand first, and pass them on where others use them. */
function standingOfFront(
  { box, role, clues }: Placed,
  { callers, callees }: Surroundings,
  others: readonly Placed[],
): Standing {
  const uses = (roles: readonly string[]): boolean => callees.some((one) => roles.includes(one.role));
  const users = callers.filter((one) => !callees.includes(one));
  const isUsed = users.some(
    (one) => ENTRANCES.includes(one.role) || (role === 'frontend' && one.role === 'clients'),
  );
  const passes = [PASS_THROUGH, 'a frontend only passes requests on'] as const;
  if (role === 'clients') {
    const isSecond = isUsed && others.some((one) => one.role === 'clients' && !callers.includes(one));
    return isSecond && uses(['service', 'api-gateway']) && !uses(['frontend', 'cdn', 'balancer'])
      ? passes
      : [role];
  }
  const hasServer = phrasesIn(box.lines.join('\n')).some(({ terms }) => terms.some(isServer));
  const runsInBrowser = !hasServer && clues.some(({ term }) => IN_BROWSER.test(term?.word ?? ''));
  if (
    uses([...BROKERS, 'pooler', 'cache']) ||
    (!runsInBrowser && uses(STORES.filter((one) => one !== 'object-store')))
  )
    return ['service', 'it uses a store or a broker, so it has a server side'];
  if (!isUsed) return ['clients', 'the requests begin there'];
  if (callees.length > 0) return passes;
  if (users.every((one) => one.role === 'frontend'))
    return [LEFT_OUT, 'it is a part of the frontend before it'];
  return hasServer ? ['service', 'it serves pages'] : [PASS_THROUGH, 'a frontend only hands out its files'];
}

const isWebServer = ({ term }: Clue): boolean => /^(?:nginx|caddy|httpd)$/.test(term?.word ?? '');

const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

function reasonsOf(
  box: Box,
  { support, objection, isSaid }: Weighing,
  consequence: string | undefined,
): string[] {
  // Agreeing arrows are named only where the words are not enough.
  const telling = support.filter(({ weight }, i) => i === 0 || weight > 1 || support[0].weight < 3);
  const clues = [...new Set(telling.map(({ says }) => says))].slice(0, support[0]?.weight >= 4 ? 1 : 2);
  return [
    ...(isSaid || headIn(unnumbered(box)) ? [] : ['No word says what it is.']),
    sentence(
      (clues.join(', and ') || 'its place among the arrows') + (consequence ? `: ${consequence}` : ''),
    ),
    ...(objection ? [`Against that: ${objection.says}.`] : []),
  ];
}

/**
 * Weighs all clues of each box that nobody has settled. The arrows are read with the roles that the boxes have by
 * themselves, so the order of the boxes does not matter.
 */
export function weighBoxes(guesses: readonly Guess[], calls: readonly Arrow[]): void {
  const placed = guesses.flatMap((guess) => {
    const { box: drawn, part, because } = guess;
    if (!drawn) return [];
    if (because.length > 0)
      return { guess, box: drawn, role: part, clues: [{ roles: [part], weight: Infinity, says: '' }] };
    const box = isProgramInCylinder(drawn, calls) ? { ...drawn, isCylinder: false } : drawn;
    return { guess, box, role: box === drawn ? part : ownRole(box), clues: ownClues(box) };
  });
  const first = structureOf(placed, calls);
  const open = placed.filter(({ guess }) => guess.because.length === 0);
  const weighings = open.map((one) => weighClues([...one.clues, ...arrowClues(one, first)]));
  for (const [i, one] of open.entries()) one.role = weighings[i].role || 'service';
  for (const [i, weighing] of overrule(open, placed, calls)) weighings[i] = weighing;
  const structure = structureOf(placed, calls);
  const firsts = placed.filter((one) => structure.around(one).callers.length === 0);
  for (const [i, one] of open.entries()) {
    const { role, guess } = one;
    const around = structure.around(one);
    const isCalled = around.callers.some((caller) => !STORES.includes(caller.role));
    let standing: Standing = [role];
    if (ASIDE.has(role)) standing = [LEFT_OUT, ASIDE.get(role)];
    else if (RELAYS.has(role))
      standing = [around.callees.length > 0 ? 'balancer' : LEFT_OUT, RELAYS.get(role)];
    else if (role === 'clients' || role === 'frontend') standing = standingOfFront(one, around, firsts);
    else if (role === 'balancer' && around.callees.length === 0 && one.clues.some(isWebServer))
      standing = ['service', 'it leads nowhere, so it serves pages'];
    else if (role === 'job' && isCalled && weighings[i].support[0].term)
      standing = ['service', 'another box calls it'];
    const isDoubtful = weighings[i].isDoubtful && !isSettled(standing[0], weighings[i], around);
    const risk = isDoubtful ? undefined : riskOf(standing[0], weighings[i], one, around);
    Object.assign(guess, {
      role,
      part: standing[0],
      because: [...reasonsOf(one.box, weighings[i], standing[1]), ...(risk ? [risk] : [])],
      isDoubtful: isDoubtful || risk !== undefined,
    });
  }
}
