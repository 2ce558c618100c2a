/** Writes the caption that names the root cause of a request's outcome, and links it to an action of the user. */
import { parseLinkTarget } from '../../kernel/input';
import type { Clip } from '../history/log';
import { countWords, numberWord } from '../narration/quantities';
import { actWords, hits, overlaps } from './acts';
import type { Case } from './case';
import type { Caption } from './story';
import type { Blame } from './trouble';
import { caption, namesWords } from './wording';
import { isStale } from './wrongs';

export interface Blamed {
  caption: Caption;
  act: Clip | null;
}

/** @returns null when the trace shows no cause */
export function blameCaption(told: Case): Blamed | null {
  const { blame, loss } = told.trouble;
  if (blame) return { caption: blamed(told, blame), act: blame.act };
  if (loss) {
    const { from, to } = loss.message;
    const says =
      loss.why === 'down' ? `{${to}} is down.` : `The link from {${from}} to {${to}} loses some messages.`;
    if (loss.why === 'down' || loss.why === 'loss')
      return { caption: caption({ ...loss, node: to }, 'lost', says), act: null };
  }
  return crowded(told) ?? afterAct(told);
}

/** Where and when to show a lasting cause: halfway through the request's wait, but while the action is in effect. */
function midway({ trouble: { hop, arrival, node }, one, endUs }: Case, act?: Clip | null) {
  const fromUs = arrival?.atUs ?? one.start.atUs;
  const halfUs = Math.round((fromUs + Math.min(endUs, hop?.answeredUs ?? hop?.endedUs ?? endUs)) / 2);
  const lastUs = act?.lasts && (act.endsAtUs ?? 0) > fromUs ? (act.endsAtUs ?? 0) - 1 : Infinity;
  return { node, atUs: Math.min(endUs, Math.max(Math.min(halfUs, lastUs), act?.input.atUs ?? 0)) };
}

function stateWords({ input: { action, args } }: Clip): string {
  if (action === 'slow') return `works ${numberWord(Number(args[0]))} times slower`;
  return action === 'pause' ? 'stands still' : 'is down';
}

function blamed(told: Case, blame: Blame): Caption {
  const { model, trouble, one } = told;
  const { node, loss, refusal, hop } = trouble;
  const { input } = blame.act;
  const you = (named = ''): string => `you ${actWords(model, input, named)}`;
  const at = midway(told, blame.act);
  if (blame.how === 'node') {
    const isUncopied = one.wrong?.name === 'lostWrites' && input.action !== 'slow';
    const state = `{${blame.node}} ${isUncopied ? 'stops before the next primary has a copy' : stateWords(blame.act)}`;
    const opened =
      refusal?.policy === 'circuit-breaker' &&
      `Too many calls to {${blame.node}} failed: ${you(blame.node)}.`;
    const label = input.action === 'slow' ? 'slow' : input.action === 'pause' ? 'paused' : 'down';
    return caption({ ...at, node: blame.node }, label, opened, `${state}: ${you(blame.node)}.`);
  }
  if (blame.how === 'apart') {
    const names = namesWords(blame.others);
    const isOld = isStale(one.wrong?.name);
    const isAll = blame.loss.why !== 'loss' && blame.loss.why !== 'input';
    const what = isOld
      ? `{${node}} has missed messages from ${names}`
      : `{${node}} ${isAll ? 'cannot reach' : 'loses messages to'} ${names}`;
    const isDown = blame.loss.why === 'down' && !isOld;
    const action =
      isDown && blame.others.length > 1 ? `you took them down` : you(isDown ? blame.others[0] : 'link');
    return caption(at, 'cut off', `${what}: ${action}.`, `{${node}} loses messages: ${you('link')}.`);
  }
  if (!loss) {
    const says = `Messages between {${hop?.from ?? node}} and {${node}} are late: ${you('link')}.`;
    return caption(at, 'slow link', says);
  }
  const { from, to, role } = loss.message;
  const there = { ...loss, node: to };
  if (loss.why === 'down') return caption(there, 'down', `{${to}} is down and gets nothing: ${you(to)}.`);
  const what = role === 'reply' ? 'The answer' : 'It';
  const named = parseLinkTarget(input.target) ? 'link' : '';
  return caption(
    role === 'reply' ? { ...there, node: from } : there,
    'lost',
    `${what} never reaches {${to}}: ${you(named)}.`,
  );
}

/** Blames the other requests in the node: blocked workers, a cache stampede, or a grown queue. */
function crowded(told: Case): Blamed | null {
  const { crowd, trouble, acts, model, scan, endUs } = told;
  const { arrival, node } = trouble;
  if (!crowd || !arrival) return null;
  const earlier = acts.filter(({ input }) => input.atUs <= arrival.atUs);
  const you = (act: Clip, named = ''): string => `you ${actWords(model, act.input, named)}`;
  const cause = (act: Clip | null, label: string, ...says: (string | false)[]): Blamed => ({
    act,
    caption: caption(midway(told, act), label, ...says),
  });
  const { heldBy, sameKey, retries, abandoned } = crowd;
  const isCrowded = arrival.isQueued || crowd.isFull;
  const holder =
    heldBy &&
    earlier.findLast((act) => overlaps(act, arrival.atUs, endUs) && hits(model, act.input, heldBy.node));
  if (isCrowded && heldBy && holder) {
    const held = `${heldBy.workers} of ${heldBy.of} workers wait for {${heldBy.node}}`;
    const at = { ...midway(told, holder), node: heldBy.node };
    const says = `${held}: ${you(holder, heldBy.node)}.`;
    return { act: holder, caption: caption(at, 'no free worker', says, `${held}.`) };
  }
  const act = earlier.findLast(({ input }) => hits(model, input, node)) ?? earlier.at(-1) ?? null;
  if (told.missed !== null && sameKey > 1) {
    const herd = `{${node}} has ${sameKey + 1} reads of this key`;
    const emptied = earlier.findLast(({ input }) => hits(model, input, told.missed ?? ''));
    return cause(
      emptied ?? null,
      'same key',
      !!emptied && `${herd}: ${you(emptied)}.`,
      !!emptied && `${herd}, after your change to {${told.missed}}.`,
      `${herd} at once.`,
    );
  }
  if (!isCrowded) return null;
  const before = [...scan.requests.values()]
    .flatMap(({ arrivals }) =>
      arrivals.filter((each) => each.node === node && each.atUs < (act?.input.atUs ?? 0)),
    )
    .map(({ ahead }) => ahead);
  const hasGrown = act !== null && before.length > 0 && before.every((ahead) => ahead < arrival.ahead / 2);
  const grew = hasGrown && `The queue grew after ${you(act)}.`;
  const stuck =
    retries > arrival.ahead / 3
      ? `${countWords(retries, 'of them is a retry', 'of them are retries')}.`
      : abandoned > arrival.ahead / 3 && `Nobody waits for ${abandoned} of them.`;
  if (!grew && !stuck) return null;
  return cause(
    grew ? act : null,
    stuck ? 'backlog' : 'queue grew',
    grew && stuck && `${grew} ${stuck}`,
    grew,
    !grew && stuck,
  );
}

/**
 * The fallback when no causal path leads from an action to the request. It names the action only if no request had
 * this outcome before it.
 */
function afterAct(told: Case): Blamed | null {
  const { acts, model, trouble, one } = told;
  const earlier = acts.filter(({ input }) => input.atUs <= told.endUs);
  const act = earlier.findLast(({ input }) => hits(model, input, trouble.node)) ?? earlier.at(-1);
  if (!act || !told.isNewSince(act.input.atUs)) return null;
  const what = one.wrong ? 'This' : told.fate === 'failed' ? 'Such failures' : 'Such waits';
  const says = [`you ${actWords(model, act.input)}`, 'your last change'].map(
    (it) => `${what} began after ${it}.`,
  );
  return { act, caption: caption(midway(told, act), 'your act', ...says) };
}
