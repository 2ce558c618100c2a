/** Writes the captions for one request: how it started, where it waited or went wrong, the cause, and how it ended. */
import type { Model } from '../../kernel/model';
import { withArticle, spell } from '../../scenario/wording';
import type { Hop } from '../trace/hop';
import { countWords } from '../narration/quantities';
import { nodeOf } from './acts';
import type { Case } from './case';
import { blameCaption, type Blamed } from './blame';
import { causeWords, isReason } from './cause';
import type { Caption } from './story';
import { togetherCaption } from './together';
import { wentWell, type Trouble } from './trouble';
import { caption, inOrder, senderWords, tookWords } from './wording';
import { isStale, WRONGS } from './wrongs';

export function captionsOf(told: Case): { captions: Caption[]; act: Blamed['act'] } {
  const single = told.fate === 'answered' ? null : blameCaption(told);
  const cause = told.fate === 'answered' ? null : (togetherCaption(told, single) ?? single);
  const captions = [wanted(told), turned(told), ...(cause ? [cause.caption] : []), ended(told)];
  return { captions: inOrder(captions), act: cause?.act ?? null };
}

/** The cache that a read missed just before it went on to another node; null if there was none. */
export function missedCache(model: Model, { hops, hop }: Trouble): string | null {
  const isCache = (id: string): boolean => nodeOf(model, id).kind.glyph === 'cache';
  if (hop?.type !== 'read' || isCache(hop.to)) return null;
  if (isCache(hop.from)) return hop.from;
  const asked = hops.find(
    (one) =>
      one.from === hop.from && isCache(one.to) && wentWell(one) && (one.endedUs ?? Infinity) <= hop.sentUs,
  );
  return asked?.to ?? null;
}

const NOUNS = ['read', 'write', 'payment', 'order', 'query', 'request', 'login', 'scan'];

function nounOf(model: Model, { from, to, type }: Hop): string {
  const own = [from, to].map((id) => nodeOf(model, id).kind.steps?.messages?.[type]).find((name) => name);
  return withArticle(own ?? (NOUNS.includes(type) ? type : 'request'));
}

function wanted({ model, one, trouble: { hops } }: Case): Caption {
  const first = hops.at(0);
  const { node } = one.start;
  // The diagram may draw the client as a phone, so the caption says that it is the client.
  const who = senderWords(node).replace(/^\{/, nodeOf(model, node).kind.isSource ? 'The client {' : '{');
  const sends = first && `${who} sends ${nounOf(model, first)} to {${first.to}}.`;
  return caption(one.start, 'asks', sends, `${who} begins a request.`);
}

function turned(told: Case): Caption {
  const { one, trouble, crowd, missed, fate } = told;
  const { hop, node, arrival, loss, refusal } = trouble;
  const me = `{${node}}`;
  if (refusal) {
    const { policy, to } = refusal;
    const why = isReason(policy)
      ? causeWords({ reason: policy, part: node }, true)
      : `its ${spell(policy).replaceAll('-', ' ')} refuses`;
    const says = policy === '' ? `${me} has nobody to ask.` : `${me} does not call {${to}}: ${why}.`;
    return caption(refusal, 'no call', says);
  }
  if (!hop) return caption(one.start, 'waits', `It does not leave ${me}.`);
  const sent = { node: hop.from, atUs: hop.sentUs };
  const answered = { node, atUs: hop.answeredUs ?? hop.sentUs };
  if (isStale(one.wrong?.name)) return caption(answered, 'old copy', `${me} answers from an old copy.`);
  if (one.wrong?.name === 'lostWrites')
    return caption(answered, 'confirmed', `${me} stores the write and confirms it.`);
  if (one.wrong?.name === 'chargedAgain') {
    const by = one.wrong.node;
    const first = trouble.hops.find((each) => each.to === by && each.answeredUs !== null);
    return caption(
      { node: by, atUs: first?.answeredUs ?? hop.sentUs },
      'charged',
      `{${by}} charges the order.`,
    );
  }
  if (loss?.message.role === 'reply' && loss.message.status === 'completed')
    return caption(answered, 'done', `${me} does the work and sends its answer.`);
  if (!arrival) {
    const passes = hop.parent >= 0 && `{${hop.from}} calls ${me} for it, and waits.`;
    return caption(sent, 'sent', passes, `It waits for the answer of ${me}.`);
  }
  const isAtOnce = hop.answeredUs === arrival.atUs;
  const misses = missed !== null && `It misses in {${missed}}`;
  if (arrival.isQueued && (fate !== 'answered' || arrival.ahead > 0)) {
    const behind = arrival.ahead > 0 ? `, behind ${countWords(arrival.ahead, 'other')}` : '';
    return caption(
      arrival,
      'waits',
      misses && `${misses}, and waits in ${me}${behind}.`,
      `It waits in the queue of ${me}${behind}.`,
    );
  }
  if (hop.end === 'rejected') {
    const isFull = isAtOnce && crowd?.isFull === true;
    const full = arrival.ahead > 0 ? `its queue is full, ${arrival.ahead} wait` : 'all its workers are busy';
    const refuses = isFull ? `${me} refuses it: ${full}.` : `${me} refuses it.`;
    return caption(answered, 'refused', misses && `${misses}. ${refuses}`, refuses);
  }
  if (hop.end === 'failed' && hop.answeredUs !== null)
    return caption(answered, 'error', `${me} answers with an error.`);
  if (misses) return caption(arrival, 'miss', `${misses}, and goes on to ${me}.`);
  const reaches = hop.parent < 0 ? `It reaches ${me}` : `{${hop.from}} passes it on to ${me}`;
  if (!wentWell(hop))
    return caption(
      arrival,
      'waits',
      `${reaches}${fate === 'answered' ? '' : ', and no answer comes in time'}.`,
    );
  const tookUs = answered.atUs - arrival.atUs;
  return caption(
    arrival,
    'served',
    `${reaches}, which ${tookUs === 0 ? 'answers at once' : `takes ${tookWords(tookUs)}`}.`,
  );
}

function ended({ model, scan, one, fate, trouble: { hops }, endUs, usualUs }: Case): Caption {
  const { start, end, wrong, unpaid } = one;
  const me = senderWords(start.node);
  if (wrong) {
    const { label, ends } = WRONGS[wrong.name];
    return caption(
      wrong,
      label,
      ends.replace('{me}', senderWords(wrong.node)),
      ends.replace('{me}', `{${wrong.node}}`),
    );
  }
  const tries = hops.filter(({ parent, type }) => parent < 0 && type === hops[0].type);
  // Calls that follow a successful one are further steps, not retries.
  const isRetried = tries.length > 1 && !tries.slice(0, -1).some(wentWell);
  const after = `${isRetried ? `${tries.length} tries and ` : ''}${tookWords(endUs - start.atUs)}`;
  if (!end)
    return caption(
      { node: start.node, atUs: endUs },
      'still waits',
      `After ${after}, ${me} still has no answer.`,
    );
  if (end.status === 'degraded')
    return caption(end, 'fallback', `After ${after}, ${me} gets only a fallback answer.`);
  if (end.status === 'completed') {
    const by = tries.at(-1)?.to ?? '';
    const leads = nodeOf(model, by).kind.narration?.leads?.mode;
    const isNew = scan.traced.marks.some(
      ({ node, moved, atUs }) =>
        node === by && moved && moved.change.to === leads && atUs > start.atUs && atUs <= endUs,
    );
    const usual =
      fate === 'slow' &&
      usualUs !== null &&
      endUs - start.atUs > 2 * usualUs &&
      ` Usual: ${tookWords(usualUs)}.`;
    const gets = `After ${after}, ${me} gets its answer.`;
    return caption(
      end,
      'answered',
      isNew && `The new ${spell(leads ?? '')} {${by}} answers, after ${after}.`,
      usual && gets + usual,
      gets,
    );
  }
  const gets =
    end.status === 'timedOut' ? 'gives up' : end.status === 'rejected' ? 'is refused' : 'gets an error';
  const budget = unpaid && `The retry budget of {${unpaid.node}} is empty. After ${after}, it fails.`;
  return caption(
    end,
    end.status === 'timedOut' ? 'gives up' : 'fails',
    budget ?? false,
    `After ${after}, ${me} ${gets}.`,
  );
}
