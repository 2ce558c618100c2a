/**
 * Whether a single box stands for more than one machine. That needs evidence in its text. Without any, it is one
 * instance that can fail, whatever the palette starts with.
 */
import { partById } from '../../scenario/cards/palette';
import type { Box } from './diagram';
import { doubt, isDrawn, type Guess } from './parts';
import { BROKERS } from './roles';
import { DISTRIBUTED, MANAGED_PRODUCTS } from './vocabulary';
import { affirmedWords, phrasesIn, spellingOf, type Term } from './words';

const PROVIDER = /^\P{L}*(aws|amazon|azure|google|gcp) \p{L}/u;
const MANAGED = /\b(?:managed|serverless)\b(?! by)/;
const SELF_HOSTED =
  /\b(?:self (?:hosted|managed)|(?:un|not )managed|on prem\w*|in house|own|custom(?! domain)|written|compatible|like|local\w*|mock\w*|fake|emulat\w+|single (?:node|instance)|docker|ec2|vm|vps)\b/;
const LANGUAGE =
  /\b(?:go|golang|rust|java|kotlin|scala|python|ruby|php|elixir|node|type ?script|express|spring)\b/;
const PORT = /(?::|\bport:?) ?(?!443\b)\d{3,5}\b/;
const CLUSTER = /\b(?:cluster|ring|replicated|replicas|quorum)\b/;

interface Evidence {
  /** A phrase for the table. */
  says: string;
  /** The label states it, so it is no guess. */
  isStated: boolean;
}

const termsIn = (text: string): Term[] => phrasesIn(text).flatMap(({ terms }) => terms);
const isManagedProduct = ({ word }: Term): boolean => MANAGED_PRODUCTS.has(word);

/** The terms that can name the box itself. In "Gateway to S3", the product is something that it uses. */
function ownTerms({ part, role = part }: Guess, text: string): Term[] {
  const name = text.replace(/\b(?:behind|before|to|from|for|via|uses|not|no|instead|replaces)\s.*/gi, '');
  return termsIn(name).filter((term) =>
    (BROKERS.includes(part) ? BROKERS : [role, part]).includes(term.role),
  );
}

/** Any unknown word or other product may say that it only imitates the service, as in "Acme S3". */
function saysNothingElse(text: string): boolean {
  return phrasesIn(text.replace(/\b(?:aws|amazon|azure|google|gcp|managed)\b/gi, '')).every(
    ({ terms, hasOtherWords }) =>
      !hasOtherWords && terms.every((term) => term.strength !== 'product' || isManagedProduct(term)),
  );
}

function findManagedEvidence(guess: Guess, { lines, icons }: Box): Evidence | undefined {
  const text = lines.join('\n');
  const terms = ownTerms(guess, text);
  const product = terms.find(isManagedProduct);
  const stated = product ? spellingOf(product, text) : MANAGED.exec(affirmedWords(text))?.[0];
  if (stated) return { says: `“${stated}”`, isStated: saysNothingElse(text) };
  if (PROVIDER.test(affirmedWords(lines[0]))) return { says: 'the name of its provider', isStated: false };
  if (
    icons.some((icon) =>
      ownTerms(guess, icon).some((term) => isManagedProduct(term) || /aws|azure|gcp/.test(icon)),
    )
  )
    return { says: 'its icon or class', isStated: false };
  // A load balancer that is only called a service is a Service of Kubernetes.
  const isVirtual = guess.role === 'balancer' && terms.length === 0;
  const implied = isVirtual
    ? termsIn(text).find(({ word }) => word === 'service' || word === 'svc')
    : terms.find(({ word }) => DISTRIBUTED.has(word));
  return implied && { says: `“${spellingOf(implied, text)}”`, isStated: false };
}

/** The words which say that the authors run it themselves. */
function findObjection(guess: Guess, { lines }: Box): string | undefined {
  const text = lines.join('\n');
  const words = text.toLowerCase().replace(/[\s_-]+/g, ' ');
  const terms = ownTerms(guess, text);
  const protocol = terms.some(isManagedProduct) ? 'kafka' : '';
  const software = terms.find(
    (term) => term.strength === 'product' && !isManagedProduct(term) && term.word !== protocol,
  );
  // "Azure Application Gateway" is the provider's own product.
  const isOfProvider =
    PROVIDER.test(words) && /^(?:app(?:lication)?gateway|apim|apimanagement)$/.test(software?.word ?? '');
  if (software && !isOfProvider && !MANAGED.test(words)) return spellingOf(software, text);
  // Any load balancer listens on a port.
  const signs = [SELF_HOSTED, LANGUAGE, ...(guess.part === 'balancer' ? [] : [PORT])];
  return signs.map((sign) => sign.exec(words)?.[0]).find(Boolean);
}

function readHosting(guess: Guess, box: Box): void {
  const evidence = findManagedEvidence(guess, box);
  const objection = evidence && findObjection(guess, box);
  guess.isManaged = evidence !== undefined && objection === undefined;
  if (!evidence) guess.because.push('Nothing says that it is managed, so it is one instance that can fail.');
  else if (objection)
    doubt(guess, `“${objection}” suggests that you host it, so it is one instance that can fail.`);
  else if (evidence.isStated) guess.because.push('It is a managed service, which a report does not break.');
  else doubt(guess, `Only ${evidence.says} suggests a managed service, which a report does not break.`);
}

/** For a store that the palette starts with several servers. */
function readClusterSize(guess: Guess, { lines }: Box): void {
  const text = lines.join('\n');
  const words = affirmedWords(text);
  const isCluster =
    guess.part !== 'key-value' ||
    CLUSTER.test(words) ||
    (ownTerms(guess, text).some(isManagedProduct) && !SELF_HOSTED.test(words));
  if (isCluster) {
    doubt(guess, 'Its number of servers is a guess.');
    return;
  }
  Object.assign(guess, { count: 1, isCountGuessed: true });
  guess.because.push('Nothing says that it is a cluster, so it is one instance that can fail.');
}

export function readRedundancy(guess: Guess): void {
  const { box, card, count, isChosen, isManaged } = guess;
  const part = partById(guess.part);
  if (!box || !part || card || !isDrawn(guess) || (count ?? 1) > 1) return;
  if (isManaged) guess.because.push('It is a managed service.');
  else if (part.hosting && isManaged === undefined) readHosting(guess, box);
  else if (part.count && count === undefined && !isChosen) readClusterSize(guess, box);
}
