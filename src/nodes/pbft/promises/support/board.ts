/** The board of certificates by replicas: the newest numbers, and under them the last one with two requests. */
import { primaryOf, type Phase } from '../../../../patterns/pbft/index';
import { counted } from '../../../serving/phrases';
import type { BoardFrame, BoardLook, BoardPicture, BoardRow } from '../../../serving/shown';
import { caseOf, requestText } from '../../words';
import type { Certificate, Certificates } from './certificates';

const ROWS = 3;
/** So many of the newest numbers have their rows ready for somebody who steps. */
const OLDER = 16;

const LETTERS: Readonly<Record<Phase, string>> = { empty: ' ', proposed: 's', prepared: 'p', committed: 'c' };
const LOOKS: Readonly<Record<string, BoardLook>> = {
  s: { shape: 'ring', says: 'has signed', word: 'signed' },
  p: { shape: 'dot', says: 'prepared: sees enough signatures', word: 'signed' },
  c: { shape: 'tick', says: 'committed: sees enough prepared', word: 'committed' },
};
const LIE: BoardLook = { shape: 'bar', tone: 'bad', says: 'lie: signed both', word: 'signed both' };

export function drawBoard(all: Certificates): BoardPicture {
  const rowsOf = (rivals: Certificate[]): BoardRow[] => rivals.map((one) => rowOf(all, one, rivals));
  const shown = numbersShown(all);
  const rows = shown.flatMap(rowsOf);
  const newest = Array.from({ length: OLDER }, (_, i) => all.byNumber.get(all.newestSeq - i) ?? []);
  const hasLie = rows.some(({ marks }) => marks[0].includes('l'));
  return {
    frame: {
      title: 'Signatures',
      note: `A request counts when ${all.quorum} of the ${counted(all.members.length, 'replica')} sign it.`,
      isUnsafe: 2 * all.quorum - all.members.length <= all.liars,
      verdict: verdictOf(all, shown),
      rowsAre: 'no.',
      valuesAre: 'request',
      columns: [...all.members],
      looks: hasLie ? { ...LOOKS, l: LIE } : LOOKS,
      leastRows: ROWS,
    },
    rows,
    older: newest.filter((rivals) => !shown.includes(rivals)).flatMap(rowsOf),
  };
}

/** Why the quorum has its size. */
function argumentOf({ members, quorum, liars }: Certificates): string {
  const shared = 2 * quorum - members.length;
  if (liars === 0) return 'So few replicas tolerate no faulty one.';
  const can = shared > liars ? 'cannot' : 'can';
  return `With ${counted(liars, 'liar')}, two requests ${can} both get ${counted(quorum, 'signature')} for one number.`;
}

function verdictOf(all: Certificates, shown: readonly Certificate[][]): BoardFrame['verdict'] {
  const { brokenSeq, quorum, members } = all;
  if (brokenSeq > 0)
    return {
      text: `Honest replicas disagree: two requests got through as number ${brokenSeq}.`,
      tone: 'bad',
    };
  const rivals = shown.find((some) => some.length > 1);
  if (rivals?.filter(({ phases }) => phases.size >= quorum).length === 1) {
    const [{ view, seq }, other] = rivals.map(({ proposal }) => proposal);
    const enough = `Only one got ${quorum} signatures.`;
    if (view === other.view)
      return {
        text: `${primaryOf(members, view)} lied: it gave number ${seq} to two requests. ${enough}`,
        tone: 'good',
      };
  }
  const stuck = shown.flat().filter(({ phases }) => phases.size < quorum && phases.size > 1);
  if (!rivals && stuck.length > 1)
    return {
      text: `The new requests lack signatures. Without ${quorum}, they must wait.`,
      tone: 'warn',
    };
  return { text: argumentOf(all), tone: 'muted' };
}

function numbersShown({ byNumber, newestSeq, contestedSeq, brokenSeq }: Certificates): Certificate[][] {
  const pinned = brokenSeq || contestedSeq;
  const shown = pinned > 0 ? [pinned] : [];
  let rows = byNumber.get(pinned)?.length ?? 0;
  for (let seq = newestSeq; seq > 0; seq--) {
    if (seq === pinned) continue;
    rows += byNumber.get(seq)?.length ?? ROWS + 1;
    if (rows > ROWS) break;
    shown.push(seq);
  }
  return shown.sort((a, b) => b - a).map((seq) => byNumber.get(seq) ?? []);
}

function rowOf(all: Certificates, own: Certificate, rivals: readonly Certificate[]): BoardRow {
  const { members, quorum } = all;
  const { proposal, phases, isRepeated } = own;
  const { seq, view, request } = proposal;
  const sameView = rivals.filter((one) => one !== own && one.proposal.view === view);
  const hasLied = (id: string): boolean => phases.has(id) && sameView.some((one) => one.phases.has(id));
  const remark = rivals.length > 1 ? 'rival' : isRepeated ? 'proposed again' : '';
  return {
    name: String(seq),
    of: caseOf(request),
    by: `by ${primaryOf(members, view)}`,
    values: [{ text: requestText(request), colour: 1 + rivals.indexOf(own) }],
    ...(remark !== '' && { remark }),
    inFull: {
      name: `number ${seq}`,
      by: `given by ${primaryOf(members, view)}`,
      ...(remark !== '' && { remark: rivals.length > 1 ? 'same number' : remark }),
    },
    marks: [
      members.map((id) => (hasLied(id) ? 'l' : ' ')).join(''),
      members.map((id) => LETTERS[phases.get(id) ?? 'empty']).join(''),
    ],
    framed: phases.size >= quorum ? [...phases.keys()].map((id) => members.indexOf(id)) : [],
    edge: edgeOf(all, own, rivals),
  };
}

function edgeOf(
  { quorum, brokenSeq }: Certificates,
  own: Certificate,
  rivals: readonly Certificate[],
): BoardRow['edge'] {
  const signed = own.phases.size;
  const needs = `needs ${quorum}`;
  if (signed < quorum)
    return { text: `${signed} signed`, detail: needs, tone: rivals.length > 1 ? 'warn' : 'calm' };
  const isBroken = own.proposal.seq === brokenSeq;
  if (![...own.phases.values()].includes('committed'))
    return {
      text: `${signed} signed`,
      detail: 'enough; they now commit',
      tone: isBroken ? 'bad' : 'calm',
    };
  if (isBroken) return { text: 'committed', detail: 'and so is its rival', tone: 'bad' };
  return { text: 'committed', detail: `${signed} signed`, tone: 'good' };
}
