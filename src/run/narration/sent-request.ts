/** The sentence about a request that the user has sent. It is no fault, so no effect is attributed to it. */
import type { Input } from '../../kernel/shared/input';
import { parseSentRequest } from '../../kernel/shared/sent-request';
import { describeSentRequest } from '../../scenario/text/input-label';
import type { ChartContext } from '../../scenario/lab/signals';
import type { Session } from '../session';
import { findOutcome } from './action-outcome';
import { NarrationContext } from './context';
import type { NarrationPart } from './narration';
import { node, say, withLinks } from '../shared/narration-parts';
import type { Visibility } from './visibility';

export function describeRequest(
  session: Session,
  input: Input,
  charts: ChartContext,
  visibility: Visibility,
): NarrationPart[] {
  const action = { input, firstFaultUs: input.atUs, healedUs: null, alsoHealed: [], alsoOpen: [] };
  const outcome = findOutcome(new NarrationContext(session, action, charts, visibility, null));
  const sent = parseSentRequest(String(input.args[1] ?? '')) ?? {};
  const to = sent.server ? say` to ${node(sent.server)}` : '';
  return say`You sent ${describeSentRequest(sent, charts.keys)}${to}${outcome ? say`: ${withLinks(outcome.says)}` : ''}`;
}
