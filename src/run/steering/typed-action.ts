/**
 * Parses a user action typed in the command line's input syntax, to be performed now. A role, such as "the leader", may
 * be used in place of a node id.
 */
import type { SimNode } from '../../kernel/world';
import { readInput } from '../../scenario/model/typed-input';
import { viewOfSummary } from '../cards/summaries';
import type { ActionRequest, Session } from '../session';

/** `isVacant`: no node has the role right now, so a retry may succeed. */
export type ParsedAction =
  | { ok: true; value: ActionRequest }
  | { ok: false; problem: string; isVacant?: true };

const MAX_LENGTH = 400;
const NOW = '0s';
/** `$1`, `$2`, … are the followers. */
const ROLE = /(?<![\w-])(?:the\s+|an?\s+)?\$?(leader|primary|follower|(?<=\$)[1-9])(?!\w|-\w)/gi;

/** Reads `crash s5`, `crash the leader`, `0s..5s cut leader<->s1` or `lb.strategy=powerOfTwo`. */
export function parseTypedAction(session: Session, typed: string): ParsedAction {
  if (typed.length > MAX_LENGTH)
    return { ok: false, problem: `An input has at most ${MAX_LENGTH} characters.` };
  const trimmed = typed.trim();
  const resolved = resolveRoles(session, trimmed.replace(/^([\w$-]+\.\w+)\s*=\s*/, 'set $1 '));
  if (typeof resolved !== 'string')
    return {
      ok: false,
      problem: `There is no ${resolved.vacant} now, so "${trimmed}" was not done.`,
      isVacant: true,
    };
  // The keys of a request depend on the current settings.
  const nodes = session.model.nodes.map((node, i) => ({
    ...node,
    params: session.sim.world.nodes[i].params,
  }));
  const model = { ...session.model, nodes };
  const text = /^[\d.]/.test(resolved) ? resolved : `${NOW} ${resolved}`;
  const read = readInput(model, text, 'typed');
  if (!read.ok)
    return {
      ok: false,
      problem: read.problem.replace(/"[^"]*"/, (quote) => restoreQuote(quote, text, trimmed)),
    };
  const { atUs, untilUs, action, target, args } = read.value;
  if (atUs === 0)
    return { ok: true, value: { action, target, args, ...(untilUs !== null && { lastsUs: untilUs }) } };
  return {
    ok: false,
    problem: `The input "${trimmed}" happens now: leave out its time, or begin with 0s..5s to say how long it lasts.`,
  };
}

/** Makes an error message quote what the user typed, not the rewritten text that was parsed. */
function restoreQuote(quote: string, text: string, trimmed: string): string {
  return text.startsWith(quote.slice(1, -1)) ? `"${trimmed}"` : quote;
}

/** Replaces roles with node ids. If a node or group is named like a role, that name takes precedence. */
function resolveRoles(session: Session, words: string): string | { vacant: string } {
  const { model } = session;
  const vacant: string[] = [];
  const replaced = words.replace(ROLE, (all: string, role: string, at: number) => {
    const isName = model.groups.has(role) && !all.includes('$');
    if (isName || isArgument(words.slice(0, at))) return all;
    const nth = Number(role.replace(/follower/i, '1'));
    const node = nth > 0 ? followersOf(session).at(nth - 1) : leaderOf(session);
    if (!node) vacant.push(role.replace(/\d/, 'follower $&'));
    return node?.id ?? all;
  });
  return vacant.length > 0 ? { vacant: vacant[0] } : replaced;
}

/** Whether the next word is a knob's name or value, or the argument of `do`, and so not a role. */
function isArgument(before: string): boolean {
  return /(?:^|\s)(?:set|do)\s+\S+\s|\w\.$/i.test(before);
}

/** The leader. If several nodes believe that they lead, the one whose state changed last. */
function leaderOf({ sim, playheadUs, marks }: Session): SimNode | undefined {
  const lastTransitionOf = ({ id }: SimNode): number =>
    marks.findLastIndex(
      ({ kind, node, event }) => kind === 'mode' && node === id && event <= sim.world.events,
    );
  return sim.world.nodes
    .filter((node) => node.up && viewOfSummary(sim, node, playheadUs).leads === true)
    .sort((a, b) => lastTransitionOf(b) - lastTransitionOf(a))
    .at(0);
}

/** The other running nodes of the leader's kind. Any that also believe that they lead come last. */
function followersOf(session: Session): SimNode[] {
  const { sim, playheadUs } = session;
  const leader = leaderOf(session);
  const rank = (node: SimNode): number => Number(viewOfSummary(sim, node, playheadUs).leads === true);
  return sim.world.nodes
    .filter((node) => node.up && node.kind === leader?.kind && node !== leader)
    .sort((a, b) => rank(a) - rank(b));
}
