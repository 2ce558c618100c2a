/** The board of certificates by replicas: the newest numbers, and under them the last one with two requests. */
import { primaryOf, type Phase } from '../../../../patterns/pbft/index';
import { counted, listed } from '../../../wording/phrases';
import type { BoardFrame, BoardLook, BoardPicture, BoardRow } from '../../../display/view';
import { caseOf, quoted, requestText } from '../../words';
import type { Certificate, Certificates } from './certificates';

const ROWS = 3;
/** So many of the newest numbers have their rows ready for somebody who steps. */
const OLDER = 16;

const LETTERS: Readonly<Record<Phase, string>> = { empty: ' ', proposed: 's', prepared: 'p', committed: 'c' };
const LOOKS: Readonly<Record<string, BoardLook>> = {
  s: { shape: 'ring', says: 'has signed a pre-prepare or prepare', word: 'signed' },
  p: { shape: 'dot', says: 'prepared: has a quorum, and sends commit', word: 'prepared' },
  c: { shape: 'tick', says: 'committed: has a commit quorum', word: 'committed' },
};
const LIE: BoardLook = { shape: 'bar', tone: 'bad', says: 'faulty: signed both', word: 'signed both' };

export function drawBoard(all: Certificates): BoardPicture {
  const rowsOf = (rivals: Certificate[]): BoardRow[] => rivals.map((one) => rowOf(all, one, rivals));
  const shown = numbersShown(all);
  const rows = shown.flatMap(rowsOf);
  const newest = Array.from({ length: OLDER }, (_, i) => all.byNumber.get(all.newestSeq - i) ?? []);
  const hasLie = rows.some(({ marks }) => marks[0].includes('l'));
  return {
    frame: {
      title: 'Prepare and commit',
      note: `A request commits when ${all.quorum} of the ${counted(all.members.length, 'replica')} have signed it, and then ${all.quorum} are prepared.`,
      isUnsafe: 2 * all.quorum - all.members.length <= all.liars,
      verdict: verdictOf(all, shown),
      decidedUs: all.decidedUs,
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
  const could = shared > liars ? 'could not' : 'could';
  return `If ${counted(liars, 'replica')} lied, two requests ${could} both get ${counted(quorum, 'signature')} for one number.`;
}

/** Names for each rival a replica that has committed it and signed no other. */
function breachOf({ byNumber, brokenSeq }: Certificates): string {
  const rivals = byNumber.get(brokenSeq) ?? [];
  const sides = rivals.flatMap((own) => {
    const isOnly = (id: string): boolean => rivals.every((one) => one === own || !one.phases.has(id));
    const id = [...own.phases].find(([one, phase]) => phase === 'committed' && isOnly(one))?.[0];
    return id === undefined ? [] : [`${quoted(own.proposal.request)} at ${id}`];
  });
  return sides.length === 2
    ? `number ${brokenSeq} is ${sides.join(', but ')}`
    : `two requests committed as number ${brokenSeq}`;
}

function verdictOf(all: Certificates, shown: readonly Certificate[][]): BoardFrame['verdict'] {
  const { brokenSeq, quorum, members, silent } = all;
  if (brokenSeq > 0) return { text: `Honest replicas disagree: ${breachOf(all)}.`, tone: 'bad' };
  if (silent.length > 0 && members.length - silent.length < quorum)
    return {
      text: `${listed(silent)} ${silent.length === 1 ? 'is' : 'are'} silent. Each phase needs ${quorum} replicas. So does a view change.`,
      tone: 'warn',
    };
  const rivals = shown.find((some) => some.length > 1);
  if (rivals?.filter(({ phases }) => phases.size >= quorum).length === 1) {
    const [{ view, seq }, other] = rivals.map(({ proposal }) => proposal);
    const enough = `Only one got ${quorum} signatures.`;
    if (view === other.view)
      return {
        text: `Equivocation fails: ${primaryOf(members, view)} gave number ${seq} to two requests. ${enough}`,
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
  const confirmers = members.filter((id) => (phases.get(id) ?? 'proposed') !== 'proposed');
  // A liar keeps no phase for its second request. A commit with too few other confirmations proves its own.
  const needsLiar = confirmers.length < quorum && [...phases.values()].includes('committed');
  const rounds = [
    members.map((id) => (hasLied(id) ? 'l' : phases.has(id) ? 's' : ' ')),
    members.map((id) => (confirmers.includes(id) || (needsLiar && hasLied(id)) ? 'p' : ' ')),
  ];
  const remark = rivals.length > 1 ? 'rival' : isRepeated ? 'proposed again' : '';
  const told = members.filter((id) => phases.has(id) && id !== primaryOf(members, view));
  const rivalry =
    sameView.length > 0 && told.length > 0 && told.length < 3 ? `sent to ${listed(told)}` : 'same number';
  return {
    name: String(seq),
    of: caseOf(request),
    session: request.session,
    by: `by ${primaryOf(members, view)}`,
    values: [{ text: requestText(request), colour: 1 + rivals.indexOf(own) }],
    ...(remark !== '' && { remark }),
    inFull: {
      name: `number ${seq}`,
      by: `given by ${primaryOf(members, view)}`,
      ...(remark !== '' && { remark: rivals.length > 1 ? rivalry : remark }),
    },
    marks: [
      members.map((id) => (hasLied(id) ? 'l' : ' ')).join(''),
      members.map((id) => LETTERS[phases.get(id) ?? 'empty']).join(''),
    ],
    rounds: rounds.map((letters) => ({ marks: letters.join(''), needs: quorum })),
    framed: phases.size >= quorum ? [...phases.keys()].map((id) => members.indexOf(id)) : [],
    edge: withCounts(edgeOf(all, own, rivals), own),
  };
}

/** A healthy request passes all phases within a second, so while the run plays fast its edge only counts. */
function withCounts(edge: BoardRow['edge'], { phases }: Certificate): BoardRow['edge'] {
  if (edge?.tone !== 'calm' && edge?.tone !== 'good') return edge;
  const committed = [...phases.values()].filter((phase) => phase === 'committed').length;
  return { ...edge, whileFast: { text: `${committed} committed`, detail: `${phases.size} signed` } };
}

/** A request passes two rounds, each of which needs a quorum. The edge counts the round that it is in. */
function edgeOf(
  { quorum, brokenSeq, members, silent }: Certificates,
  { phases, proposal }: Certificate,
  rivals: readonly Certificate[],
): BoardRow['edge'] {
  const signers = [...phases.keys()];
  const confirmers = signers.filter((id) => phases.get(id) !== 'proposed');
  const isStuck = (done: readonly string[]): boolean =>
    members.filter((id) => done.includes(id) || !silent.includes(id)).length < quorum;
  const [signed, confirmed] = [`${signers.length} signed`, `${confirmers.length} prepared`];
  const needs = `needs ${quorum}`;
  const stuck = ({ length }: readonly string[], did: string) =>
    ({ text: 'stuck', detail: `${length} ${did}, ${needs}`, tone: 'warn' }) as const;
  if (signers.length < quorum)
    return isStuck(signers)
      ? stuck(signers, 'signed')
      : { text: signed, detail: needs, tone: rivals.length > 1 ? 'warn' : 'calm' };
  const isBroken = proposal.seq === brokenSeq;
  const passed = signers.some((id) => silent.includes(id)) ? 'signed before silence' : 'passed both phases';
  if ([...phases.values()].includes('committed'))
    return isBroken
      ? { text: 'committed', detail: 'so is the other one', tone: 'bad' }
      : { text: 'committed', detail: passed, tone: 'good' };
  const tone = isBroken ? 'bad' : 'calm';
  if (isStuck(confirmers) && !isBroken) return stuck(confirmers, 'prepared');
  if (confirmers.length === 0) return { text: signed, detail: `needs ${quorum} prepared`, tone };
  return {
    text: confirmed,
    detail: confirmers.length < quorum ? needs : `nobody has heard ${quorum} yet`,
    tone,
  };
}
